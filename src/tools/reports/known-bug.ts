import type { Mutant } from "../simulator/index.ts";

/** A piece of this package's own source code. */
export interface SourceText {
  /** The path from the root of the repository. */
  readonly file: string;
  /** The line number. The build fills it in, because any edit further up in the file changes it. */
  readonly line?: number;
  readonly text: string;
  /** The text that the build searches for to find the line, if `text` does not occur literally in the file. */
  readonly anchor?: string;
}

/** One rule of a protocol in its correct form, and in the form that a known bug gives it. */
export interface ChangedRule {
  /** What the rule is for. */
  readonly about?: string;
  readonly correct: SourceText;
  readonly wrong: string;
  /** The line at which the protocol uses the rule. Present only if the rule itself is just `true` or `false`. */
  readonly asked?: SourceText;
}

/** A known bug, with the name that selects it and the lines that it changes. */
export interface KnownBug extends Mutant {
  /** Unique among the bugs of its scenario: `commits-earlier-terms`. */
  readonly name: string;
  readonly changes: readonly ChangedRule[];
}

/** The parts of a known bug that a command reports. */
export type BugReport = Pick<KnownBug, "id" | "name" | "change" | "changes" | "equivalent">;

/** Reduces a known bug to what a command reports. */
export const bugReportOf = ({ id, name, change, changes, equivalent }: KnownBug): BugReport => ({
  id,
  name,
  change,
  changes,
  ...(equivalent === undefined ? {} : { equivalent }),
});
