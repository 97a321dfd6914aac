import type { OrderedEvents } from "./event-order.ts";
import type { HistoryEvent } from "./history-event.ts";
import { contentText } from "./key-names.ts";
import type { RecordedOperation } from "./recorded-operation.ts";
import type { SourceText } from "./source-text.ts";

type Draft = { -readonly [Field in keyof RecordedOperation]: RecordedOperation[Field] };

/** The format-specific rules for matching invocations with completions. */
export interface PairingRules {
  /**
   * Whether an `info` completion is the last event of its process. This is so in Jepsen, where a crashed client
   * continues under a new process number.
   */
  readonly endsAtInfo: boolean;
  /**
   * Whether to accept a completion without an invocation. Some histories record no invocations, and some logs have lost
   * their beginning.
   */
  readonly mayLackCalls: boolean;
}

/** Matches each completion with its invocation. */
class Pairing {
  readonly #source: SourceText;
  readonly #rules: PairingRules;
  readonly #names: ReadonlyMap<number, string>;
  readonly #pending = new Map<number, Draft>();
  /** For formats with one record per operation: the operations not completed yet, keyed by their invocation event. */
  readonly #whole = new Map<HistoryEvent, Draft>();
  readonly #ended = new Map<number, HistoryEvent>();
  /** The position of each process's latest completion. */
  readonly #last = new Map<number, number>();
  readonly operations: Draft[] = [];
  #now = Number.NEGATIVE_INFINITY;
  #start: number | undefined;
  #hasCalls = false;
  /** The number of completions without an invocation. */
  callsMissing = 0;

  constructor(source: SourceText, rules: PairingRules, names: ReadonlyMap<number, string>) {
    this.#source = source;
    this.#rules = rules;
    this.#names = names;
  }

  add(event: HistoryEvent, process: number, position: number): void {
    // Never let time go backwards. A client takes its timestamp before it logs the event, so adjacent timestamps may be
    // out of order.
    this.#now = Math.max(this.#now, event.atMs ?? position);
    this.#start ??= this.#now;
    if (event.type === "invoke") this.#invoke(event, process, position);
    else this.#complete(event, process, position);
  }

  #invoke(event: HistoryEvent, process: number, position: number): void {
    this.#hasCalls = true;
    if (event.isWhole === true) {
      this.#whole.set(event, this.#addOperation(event, process, this.#now, position));
      return;
    }
    const pending = this.#pending.get(process);
    if (pending !== undefined) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} calls while its call of ${this.#source.place(pending.invokeOffset)} is pending: expected a completion of that one first`,
        event.offset,
      );
    }
    const ended = this.#ended.get(process);
    if (ended !== undefined) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} calls after its :info of ${this.#source.place(ended.offset)}: expected a crashed process to continue under a new number`,
        event.offset,
      );
    }
    this.#pending.set(process, this.#addOperation(event, process, this.#now, position));
  }

  #addOperation(
    { name, key, value, offset, isFinal }: HistoryEvent,
    process: number,
    at: number,
    position: number,
  ): Draft {
    const operation: Draft = {
      process,
      name,
      key,
      argument: value,
      outcome: "info",
      result: null,
      invokedAt: at,
      returnedAt: undefined,
      invokeEvent: position,
      returnEvent: undefined,
      invokeOffset: offset,
      returnOffset: undefined,
      ...(isFinal === true ? { isFinal } : {}),
    };
    this.operations.push(operation);
    return operation;
  }

  /** Synthesizes a missing invocation at the earliest possible position: just after the process's last completion. */
  #synthesizeCall(event: HistoryEvent, process: number): Draft {
    const last = this.#last.get(process);
    if (!this.#rules.mayLackCalls || (this.#hasCalls && last !== undefined)) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} has a completion without a call: expected an invocation before it`,
        event.offset,
      );
    }
    this.callsMissing++;
    return this.#addOperation(event, process, this.#start!, last === undefined ? -1 : last + 0.5);
  }

  #complete(event: HistoryEvent, process: number, position: number): void {
    const { type, name, value, offset, isFinal } = event;
    const called = event.call === undefined ? this.#pending.get(process) : this.#whole.get(event.call);
    const operation = called ?? this.#synthesizeCall(event, process);
    if (name !== undefined && operation.name !== undefined && name !== operation.name) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} called ${operation.name} in ${this.#source.place(operation.invokeOffset)}: expected a completion of that, found one of ${name}`,
        offset,
      );
    }
    this.#takeKey(operation, event);
    if (event.call === undefined) this.#pending.delete(process);
    else this.#whole.delete(event.call);
    this.#last.set(process, position);
    operation.outcome = type as RecordedOperation["outcome"];
    operation.result = value;
    operation.returnOffset = offset;
    if (isFinal === true) operation.isFinal = true;
    if (type === "info") {
      // Only numbered processes end at `info`. A named client keeps its name after a timeout, so it may send more
      // requests.
      if (this.#rules.endsAtInfo && !this.#names.has(process)) this.#ended.set(process, event);
      return;
    }
    operation.returnedAt = this.#now;
    operation.returnEvent = position;
  }

  /** A completion may supply a key that its invocation omitted, but must not name a different one. */
  #takeKey(operation: Draft, { key, offset }: HistoryEvent): void {
    operation.key ??= key;
    if (key === undefined || key === operation.key || contentText(key) === contentText(operation.key)) return;
    throw this.#source.error(
      `the call in ${this.#source.place(operation.invokeOffset)} has the key ${contentText(operation.key)}: expected the same in its completion, found ${contentText(key)}`,
      offset,
    );
  }

  #nameOf(process: number): string {
    return this.#names.get(process) ?? `${process}`;
  }
}

/** Pairs events into operations, in invocation order, and counts the completions without an invocation. */
export const pairedOperations = (
  source: SourceText,
  { events, processes, positions }: OrderedEvents,
  names: ReadonlyMap<number, string>,
  rules: PairingRules,
): { readonly operations: readonly Draft[]; readonly callsMissing: number } => {
  const pairing = new Pairing(source, rules, names);
  for (let at = 0; at < events.length; at++) pairing.add(events[at]!, processes[at]!, positions[at]!);
  return pairing;
};
