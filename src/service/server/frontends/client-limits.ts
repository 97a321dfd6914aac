/** Limits for clients. */
export interface ClientLimits {
  readonly connectionsMax: number;
  /** Milliseconds for a new connection to send its greeting. */
  readonly helloMsMax: number;
  /** Maximum size of a message from a client. */
  readonly messageBytesMax: number;
  /** Maximum number of bytes waiting for a slow client. Beyond it, the client is disconnected. */
  readonly queueBytesMax: number;
}

/** The default limits. */
export const defaultClientLimits: ClientLimits = {
  connectionsMax: 10_000,
  helloMsMax: 5_000,
  messageBytesMax: 4 * 1024 * 1024,
  queueBytesMax: 64 * 1024 * 1024,
};

/** With more bytes waiting than this, a client counts as slow, and further parts of a long result are held back. */
export const slowBytes: number = 1024 * 1024;
