import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { ShownLesson } from "../../lab/course/show-lesson.ts";
import type { Frame } from "../../lesson/index.ts";
import type { ListedLesson } from "../engine/course-lessons.ts";
import { type LessonAddress, type LessonMode, lessonHash } from "../page/address.ts";

export type PlayGame = (index: number, chosen: readonly string[]) => Promise<Frame>;

/** Where a student is in a lesson. The address of the page follows it. */
export class LessonWalk {
  readonly lesson: ShownLesson;
  readonly nextLesson: ListedLesson | undefined;
  /** Counts from 0. */
  readonly at: Signal<number>;
  readonly mode: Signal<LessonMode>;
  readonly frame: ReadonlySignal<Frame> = computed(() => this.#played.value ?? this.lesson.frames[this.at.value]!);
  /** Why the last choice in a game failed. */
  readonly error: Signal<string> = signal("");
  /** The chosen option of each step's question. */
  readonly answers: Signal<ReadonlyMap<number, number>> = signal(new Map());
  readonly #played: Signal<Frame | undefined> = signal();
  readonly #playGame: PlayGame;

  /** Throws if the address names a step that the lesson lacks. */
  constructor(
    lesson: ShownLesson,
    nextLesson: ListedLesson | undefined,
    { step, mode }: LessonAddress,
    playGame: PlayGame,
  ) {
    const { id, frames } = lesson;
    if (step > frames.length)
      throw new Error(
        `The lesson "${id}" has ${frames.length} steps, and no step ${step}. Open #lesson/${id} instead.`,
      );
    this.lesson = lesson;
    this.nextLesson = nextLesson;
    this.#playGame = playGame;
    this.at = signal(step - 1);
    this.mode = signal(mode);
  }

  /**
   * Whether an unanswered question blocks the next step. In a presentation it doesn't, since the lecturer asks the
   * audience.
   */
  get isWaiting(): boolean {
    const isOpen = this.frame.value.question !== undefined && !this.answers.value.has(this.at.value);
    return isOpen && this.mode.value !== "present";
  }

  hashFor(mode: LessonMode): string {
    return lessonHash({ id: this.lesson.id, step: this.at.value + 1, mode });
  }

  answer(option: number): void {
    this.answers.value = new Map(this.answers.value).set(this.at.value, option);
  }

  async play(chosen: readonly string[]): Promise<void> {
    const at = this.at.value;
    try {
      const frame = await this.#playGame(at, chosen);
      if (at === this.at.value) this.#played.value = frame;
      this.error.value = "";
    } catch (error) {
      this.error.value = (error as Error).message;
    }
  }

  next(): void {
    if (!this.isWaiting) this.go(this.at.value + 1);
  }

  go(at: number, mode: LessonMode = this.mode.value): void {
    const next = Math.max(0, Math.min(at, this.lesson.frames.length - 1));
    if (next !== this.at.value) this.#played.value = undefined;
    this.at.value = next;
    this.mode.value = mode;
    scrollTo(0, 0);
    history.replaceState(null, "", this.hashFor(mode));
  }
}
