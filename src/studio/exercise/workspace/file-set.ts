import { batch, computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { type Assignment, type Files, handInNames, mainFileOf } from "./assignment.ts";
import { fileNameRule, isFileName, unpacked } from "./hand-in-files.ts";
import type { SavedWork } from "./saved-work.ts";

/** An action that would lose text, and waits for the student's consent. */
export interface Question {
  readonly sentence: string;
  /** The label of the button that agrees. */
  readonly verb: string;
  readonly act: () => void;
}

/** The saved work as one exercise shows it, and the actions on its files. */
export class FileSet {
  readonly main: string;
  /** All saved files. Until the student changes the exercise's file, it has the starting text. */
  readonly texts: ReadonlySignal<Files>;
  /** The exercise's file, the files that it imports, and those that were added or chosen during this visit. */
  readonly tabs: ReadonlySignal<readonly string[]>;
  readonly shown: ReadonlySignal<string>;
  readonly question: Signal<Question | undefined> = signal();
  /** Why the last action was refused, or empty. */
  readonly refusal: Signal<string> = signal("");
  readonly #assignment: Assignment;
  readonly #work: SavedWork;
  readonly #chosen = signal("");
  readonly #visited = signal<readonly string[]>([]);

  constructor(assignment: Assignment, work: SavedWork) {
    this.#assignment = assignment;
    this.#work = work;
    this.main = mainFileOf(assignment);
    this.texts = computed(() => ({ [this.main]: assignment.starter, ...Object.fromEntries(work.files.value) }));
    this.tabs = computed(() => {
      const names = new Set([...handInNames(assignment, this.texts.value), ...this.#visited.value]);
      return [...names].filter((name) => this.#has(name));
    });
    this.shown = computed(() => (this.#has(this.#chosen.value) ? this.#chosen.value : this.main));
  }

  show(name: string): void {
    batch(() => {
      this.#visited.value = [...new Set([...this.#visited.value, name])];
      this.#chosen.value = name;
      this.refusal.value = "";
    });
  }

  /** Adds an empty file, or shows the file if it exists. Returns false if the name is refused. */
  add(typed: string): boolean {
    const name = typed
      .trim()
      .replace(/^\.\//, "")
      .replace(/(\.ts)?$/, ".ts");
    if (!isFileName(name)) {
      this.refusal.value = `"${typed}" can't be the name of a file. ${fileNameRule}`;
      return false;
    }
    this.#work.synchronize();
    if (!this.#has(name)) this.#work.write(name, "");
    this.show(name);
    return true;
  }

  async open(chosen: readonly File[]): Promise<void> {
    try {
      const opened = await unpacked(this.#assignment, chosen);
      this.#replace(opened, "Replace", (names) => `Replace your text of ${names} with what you have opened?`);
    } catch (thrown) {
      this.refusal.value = `No file was opened. ${(thrown as Error).message}`;
    }
  }

  reset(): void {
    const starter = { [this.main]: this.#assignment.starter };
    this.#replace(starter, "Start again", (names) => `Replace your text of ${names} with the starting file?`);
  }

  remove(name: string): void {
    const sentence = `Remove ${name} from this browser? All exercises share the file.`;
    this.question.value = { sentence, verb: "Remove", act: () => this.#work.remove(name) };
  }

  answer(isYes: boolean): void {
    const question = this.question.value;
    this.question.value = undefined;
    if (isYes) question?.act();
  }

  #replace(texts: Files, verb: string, ask: (names: string) => string): void {
    const names = Object.keys(texts);
    const act = (): void => {
      for (const name of names) {
        this.#work.write(name, texts[name]!);
        this.show(name);
      }
      if (names.includes(this.main)) this.show(this.main);
    };
    this.#work.synchronize();
    const lost = names.filter(
      (name) => ![undefined, "", texts[name], this.#assignment.starter].includes(this.texts.value[name]),
    );
    if (lost.length === 0) act();
    else this.question.value = { sentence: ask(lost.join(", ")), verb, act };
  }

  #has(name: string): boolean {
    return Object.hasOwn(this.texts.value, name);
  }
}
