/**
 * Short names of known bugs, keyed by id, for `--bug NAME`. A bug without an entry is named by the part of its id after
 * the slash.
 */
export interface BugNames {
  readonly [id: string]: string;
}
