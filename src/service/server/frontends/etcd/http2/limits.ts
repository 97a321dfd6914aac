// What one HTTP/2 connection may use. docs/reference/limits.md explains these limits.

export const streamsMax = 10_000;
/** If all connections together have more streams, those with the most surplus are closed. */
export const sharedStreamsMax = 100_000;
/** The flow-control window of a stream: what a client can send after the server has stopped reading. */
export const streamWindowBytes: number = 256 * 1024;
/** Streams take their data at once, so this window holds nothing back. It only has to cover a round trip. */
export const connectionWindowBytes: number = 16 * 1024 * 1024;

/** The size of a request's fields, both as they are sent and as they are decoded. */
export const fieldBytesMax: number = 64 * 1024;
/**
 * A request's weight is the size of its fields in this unit, rounded up. It counts as that many streams towards
 * `sharedStreamsMax`, since the application may keep the fields, and as that many frames, since a short block may expand.
 */
export const fieldBytesPerWeight = 2_048;
/** The frames of one field block. */
export const fragmentsMax = 64;

/** The output of one `takeOutput`. No frame is read while more than this waits outside the streams. */
export const outputBytesMax: number = 64 * 1024;
/**
 * Each open stream adds this room for the headers of its response. Node's client reads nothing while it writes, so many
 * waiting headers would otherwise stall both sides.
 */
export const outputBytesPerStream = 64;

/** The connection's clock advances by one tick in this time. Ticks don't pile up while the process is paused. */
export const tickMs = 1_000;
/** How long an incomplete frame, unread output or a complete response may make no progress. */
export const stalledTicksMax = 30;
export const stalledSecondsMax: number = (stalledTicksMax * tickMs) / 1_000;

/**
 * Each frame that neither opens a stream nor carries data spends one unit of an allowance, and so does each stream
 * error. Time and responses refill it.
 */
export const allowanceMax = 50_000;
export const allowancePerTick = 10_000;

/** How many streams are remembered after this server has reset them, to discard their late frames. */
export const resetsRememberedMax = 1_024;
