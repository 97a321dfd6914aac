/*
 * The entry `quorate/model`: the contract of a protocol (modules, ports, stacks).
 */

// Modules: handlers over plain data, and what they use.

export {
  type ByKey,
  byKey,
  type Channel,
  type ClockKind,
  type Delay,
  type FamilyIO,
  type Incarnation,
  type IO,
  type Links,
  type Log,
  type LogIO,
  type Many,
  type Module,
  majorityOf,
  type NodeId,
  type Nothing,
  type Port,
  type Ports,
  type RecordIO,
  type Sessions,
  type Signed,
  type Spec,
  type TimerIO,
} from "../model/index.ts";

// Stacks: modules bound to each other, down to the network.

export {
  type AnyBound,
  among,
  type Bound,
  channel,
  type Ends,
  many,
  network,
  renumbered,
  shared,
  stack,
} from "../model/index.ts";

// Assertions stay on in production.

export { AssertionError, assert } from "../model/index.ts";

// Plain data: what states, messages and disks consist of.

export { clone, equal, hashPlain53, type Plain, PlainDataError, toHex53 } from "../model/index.ts";

// Shapes: checks of messages from processes that may lie.

export {
  anything,
  fieldsOf,
  kindsOf,
  listOf,
  type OtherFields,
  optional,
  type Shape,
  signedOf,
  someBytes,
  wholeNumber,
} from "../model/index.ts";

// System models: what processes, links and clocks may do.

export type { NetworkModel, NodeModel, SystemModel, TimingModel } from "../model/index.ts";

// Events of a trace.

export type { Trace, TraceEvent } from "../model/index.ts";
