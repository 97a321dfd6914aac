/** The sizes of a tree's nodes. */
export interface TreeLimits {
  /** The most keys of a leaf, and children of an inner node. At least 2. */
  readonly widthMax: number;
  /** Below this, a node is joined with a neighbor if both fit into one. */
  readonly widthMin: number;
  /** The most bytes in a leaf with several keys. The first write after a view copies the leaf, so the limit is low. */
  readonly leafBytesMax: number;
}

export const defaultTreeLimits: TreeLimits = { widthMax: 64, widthMin: 16, leafBytesMax: 16_384 };

/**
 * The sizes in which a store keeps, reads and sends its data. They change no answer and no event, only how these are
 * split into parts. Simulations use small sizes, so that a few keys reach the code for large stores.
 */
export interface Layout {
  /** A file grows to a sixteenth of the size of all files of its kind (values or change log), within these bounds. */
  readonly fileBytesMin: number;
  readonly fileBytesMax: number;
  /** Appended bytes are passed to the volume in pieces of this size. */
  readonly tailBytesMax: number;
  /** By default `defaultTreeLimits`. */
  readonly treeLimits?: TreeLimits;

  /** The most keys that are deleted or moved at a time. */
  readonly batchKeys: number;
  /** A batch ends at this many bytes of deleted keys or of moved values. */
  readonly batchBytes: number;
  /** The work of writing a key. It decides after how many keys a large deletion pauses. */
  readonly writeWork: number;
  /** The most files that one pass of cleaning empties. This bounds the extra space that a pass needs. */
  readonly passFilesMax: number;

  /** The change log's record of every nth version of a key is an anchor for skip links. */
  readonly anchorEvery: number;
  /** A segment of the history records at most this many bytes of its lowest and of its highest key. */
  readonly boundBytesMax: number;
  /** The change log is read in pieces of this size. A piece must hold the header of a record. */
  readonly windowBytes: number;
  /** The most changes that a watch finds through the index. Each takes a separate read, so for more a scan is cheaper. */
  readonly sparseChangesMax: number;
  /** A watch's result ends at the first opportunity after this many bytes, or this many scanned changes. */
  readonly resultBytes: number;
  readonly resultScans: number;
  /** If one log entry changes more keys, listing them would take too long, and every watch is woken instead. */
  readonly listedKeysMax: number;

  /**
   * The size of a checkpoint's chunk. It also bounds the log to replay, because the interval between checkpoints is 256
   * commands for each chunk.
   */
  readonly checkpointChunkBytes: number;
  readonly checkpointChunkSegments: number;
  /** The most keys in a leaf of a portable snapshot. The format allows at most 32. */
  readonly portableLeafKeys: number;
  /** A chunk of a portable snapshot ends with the leaf that reaches this size. */
  readonly portableChunkBytes: number;
}

export const defaultLayout: Layout = {
  fileBytesMin: 262_144,
  fileBytesMax: 16_777_216,
  tailBytesMax: 65_536,
  batchKeys: 512,
  batchBytes: 1_048_576,
  writeWork: 512,
  passFilesMax: 16,
  anchorEvery: 16,
  boundBytesMax: 64,
  windowBytes: 16_384,
  sparseChangesMax: 64,
  resultBytes: 1_048_576,
  resultScans: 16_384,
  listedKeysMax: 10_000,
  checkpointChunkBytes: 131_072,
  checkpointChunkSegments: 1_024,
  portableLeafKeys: 32,
  portableChunkBytes: 65_536,
};
