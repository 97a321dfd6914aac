/**
 * The append-only files of one replica's state machine. File numbers and offsets differ between replicas, so they must
 * never affect an answer, the state's hash or its reported size.
 */
export interface Volume {
  /** Returns the number of a new, empty file. */
  create(): number;
  /** Appends a copy of the bytes, and returns their offset. They can be read at once. */
  append(file: number, bytes: Uint8Array): number;
  /** Returns a copy of a range. If the disk fails or returns other bytes, the replica ends, even if you catch the error. */
  read(file: number, offset: number, length: number): Uint8Array;
  /** Says that the state no longer refers to a file. Earlier views can still read it. */
  remove(file: number): void;
}
