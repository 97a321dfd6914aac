/** A concept of a course on distributed systems, and the scenarios that demonstrate it. */
export interface Concept {
  /** The name that lecture notes use. */
  readonly name: string;
  /** An explanation in a few plain words. */
  readonly text: string;
  /** Ids of the scenarios that show it. */
  readonly scenarios?: readonly string[];
  /** Ids of scenarios that belong to another concept, but show this concept too. */
  readonly alsoIn?: readonly string[];
  /** The command that shows the concept best, without `npx quorate`. Default: `run` with the first scenario. */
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
