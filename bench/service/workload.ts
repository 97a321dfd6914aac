/** How calls are spread over clients. Each client has its own connections. */
export interface Shape {
  readonly name: string;
  readonly clients: number;
  /** The total over all clients. */
  readonly outstanding: number;
}

/** One client sends all calls, which allows the most batching. */
export const sharedClient: Shape = { name: "one shared client", clients: 1, outstanding: 256 };

export const oneAtATime: Shape = { name: "one call at a time", clients: 1, outstanding: 1 };

export const shapes: readonly Shape[] = [
  sharedClient,
  { name: "256 separate clients", clients: 256, outstanding: 256 },
  oneAtATime,
];

/** A closed loop that repeats one operation on existing keys. */
export interface Workload extends Shape {
  /** A range covers exactly `rangeKeys` keys. A page is the first `pageKeys` keys from one key up to `keysEnd`. */
  readonly operation: "put" | "linearizable get" | "serializable get" | "range" | "page";
  readonly keys: number;
  readonly seconds: number;
  /** The number of the first call, which determines its key. */
  readonly firstCall?: number;
  /** The revision at which pages are read. The current one by default. */
  readonly revision?: number;
}

export const valueBytes = 256;
export const rangeKeys = 100;
export const pageKeys = 500;
export const fillOutstanding = 256;
/** Sorts after every key of `keyOf`. */
export const keysEnd = "key0";

/** Must match the key format of bench/etcd-driver. */
export const keyOf = (number: number): string => `key/${String(number).padStart(12, "0")}`;
