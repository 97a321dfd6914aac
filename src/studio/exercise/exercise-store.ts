import { type Signal, signal } from "@preact/signals";
import { seedDefault } from "../../course/grading/examiner.ts";
import type { Imports } from "../../course/grading/grade.ts";
import { variableHint } from "../../course/grading/variable-hint.ts";
import { fetchFile, studioUrl } from "../course/course-index.ts";
import { Simulator } from "../page/simulator.ts";
import { PlaygroundStore } from "../playground/playground-store.ts";
import { Checking } from "./checking.ts";
import { SandboxedWorker } from "./sandbox/sandboxed-worker.ts";
import type { ShownExercise } from "./shown-exercise.ts";
import type { Files } from "./workspace/assignment.ts";
import { Workspace } from "./workspace/workspace.ts";

export const tabs = ["Task", "Chapter", "Guide", "Tests", "Counterexample", "Playground"] as const;

interface Version {
  readonly version: number;
  readonly files: Files;
  readonly imports: Imports;
  /** Advice on a failure that no picture shows. It may be empty. */
  readonly hint: string;
}

/** Something that runs one version of the student's files. */
interface OfVersion<Subject> extends Version {
  readonly subject: Subject;
  close(): void;
}

/** What a student does on the page of an exercise. */
export class ExerciseStore {
  readonly exercise: ShownExercise;
  readonly workspace: Workspace;
  readonly tab: Signal<(typeof tabs)[number]> = signal("Task");
  readonly seed: Signal<number> = signal(seedDefault);
  readonly checking: Signal<OfVersion<Checking> | undefined> = signal();
  readonly playground: Signal<OfVersion<PlaygroundStore> | undefined> = signal();
  readonly isCompiling: Signal<boolean> = signal(false);
  /** Why the code can't run. */
  readonly error: Signal<string> = signal("");
  #script: Promise<string> | undefined;
  #isClosed = false;

  constructor(exercise: ShownExercise) {
    this.exercise = exercise;
    this.workspace = new Workspace(exercise);
    // The first check then need not wait for it. If it fails now, that check fetches it again.
    this.#fetchScript().catch(() => undefined);
  }

  /** Grades the present files. */
  check(): Promise<void> {
    return this.#withHandIn(async (simulator, version) => {
      this.checking.value?.close();
      const subject = new Checking(this.exercise, this.seed.value, simulator);
      this.checking.value = { subject, ...version, close: () => subject.close() };
      this.tab.value = "Tests";
      void subject.run(async (failed) => {
        if (this.tab.value !== "Tests" || failed.property === undefined) return;
        this.tab.value = "Counterexample";
        await subject.open(failed);
      });
    });
  }

  /** Starts the playground with the present files. */
  play(): Promise<void> {
    return this.#withHandIn(async (simulator, version) => {
      this.playground.value?.close();
      this.playground.value = undefined;
      const { name: id } = this.exercise;
      const subject = new PlaygroundStore(`exercise/${id}`, await simulator.ask("playground", {}), {
        clip: (session, fromUs, isStill) =>
          simulator.ask("clip", { id, moduleUrl: undefined, session, fromUs, isStill }),
        demonstrate: () => Promise.reject(new Error("This playground has no goals.")),
      });
      this.playground.value = { subject, ...version, close: () => simulator.close() };
      if (this.#isClosed) simulator.close();
      await subject.open("");
    });
  }

  show(tab: (typeof tabs)[number]): void {
    this.tab.value = tab;
    if (tab === "Playground" && this.playground.value?.version !== this.workspace.version.value) void this.play();
  }

  close(): void {
    this.#isClosed = true;
    for (const one of [this.checking.value, this.playground.value, this.workspace]) one?.close();
  }

  #fetchScript(): Promise<string> {
    this.#script ??= fetchFile(studioUrl(this.exercise.script)).then((response) => response.text());
    return this.#script.catch((thrown: unknown) => {
      this.#script = undefined;
      throw thrown;
    });
  }

  /** Compiles the files, and gives `work` a simulator for them. */
  async #withHandIn(work: (simulator: Simulator, version: Version) => Promise<void>): Promise<void> {
    if (this.isCompiling.value) return;
    this.isCompiling.value = true;
    this.error.value = "";
    let simulator: Simulator | undefined;
    let started: SandboxedWorker | undefined;
    try {
      const version = this.workspace.version.value;
      const compiling = this.workspace.compile();
      const script = await this.#fetchScript();
      // A sandbox takes half a second to start, so the first one starts while the files are compiled.
      started = new SandboxedWorker(script);
      const compiled = await compiling;
      if (compiled.kind === "refused") {
        const { sentence, place } = compiled;
        if (place !== undefined) this.workspace.goTo(place);
        throw new Error(place === undefined ? sentence : `${sentence} See ${place}.`);
      }
      if (this.#isClosed) return;
      const { code, sourceLines, files, supplied } = compiled;
      const { name: exercise } = this.exercise;
      const handIn = { exercise, code, supplied, sourceLines };
      simulator = new Simulator(() => {
        const worker = started ?? new SandboxedWorker(script);
        started = undefined;
        return worker.load(handIn);
      });
      const imports = { files: Object.keys(files).filter((name) => name !== `${exercise}.ts`), supplied };
      await work(simulator, { version, files, imports, hint: variableHint(new Map(Object.entries(files))) });
    } catch (thrown) {
      simulator?.close();
      this.error.value = (thrown as Error).message;
    } finally {
      this.isCompiling.value = false;
      if (simulator === undefined) started?.terminate();
    }
  }
}
