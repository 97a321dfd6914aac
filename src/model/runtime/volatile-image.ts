/**
 * The result of `NodeMachine.volatile`: the whole state of a node except its disk. Plain data. Entries by path are
 * pairs of path and value.
 */
export interface VolatileImage {
  /** The members of families, by the path of the family. */
  readonly members: readonly (readonly [path: string, key: number])[];
  /** By family: members below this key were dropped. */
  readonly forgotten: readonly (readonly [path: string, below: number])[];
  readonly states: readonly (readonly [path: string, state: object])[];
  /** The modules that need a notification when no more input is available. */
  readonly settling: readonly string[];
  /** For each state, the positions of the last record write and the last log write. */
  readonly positions: readonly (readonly [record: number, log: number])[];
  readonly issued: number;
}
