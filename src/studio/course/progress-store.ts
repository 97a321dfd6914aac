import { type Signal, signal } from "@preact/signals";
import { lessonOfGoal, placeOf } from "../../course/lab/syllabus/lesson-links.ts";

/** What a student has done in one lesson. */
export interface LessonProgress {
  /** The id of the step that was open last. */
  readonly step: string | undefined;
  readonly isFinished: boolean;
  /** The chosen option of each step's question. */
  readonly answers: { readonly [stepId: string]: number };
  /** The ids of the goals that were won. */
  readonly goals: readonly string[];
}

/** The part of `localStorage` that the store uses. */
export interface KeyValueStorage {
  readonly length: number;
  key(index: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

/** Each lesson has its own key, so that a tab writes only the lesson that it changes. */
const lessonPrefix = "quorate.progress.lesson.";
const latestKey = "quorate.progress.latest";
const untouched: LessonProgress = { step: undefined, isFinished: false, answers: {}, goals: [] };

const damaged = "Some of your saved progress was damaged, so those lessons start afresh.";
const notStored = "This browser doesn't let the page save your progress. It lasts until you reload or close the page.";

const isProgress = ({ step, isFinished, answers, goals }: { readonly [field: string]: unknown }): boolean =>
  (step === undefined || (typeof step === "string" && /^[\w-]{1,40}$/.test(step))) &&
  typeof isFinished === "boolean" &&
  typeof answers === "object" &&
  answers !== null &&
  Object.values(answers).every((option) => Number.isSafeInteger(option) && option >= 0) &&
  Array.isArray(goals) &&
  goals.every((goal) => typeof goal === "string");

const parseProgress = (text: string): LessonProgress | undefined => {
  try {
    const value = JSON.parse(text);
    return isProgress(value) ? { ...untouched, ...value } : undefined;
  } catch {
    return undefined;
  }
};

const keysOf = (storage: KeyValueStorage): readonly string[] =>
  Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? "").filter((key) =>
    key.startsWith(lessonPrefix),
  );

/** Says to which lessons and questions the stored progress refers. The oldest progress has no edition. */
const editionKey = "quorate.progress.edition";
const secondEdition = "2";

/** The lessons that are one lesson in the second edition and two today, each with the lesson that has its second part. */
const splitAfterSecondEdition = { "leader-election": "fencing", paxos: "multi-paxos", pbft: "blockchain" };

/** Divides the progress in a lesson whose second part has become a lesson of its own. */
const splitLesson = (storage: KeyValueStorage, first: string, second: string): void => {
  const whole = parseProgress(storage.getItem(lessonPrefix + first) ?? "");
  if (whole === undefined) return;
  const isInSecond = placeOf(first, whole.step).id === second;
  const partOf = (id: string): LessonProgress => ({
    step: (id === second) === isInSecond ? whole.step : undefined,
    isFinished: whole.isFinished || (id === first && isInSecond),
    answers: Object.fromEntries(Object.entries(whole.answers).filter(([step]) => placeOf(first, step).id === id)),
    goals: whole.goals.filter((goal) => lessonOfGoal(first, goal) === id),
  });
  const { answers, goals, isFinished } = partOf(second);
  // An entry would make the course's page show the second lesson as begun.
  const isBegun = isInSecond || isFinished || goals.length > 0 || Object.keys(answers).length > 0;
  for (const id of isBegun ? [second, first] : [first]) storage.setItem(lessonPrefix + id, JSON.stringify(partOf(id)));
  if (isInSecond && storage.getItem(latestKey) === first) storage.setItem(latestKey, second);
};

/** The steps, by lesson, that ask another question than in progress without an edition. */
const newQuestions = { "why-distribute": "2", fallacies: "5", membership: "rumor" };

const forgetOldAnswers = (storage: KeyValueStorage): void => {
  for (const [id, step] of Object.entries(newQuestions)) {
    const old = parseProgress(storage.getItem(lessonPrefix + id) ?? "");
    if (old === undefined) continue;
    const { [step]: _answer, ...answers } = old.answers;
    storage.setItem(lessonPrefix + id, JSON.stringify({ ...old, answers }));
  }
};

/** A student's progress through the lessons. If the browser refuses to store it, it is kept in memory. */
export class ProgressStore {
  /** A sentence if stored progress was damaged or progress can't be stored, and otherwise empty. */
  readonly notice: Signal<string> = signal("");
  readonly #lessons = signal<ReadonlyMap<string, LessonProgress>>(new Map());
  readonly #latest = signal<string | undefined>();
  readonly #openStorage: () => KeyValueStorage;
  #isInMemory = false;

