/** How calls are spread over clients. Each client has its own connections. */
export interface Shape {
  readonly name: string;
  readonly clients: number;
  /** The total over all clients. */
  readonly outstanding: number;
}

/** One client sends all calls, which allows the most batching. */
export const sharedClient: Shape = { name: "one shared client", clients: 1, outstanding: 256 };

export const shapes: readonly Shape[] = [
  sharedClient,
  { name: "256 separate clients", clients: 256, outstanding: 256 },
  { name: "one call at a time", clients: 1, outstanding: 1 },
];

/** A closed loop that repeats one operation on existing keys. */
export interface Workload extends Shape {
  readonly operation: "put" | "linearizable get" | "serializable get";
  readonly keys: number;
  readonly seconds: number;
}

export const valueBytes = 256;

/** Must match the key format of bench/etcd-driver. */
export const keyOf = (number: number): string => `key/${String(number).padStart(12, "0")}`;
