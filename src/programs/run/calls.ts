import type { EventId } from "../../model/index.ts";
import {
  type CallTally,
  type Warning,
  withoutIds,
  withTally,
  withWarning,
} from "../../tools/simulator/campaign/box-summary.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import type { BoxCaveats } from "../../tools/simulator/engine/run-input.ts";
import { shortened } from "../shortened.ts";
import type { System } from "../system.ts";
import { inputFault, needsOutput } from "./operations.ts";
import type { Findings } from "./properties.ts";
import { errorText, outcomeOf, valueText, withPlace } from "./texts.ts";

/** The host of the test. */
export const testNode = 0;

export interface PendingCall {
  readonly name: string;
  /** Calls that do the same. If one of a group has succeeded, the test can work. */
  readonly group: string;
  /** Whether it began after `sim.healed`. */
  readonly isLate: boolean;
  readonly text: string;
  readonly event: EventId;
  readonly atUs: number;
  /** Its stack has the line of the call. */
  readonly origin: Error;
}

export type Outcomes = Required<Pick<BoxCaveats, "succeeded" | "broken">>;

/** What the calls need of their run. */
export interface CallSite {
  readonly engine: BoxEngine;
  readonly linearizable: System["linearizable"];
  escape(why: string): void;
  leaveOut(what: string): void;
  /** The test has failed inside a call. */
  failed(error: unknown): void;
  /** Whether no fault has struck yet. */
  isUndisturbed(): boolean;
  /** Whether the test's own stop or signal explains a failure of this call. */
  isExcused(call: PendingCall): boolean;
  ended(call: PendingCall): void;
}

/** A failed assertion of `node:assert`, chai or Jest's `expect`, or a misspelt name. No fault explains these. */
const failsTest = (error: unknown): boolean => {
  const { name, matcherResult } = Object(error);
  return name === "AssertionError" || name === "ReferenceError" || matcherResult !== undefined;
};

/** The name of a call, with the kind of its operation if that says more. */
const fullNameOf = (name: string, input: unknown): string => {
  const { kind = name } = Object(input);
  return typeof kind === "string" && kind !== name ? `${name} ${kind}` : name;
};

const remedy = "If it is meant to fail, catch the error inside the call";

/** The calls that a test makes through `sim.call`. */
export class Calls {
  /** Oldest first, each with its outcome. A call is pending from before its work begins, and has no outcome yet then. */
  readonly pending: Map<PendingCall, Promise<unknown> | undefined> = new Map();
  /** When a call last began or ended. */
  activeAtUs = 0;
  /** When the latest call began. */
  begunAtUs = 0;
  /** Whether `sim.healed` has resolved. */
  isHealed = false;
  /** How the calls have ended. */
  tallies: readonly CallTally[] = [];
  /** The calls that have failed before any fault. */
  warnings: readonly Warning[] = [];
  readonly #succeeded = new Map<string, true>();
  readonly #broken = new Map<string, string>();
  readonly #site: CallSite;
  /** By group: how the latest call after `sim.healed` failed, unless a later one has succeeded. */
  readonly #lateFailures = new Map<string, string>();
  #count = 0;
  #firstFailure: string | undefined;

  constructor(site: CallSite) {
    this.#site = site;
  }

