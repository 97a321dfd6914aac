/** A property of the scenario: its id, and a short sentence that states it. */
export interface LessonProperty {
  readonly id: string;
  readonly name: string;
  /** Each verdict in the words of the story: "The phone gave up, but the like was stored." */
  readonly violated?: string;
  readonly holds?: string;
  readonly pending?: string;
}

/** What a checker says about one property in one run. */
export interface Verdict {
  readonly outcome: "holds" | "violated" | "pending";
  readonly sentence: string;
}
