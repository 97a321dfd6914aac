import type { EventId } from "../../../model/index.ts";
import type { BoxEngine } from "../../../simulate/engine/black-box.ts";
import type { System } from "../system.ts";
import type { Findings } from "./properties.ts";
import { errorText, valueText, withPlace } from "./texts.ts";

/** The host of the test. */
export const testNode = 0;

export interface PendingCall {
  readonly text: string;
  readonly event: EventId;
  readonly atUs: number;
  /** Its stack has the line of the call. */
  readonly origin: Error;
}

/** What the calls need of their run. */
export interface CallSite {
  readonly engine: BoxEngine;
  readonly linearizable: System["linearizable"];
  escape(why: string): void;
}

/** Those of `node:assert`, chai and Jest's `expect`. */
const isFailedAssertion = (error: unknown): boolean => {
  const { name, matcherResult } = Object(error);
  return name === "AssertionError" || matcherResult !== undefined;
};

/** The calls that a test makes through `sim.call`. */
export class Calls {
  /** Oldest first. */
  readonly pending: Map<Promise<unknown>, PendingCall> = new Map();
  /** When a call last began or ended. */
  activeAtUs = 0;
  readonly #site: CallSite;
  #count = 0;
  #hasSuccess = false;
  #firstFailure: string | undefined;

  constructor(site: CallSite) {
    this.#site = site;
  }

  /** Why the calls prove nothing; undefined if one has succeeded. */
  get idleText(): string | undefined {
    if (this.#hasSuccess) return undefined;
    return this.#firstFailure === undefined
      ? "the test makes no call, so no fault struck: wrap its requests in sim.call"
      : `no call succeeded. The first to fail was ${this.#firstFailure}`;
  }

  #observe<Name extends keyof Findings>(event: EventId, name: Name, ...args: Findings[Name]): void {
    this.#site.engine.observe(event, testNode, name, args);
  }

  /** `inputs` has the input, if the call has one. */
  make(name: string, inputs: readonly unknown[], work: () => unknown): Promise<PromiseSettledResult<unknown>> {
    const { engine, linearizable } = this.#site;
    const text = `${name}(${inputs.map(valueText)})`;
    this.activeAtUs = engine.nowUs();
    const call = { text, event: engine.record("call", testNode, text), atUs: this.activeAtUs, origin: new Error() };
    const number = this.#count++;
    const operation =
      linearizable !== undefined && inputs.length > 0 ? { number, input: structuredClone(inputs[0]) } : undefined;
    if (operation !== undefined) this.#observe(call.event, "invoked", number, operation.input);
    const outcome = Promise.allSettled([(async () => work())()]).then(([settled]) => {
      this.pending.delete(outcome);
      this.activeAtUs = engine.nowUs();
      if (settled.status === "fulfilled") this.#returned(call, settled.value, operation);
      else this.#rejected(call, settled.reason, operation?.number);
      return settled;
    });
    this.pending.set(outcome, call);
    return outcome;
  }

  #returned(
    { text, origin }: PendingCall,
    value: unknown,
    operation?: { readonly number: number; readonly input: unknown },
  ): void {
    const { engine, linearizable } = this.#site;
    this.#hasSuccess = true;
    const event = engine.record(
      "answer",
      testNode,
      value === undefined ? `${text} returns` : `${text} returns ${valueText(value)}`,
    );
    if (operation === undefined) return;
    // To a specification, undefined is an output that nobody has seen, and so is always right.
    if (value === undefined && linearizable!.readOnly?.(operation.input as never, undefined) === true)
      this.#site.escape(
        `${withPlace(`the read ${text} returns undefined`, origin)}, which can't be checked: return null for no value`,
      );
    this.#observe(event, "returned", operation.number, structuredClone(value));
  }

  #rejected({ text, origin }: PendingCall, error: unknown, number: number | undefined): void {
    if (isFailedAssertion(error)) throw error;
    const why = errorText(error);
    this.#firstFailure ??= `${withPlace(text, origin)}: ${why}`;
    const event = this.#site.engine.record("answer", testNode, `${text} fails: ${why}`);
    if (number !== undefined) this.#observe(event, "rejected", number);
  }
}