  /** @param openStorage May throw, as reading `localStorage` does in a sandboxed frame. */
  constructor(openStorage: () => KeyValueStorage) {
    this.#openStorage = openStorage;
    this.reload();
    this.#store((storage) => {
      const edition = storage.getItem(editionKey);
      if (edition !== null && edition !== secondEdition) return;
      if (edition === null) {
        splitLesson(storage, "raft-log", "raft-safety");
        forgetOldAnswers(storage);
      }
      for (const [first, second] of Object.entries(splitAfterSecondEdition)) splitLesson(storage, first, second);
      storage.setItem(editionKey, "3");
      this.reload();
    });
  }

  /** The id of the lesson that was open last. */
  get latest(): string | undefined {
    return this.#latest.value;
  }

  get isEmpty(): boolean {
    return this.#lessons.value.size === 0;
  }

  of(lessonId: string): LessonProgress {
    return this.#lessons.value.get(lessonId) ?? untouched;
  }

  visit(lessonId: string, stepId: string): void {
    this.#change(lessonId, () => ({ step: stepId }));
    this.#latest.value = lessonId;
    this.#store((storage) => storage.setItem(latestKey, lessonId));
  }

  answer(lessonId: string, stepId: string, option: number): void {
    this.#change(lessonId, ({ answers }) => ({ answers: { ...answers, [stepId]: option } }));
  }

  /** Forgets the answer to one step's question, or to all questions of the lesson. */
  forgetAnswers(lessonId: string, stepId?: string): void {
    this.#change(lessonId, ({ answers }) => ({
      answers: Object.fromEntries(Object.entries(answers).filter(([id]) => stepId !== undefined && id !== stepId)),
    }));
  }

  finish(lessonId: string): void {
    this.#change(lessonId, () => ({ isFinished: true }));
  }

  win(lessonId: string, goalId: string): void {
    this.#change(lessonId, ({ goals }) => ({ goals: [...new Set([...goals, goalId])] }));
  }

  reset(): void {
    this.#lessons.value = new Map();
    this.#latest.value = undefined;
    if (!this.#isInMemory) this.notice.value = "";
    this.#attempt((storage) => {
      for (const key of [...keysOf(storage), latestKey]) storage.removeItem(key);
    });
  }

  /** Reads the storage again, which another tab may have changed. */
  reload(): void {
    this.#store((storage) => {
      const lessons = new Map<string, LessonProgress>();
      for (const key of keysOf(storage)) {
        const stored = parseProgress(storage.getItem(key) ?? JSON.stringify(untouched));
        if (stored !== undefined) lessons.set(key.slice(lessonPrefix.length), stored);
        else {
          storage.removeItem(key);
          this.notice.value = damaged;
        }
      }
      this.#lessons.value = lessons;
      this.#latest.value = storage.getItem(latestKey) ?? undefined;
    });
  }

  #change(lessonId: string, change: (before: LessonProgress) => Partial<LessonProgress>): void {
    // Another tab may have changed this lesson, and its `storage` event may not have arrived yet.
    this.reload();
    const before = this.#lessons.peek().get(lessonId) ?? untouched;
    const after = { ...before, ...change(before) };
    this.#lessons.value = new Map(this.#lessons.peek()).set(lessonId, after);
    this.#store((storage) => storage.setItem(lessonPrefix + lessonId, JSON.stringify(after)));
  }

  /** After a failed write the storage is out of date, so reading it again would undo progress. */
  #store(work: (storage: KeyValueStorage) => void): void {
    if (!this.#isInMemory) this.#attempt(work);
  }

  #attempt(work: (storage: KeyValueStorage) => void): void {
    try {
      work(this.#openStorage());
    } catch {
      this.#isInMemory = true;
      this.notice.value = notStored;
    }
  }
}
