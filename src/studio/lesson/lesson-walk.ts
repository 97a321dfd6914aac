import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import type { Frame } from "../../lesson/index.ts";
import type { ShownLesson } from "../engine/show-lesson.ts";
import { type LessonAddress, type LessonMode, lessonHash } from "../page/address.ts";

/** Where a student is in a lesson. The address of the page follows it. */
export class LessonWalk {
  readonly lesson: ShownLesson;
  /** Counts from 0. */
  readonly at: Signal<number>;
  readonly mode: Signal<LessonMode>;
  readonly frame: ReadonlySignal<Frame> = computed(() => this.lesson.frames[this.at.value]!);
  /** The chosen option of each step's question. */
  readonly answers: Signal<ReadonlyMap<number, number>> = signal(new Map());

  /** Throws if the address names a step that the lesson lacks. */
  constructor(lesson: ShownLesson, { step, mode }: LessonAddress) {
    const { id, frames } = lesson;
    if (step > frames.length)
      throw new Error(
        `The lesson "${id}" has ${frames.length} steps, and no step ${step}. Open #lesson/${id} instead.`,
      );
    this.lesson = lesson;
    this.at = signal(step - 1);
    this.mode = signal(mode);
  }

  /** A lecturer asks the room, so a question doesn't stop a presentation. */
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

  next(): void {
    if (!this.isWaiting) this.go(this.at.value + 1);
  }

  go(at: number, mode: LessonMode = this.mode.value): void {
    this.at.value = Math.max(0, Math.min(at, this.lesson.frames.length - 1));
    this.mode.value = mode;
    scrollTo(0, 0);
    history.replaceState(null, "", this.hashFor(mode));
  }
}
