/** A concept of a course on distributed systems, and what shows it. */
export interface Concept {
  /** As lecture notes call it. */
  readonly name: string;
  /** In a few plain words. */
  readonly text: string;
  /** Ids of the scenarios that show it. */
  readonly scenarios?: readonly string[];
  /** Ids of scenarios that belong to another concept and show this one too. */
  readonly alsoIn?: readonly string[];
  /** What shows it best, without `npx quorate`; `run` with the first scenario when absent. */
  readonly command?: string;
  /** The id of the property that the command shows to be violated. Absent: all properties hold. */
  readonly violates?: string;
  /** Other words for it, for `quorate lab WORDS`. */
  readonly keywords?: readonly string[];
}

/** Concepts that are taught together. */
export interface Chapter {
  readonly title: string;
  readonly concepts: readonly Concept[];
}
