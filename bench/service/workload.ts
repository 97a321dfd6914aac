/** How calls are spread over clients. Each client has its own connections. */
export interface Shape {
  readonly name: string;
  readonly clients: number;
  /** Of all clients together. */
  readonly outstanding: number;
}

/** The shape in which a client can batch most. */
export const sharedClient: Shape = { name: "one shared client", clients: 1, outstanding: 256 };

/** The shapes in which systems are compared. */
export const shapes: readonly Shape[] = [
  sharedClient,
  { name: "256 separate clients", clients: 256, outstanding: 256 },
  { name: "one call at a time", clients: 1, outstanding: 1 },
];

/** A closed loop of one operation over keys that exist. */
export interface Workload extends Shape {
  readonly operation: "put" | "linearizable get" | "serializable get";
  readonly keys: number;
  readonly seconds: number;
}

/** The size of every value. */
export const valueBytes = 256;

/** The key with a number, as in bench/etcd-driver. */
export const keyOf = (number: number): string => `key/${String(number).padStart(12, "0")}`;
