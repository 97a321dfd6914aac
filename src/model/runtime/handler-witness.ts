import type { Instance } from "./instance.ts";
import type { NodeHost } from "./node-host.ts";

/** Learns of each handler that has run. */
export interface HandlerWitness {
  /** `a` to `c` are the first arguments of the event, and `result` is what the handler has returned. */
  ran(handler: object, instance: Instance, result: unknown, a?: unknown, b?: unknown, c?: unknown): void;
}

/** A host that searches for bugs, and reports which handlers never ran. */
export interface WitnessedHost extends NodeHost {
  readonly witness?: HandlerWitness | undefined;
}
