import type { Edit, NodeId, SystemModel } from "../../../model/index.ts";
import type { Fault } from "../faults/fault.ts";

/** The events that the diagram of an example leaves out. The page counts them, and draws them on request. */
export interface Omissions {
  /** Hides the events whose labels start with these prefixes. The key is the name under which the page counts them. */
  readonly hides?: { readonly [name: string]: readonly string[] };
  /** Heartbeats, acknowledgements and periodic repetitions. */
  readonly hidesRoutine?: boolean;
  /** Relayed messages that bring nothing new, as in a reliable broadcast. */
  readonly hidesCopies?: boolean;
  /** Messages that reach a process while it is down. */
  readonly hidesToCrashed?: boolean;
}

/** A client's request at a virtual time. */
export type TimedCall = readonly [ms: number, process: string, request: string, ...args: readonly unknown[]];

/** A message, by its number on its link. The first one has the number 0. */
export type MessageOnLink = readonly [from: NodeId, to: NodeId, count: number];

/**
 * A virtual time, or an event given as a process and a prefix of its label: `p1 deliver(p0`. For a message, name the
 * process at which its arrow ends.
 */
export type Moment = number | string;

/**
 * An example run that lists only calls and faults, whereas a story lists every step. All messages take the same time,
 * so the rounds of a protocol don't overlap.
 */
export interface TimedExample extends Omissions {
  readonly set?: { readonly [name: string]: number | string | boolean };
  readonly model?: Partial<SystemModel>;
  /** For timeouts, clocks, the protocol's own draws and the scenario's workload. Default: 1. */
  readonly seed?: number;
  /** Default: the scenario's workload. */
  readonly calls?: readonly TimedCall[];
  readonly faults?: readonly Fault[];
  readonly lost?: readonly MessageOnLink[];
  /** These messages take about 30 ms, or as long as the system model allows. */
  readonly late?: readonly MessageOnLink[];
  /** Other random decisions to override. */
  readonly decisions?: readonly Edit[];
  /** The diagram begins here. */
  readonly from?: Moment;
  /**
   * The captions in order. Each lasts until the next occurrence of its moment, and the run ends with the last caption.
   */
  readonly parts: readonly (readonly [until: Moment, caption: string])[];
}
