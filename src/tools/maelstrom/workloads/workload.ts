import type { Client, Request } from "../client.ts";
import type { Draws } from "../draws.ts";
import type { Scheduler } from "../scheduler.ts";
import type { TestSettings } from "../settings.ts";

/** An operation of the history, which may take several requests. */
export interface Call {
  readonly f: string;
  readonly key?: number;
  /** The value of its invocation. */
  readonly value: unknown;
  /** Replaces `value`, if that depends on the client. */
  valueAt?(client: Client): unknown;
  readonly isFinal?: boolean;
  /** Whether the call moves a consumer to the beginning of its logs. */
  readonly rewinds?: boolean;
  /** Returns the value of its completion. */
  perform(client: Client): Promise<unknown>;
}

/** Performs and records a call, and returns whether it succeeded. */
export type Perform = (call: Call) => Promise<boolean>;

/** The requests of one run. */
export interface Workload {
  /** What each node receives after `init`. */
  readonly setup?: Request;
  /** Maelstrom does not look at the error codes of this workload. */
  readonly ignoresErrorCodes?: boolean;
  next(): Call;
  /** What each client does after the faults have ended and the nodes had time to recover. */
  finish?(perform: Perform, scheduler: Scheduler): Promise<unknown>;
}

export type MakeWorkload = (settings: TestSettings, draws: Draws) => Workload;

/** A call that consists of one request, and whose result in the history repeats its argument. */
export const update = (f: string, value: unknown, request: Request): Call => ({
  f,
  value,
  perform: (client) => client.request({ reply: {}, ...request }).then(() => value),
});
