import type { DiskImage, Frame, NodeId } from "../../../model/index.ts";

/** A message in transit, with only the fields that make up its identity. */
export interface CarriedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly channel: number;
  readonly keys: readonly number[] | null;
  readonly body: unknown;
}

/** An armed timer. `from` and `to` bound its delay in milliseconds, and are both 0 if the search ignores delays. */
export interface ArmedTimer {
  readonly path: string;
  readonly name: string;
  readonly args: readonly unknown[];
  readonly from: number;
  readonly to: number;
}

/** A notice to a module that its writes are durable. */
export interface PendingNotice {
  readonly path: string;
  readonly name: string;
  readonly args: readonly unknown[];
}

/** An output that a node holds back until its writes are durable. */
export type HeldOutput =
  | { readonly kind: "message"; readonly message: CarriedMessage }
  | { readonly kind: "answer"; readonly name: string; readonly args: readonly unknown[] }
  | { readonly kind: "durable"; readonly notice: PendingNotice };

/** A client's progress: the index of the next call in its script, and whether a call is outstanding. */
export interface ClientImage {
  readonly script: number;
  readonly next: number;
  readonly waits: boolean;
}

/**
 * A local state: everything that a node's future behaviour depends on, as plain data. Write positions are relative to
 * the durable position, so the total number of past writes does not distinguish states.
 */
export interface NodeImage {
  readonly node: NodeId;
  readonly incarnation: number;
  /**
   * `unborn`: not booted yet. `down`: crashed and may recover. `stopped`: gone forever. `traitor`: controlled by the
   * search.
   */
  readonly life: "unborn" | "up" | "down" | "stopped" | "traitor";
  /** The result of `NodeMachine.volatile`, or null if the node is not up. */
  readonly volatile: unknown;
  readonly durable: DiskImage;
  /** Writes that are not durable yet, one frame per step. */
  readonly frames: readonly Frame[];
  /** Held outputs in order of issue. Each is released once `after` frames have become durable. */
  readonly held: readonly { readonly after: number; readonly output: HeldOutput }[];
  readonly timers: readonly ArmedTimer[];
  readonly notices: readonly PendingNotice[];
  readonly clients: readonly ClientImage[];
}

/** An event at one node. All kinds but "deliver" are called local events. */
export type NodeEvent =
  | { readonly kind: "boot" }
  | { readonly kind: "deliver"; readonly message: CarriedMessage }
  | { readonly kind: "timer"; readonly path: string; readonly name: string; readonly args: readonly unknown[] }
  /** A client makes its next call. `client` is an index into the node's `clients`. */
  | { readonly kind: "call"; readonly client: number }
  /** The oldest unsynced frame becomes durable. */
  | { readonly kind: "sync" }
  | { readonly kind: "settle" }
  | { readonly kind: "notice" }
  /**
   * The node crashes. The first `kept` unsynced frames survive, and so do the first `torn` writes of the next frame.
   */
  | { readonly kind: "crash"; readonly kept: number; readonly torn: number }
  | { readonly kind: "recover" }
  /** The node boots after the run has started. */
  | { readonly kind: "join" }
  /** The node leaves permanently, as the scenario plans. */
  | { readonly kind: "leave" };

/** An effect of a step, from which traces and observed events are built. */
export type Effect =
  | { readonly kind: "send"; readonly message: CarriedMessage }
  | { readonly kind: "answer"; readonly name: string; readonly args: readonly unknown[] }
  | {
      readonly kind: "request" | "indication";
      readonly path: string;
      readonly name: string;
      readonly args: readonly unknown[];
    }
  | { readonly kind: "note"; readonly path: string; readonly name: string; readonly args: readonly unknown[] }
  | { readonly kind: "disk"; readonly name: "write" | "sync"; readonly data: unknown };
