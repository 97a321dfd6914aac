import type { OrderedEvents } from "./event-order.ts";
import type { HistoryEvent } from "./history-event.ts";
import { contentText } from "./key-names.ts";
import type { RecordedOperation } from "./recorded-history.ts";
import type { SourceText } from "./source-text.ts";

type Draft = { -readonly [Field in keyof RecordedOperation]: RecordedOperation[Field] };

/** What the events of a format say. */
export interface PairingRules {
  /** Jepsen gives a client that crashed a new number: one that goes on under the old number is two clients. */
  readonly endsAtInfo: boolean;
  /** Whether completions may stand without their calls: all of them, or the first of a client, where the head is cut off. */
  readonly mayLackCalls: boolean;
}

/** Puts calls and completions together. */
class Pairing {
  readonly #source: SourceText;
  readonly #rules: PairingRules;
  readonly #names: ReadonlyMap<number, string>;
  readonly #open = new Map<number, Draft>();
  /** By call: the operations whose records name both. */
  readonly #whole = new Map<HistoryEvent, Draft>();
  readonly #ended = new Map<number, HistoryEvent>();
  /** By process: where its last completion stands. */
  readonly #last = new Map<number, number>();
  readonly operations: Draft[] = [];
  #now = Number.NEGATIVE_INFINITY;
  #start: number | undefined;
  #hasCalls = false;
  /** How many completions stand alone. */
  callsMissing = 0;

  constructor(source: SourceText, rules: PairingRules, names: ReadonlyMap<number, string>) {
    this.#source = source;
    this.#rules = rules;
    this.#names = names;
  }

  add(event: HistoryEvent, process: number, position: number): void {
    // Recorders take times before they write lines, so neighbours may be swapped.
    this.#now = Math.max(this.#now, event.atMs ?? position);
    this.#start ??= this.#now;
    if (event.type === "invoke") this.#invoke(event, process, position);
    else this.#complete(event, process, position);
  }

  #invoke(event: HistoryEvent, process: number, position: number): void {
    this.#hasCalls = true;
    if (event.isWhole === true) {
      this.#whole.set(event, this.#called(event, process, this.#now, position));
      return;
    }
    const open = this.#open.get(process);
    if (open !== undefined) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} calls while its call of ${this.#source.place(open.invokeOffset)} is open: expected a completion of that one first`,
        event.offset,
      );
    }
    const ended = this.#ended.get(process);
    if (ended !== undefined) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} calls after its :info of ${this.#source.place(ended.offset)}: expected a crashed process to come back under a new number`,
        event.offset,
      );
    }
    this.#open.set(process, this.#called(event, process, this.#now, position));
  }

  #called({ name, key, value, offset, isFinal }: HistoryEvent, process: number, at: number, position: number): Draft {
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

  /** The call of a completion that was recorded alone: some time after the completion before it. */
  #missing(event: HistoryEvent, process: number): Draft {
    const last = this.#last.get(process);
    if (!this.#rules.mayLackCalls || (this.#hasCalls && last !== undefined)) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} completes what it has not called: expected an invocation of it before`,
        event.offset,
      );
    }
    this.callsMissing++;
    return this.#called(event, process, this.#start!, last === undefined ? -1 : last + 0.5);
  }

  #complete(event: HistoryEvent, process: number, position: number): void {
    const { type, name, value, offset, isFinal } = event;
    const called = event.call === undefined ? this.#open.get(process) : this.#whole.get(event.call);
    const operation = called ?? this.#missing(event, process);
    if (name !== undefined && operation.name !== undefined && name !== operation.name) {
      throw this.#source.error(
        `process ${this.#nameOf(process)} called ${operation.name} in ${this.#source.place(operation.invokeOffset)}: expected a completion of that, found one of ${name}`,
        offset,
      );
    }
    this.#takeKey(operation, event);
    if (event.call === undefined) this.#open.delete(process);
    else this.#whole.delete(event.call);
    this.#last.set(process, position);
    operation.outcome = type as RecordedOperation["outcome"];
    operation.result = value;
    operation.returnOffset = offset;
    if (isFinal === true) operation.isFinal = true;
    if (type === "info") {
      // A client with a name keeps it after a timeout.
      if (this.#rules.endsAtInfo && !this.#names.has(process)) this.#ended.set(process, event);
      return;
    }
    operation.returnedAt = this.#now;
    operation.returnEvent = position;
  }

  /** A completion may name the key that its call left out, but not a different one. */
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

/** The operations of a history, in the order of their calls, and how many completions have no call. */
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