  /** Why the calls prove nothing; undefined if one has succeeded. */
  get idleText(): string | undefined {
    if (this.#succeeded.size > 0) return undefined;
    return this.#firstFailure === undefined
      ? "the test makes no call, so no fault struck: wrap its requests in sim.call"
      : `no call succeeded. The first to fail was ${this.#firstFailure}`;
  }

  /** A failure after the faults that no retry has made up for. */
  get lateFailure(): string | undefined {
    return this.#lateFailures.values().next().value;
  }

  get outcomes(): Outcomes {
    return { succeeded: Object.fromEntries(this.#succeeded), broken: Object.fromEntries(this.#broken) };
  }

  /** The test is busy now, and for `forUs` more. */
  noteActivity(forUs = 0): void {
    this.activeAtUs = Math.max(this.activeAtUs, this.#site.engine.nowUs() + forUs);
  }

  #observe<Name extends keyof Findings>(event: EventId, name: Name, ...args: Findings[Name]): void {
    this.#site.engine.observe(event, testNode, name, args);
  }

  /** `inputs` has the input, if the call has one. */
  make(name: string, inputs: readonly unknown[], work: () => unknown): Promise<PromiseSettledResult<unknown>> {
    const { engine, linearizable } = this.#site;
    const text = `${name}(${inputs.map(valueText)})`;
    const fullName = fullNameOf(name, inputs[0]);
    this.noteActivity();
    this.begunAtUs = engine.nowUs();
    const call = {
      name,
      group: `call ${withoutIds(fullName)}`,
      isLate: this.isHealed,
      text,
      event: engine.record("call", testNode, text),
      atUs: engine.nowUs(),
      origin: new Error(),
    };
    const number = this.#count++;
    const operation =
      linearizable !== undefined && inputs.length > 0 ? { number, input: structuredClone(inputs[0]) } : undefined;
    const fault = operation && inputFault(linearizable!, operation.input);
    if (fault !== undefined) this.#site.escape(`${withPlace(text, call.origin)}: ${fault}`);
    else if (operation !== undefined) this.#observe(call.event, "invoked", number, operation.input);
    else if (typeof Object(inputs[0]).kind === "string")
      this.#site.leaveOut("linearizability, since the system has no field linearizable");
    const checked = fault === undefined ? operation : undefined;
    this.pending.set(call, undefined);
    const outcome = Promise.allSettled([(async () => work())()]).then(([settled]) => {
      this.pending.delete(call);
      this.noteActivity();
      this.tallies = withTally(this.tallies, { name: shortened(fullName), outcomes: [outcomeOf(settled)] });
      this.#site.ended(call);
      if (settled.status === "fulfilled") this.#returned(call, settled.value, checked);
      else this.#rejected(call, settled.reason, checked?.number);
      return settled;
    });
    this.pending.set(call, outcome);
    return outcome;
  }

  #returned(
    { name, group, text, origin }: PendingCall,
    value: unknown,
    operation?: { readonly number: number; readonly input: unknown },
  ): void {
    const { engine, linearizable } = this.#site;
    this.#succeeded.set(group, true);
    this.#lateFailures.delete(group);
    const event = engine.record(
      "answer",
      testNode,
      value === undefined ? `${text} returns` : `${text} returns ${valueText(value)}`,
    );
    if (operation === undefined && linearizable !== undefined && value !== undefined)
      this.#site.leaveOut(`the linearizability of ${withoutIds(name).trim()}(), which has no input`);
    if (operation === undefined) return;
    if (value === undefined && needsOutput(linearizable!, operation.input))
      this.#site.escape(
        `${withPlace(`${text} returns undefined`, origin)}, which can't be checked: return its result, or null for no value`,
      );
    this.#observe(event, "returned", operation.number, structuredClone(value));
  }

  #rejected(call: PendingCall, error: unknown, number: number | undefined): void {
    const { group, isLate, text, origin } = call;
    if (failsTest(error)) {
      this.#site.failed(error);
      throw error;
    }
    const why = errorText(error);
    this.#firstFailure ??= `${withPlace(text, origin)}: ${why}`;
    if (this.#site.isUndisturbed() && !this.#site.isExcused(call))
      this.warnings = withWarning(this.warnings, {
        key: group,
        text: `${withPlace(text, origin)}, fails before any fault: ${why}. ${remedy}.`,
      });
    if (isLate)
      this.#lateFailures.set(
        group,
        `${withPlace(text, origin)}, fails although all faults are over: ${why}. ${remedy}`,
      );
    else if (this.#site.isUndisturbed() && !this.#broken.has(group))
      this.#broken.set(
        group,
        `${withPlace(text, origin)}, succeeded in no run, and fails without any fault: ${why}. ${remedy}`,
      );
    const event = this.#site.engine.record("answer", testNode, `${text} fails: ${why}`);
    if (number !== undefined) this.#observe(event, "rejected", number);
  }
}
