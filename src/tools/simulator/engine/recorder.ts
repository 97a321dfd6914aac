import {
  activities,
  activity,
  type Decision,
  hashText,
  hashWord,
  type NodeId,
  type TraceEvent,
  type TraceKind,
} from "../../../model/index.ts";
import { placeOfException } from "../../../model/text/source-line.ts";
import {
  type AnyProperty,
  type Inspection,
  type Property,
  type PropertyEvent,
  type Prospect,
  type RunSite,
  TooHardError,
  withNames,
} from "../../checkers/index.ts";
import { observedPortsOf } from "../../checkers/properties/observed-ports.ts";
import { initialStateOf } from "../../checkers/properties/own-property.ts";
import { thrownId } from "../../checkers/properties/thrown-id.ts";
import { Witness } from "../occurrences/witness.ts";
import { BodyHash } from "./body-hash.ts";
import { type ExceptionFacts, messageWithLine } from "./exception-text.ts";

/** A property violation and the events that caused it. */
export interface Violation extends ExceptionFacts {
  readonly property: string;
  readonly clause: string;
  readonly events: readonly number[];
  /** The event during which the violation was detected. */
  readonly event: number;
}

/**
 * What the run hash covers. `outside`: every input and output of a node, with its payload. `full`: also the requests
 * and indications between modules, and the node's state after each step.
 */
export type HashCover = "outside" | "full";

/** A property and its state in this run. */
interface Monitor {
  readonly property: Property;
  readonly state: unknown;
  exercised: number;
  isViolated: boolean;
}

/** A property that a run left unresolved, with the obligation that was pending or the reason why its check gave up. */
export interface Owed {
  readonly property: string;
  readonly clause: string;
  /** The run reached the event limit while it waited for the obligation. */
  readonly reachedEventLimit?: true;
}

/** With the field that is not public. It is optional, so every `Owed` is one. */
interface InternalOwed extends Owed {
  readonly hasGivenUp?: true;
}

/** Whether the property's check gave up, so that a longer run would not decide it. */
export const isTooHard = ({ hasGivenUp }: InternalOwed): boolean => hasGivenUp === true;

/** A property's own code threw. This is a bug in the property, not a violation. */
export class PropertyError extends Error {
  readonly code: string = "PROPERTY_THROWS";
  override readonly name: string = "PropertyError";
}

/** The line of user code at which a search has failed, as `file.ts:12`. For a property, that is the line that threw. */
export const placeOfFailure = (thrown: unknown): string | undefined =>
  placeOfException(thrown instanceof PropertyError ? thrown.cause : thrown);

/** Wraps what a property threw. */
export const propertyErrorOf = ({ id }: Pick<Property, "id">, thrown: unknown): PropertyError =>
  new PropertyError(`property ${id} throws: ${messageWithLine(thrown)}`, { cause: thrown });

const textHashes = new Map<string, number>();
const cachedHash = (text: string): number => {
  let word = textHashes.get(text);
  if (word === undefined) {
    word = hashText(0, text);
    textHashes.set(text, word);
  }
  return word;
};

const deliverHash = cachedHash("deliver");
const sendHash = cachedHash("send");

/** Hashes states and calls between modules. It caches only strings, so all runs can share this one instance. */
const insideHash = new BodyHash();

/** It is no field, because the package exports `Recorder`, and the witness is internal. */
export let witnessOf: (recorder: Recorder) => Witness;

/**
 * Observes a run without influencing it: numbers the events, computes the run hash, keeps the trace, feeds the
 * properties and counts the faults.
 */
export class Recorder {
  /** The violations found so far. */
  readonly violations: Violation[] = [];
  /** Properties whose check gave up on this run. */
  readonly undecided: Owed[] = [];
  /** How often each fault occurred. */
  readonly struck: Map<string, number> = new Map();
  /** How often each marked path was taken. */
  readonly marks: Map<string, number> = new Map();
  /** The events so far; null unless a trace was requested. */
  readonly trace: TraceEvent[] | null;
  readonly #witness: Witness;
  readonly #full: boolean;
  readonly #names: readonly string[];
  readonly #topMonitors: readonly Monitor[];
  readonly #innerMonitors = new Map<string, Monitor[]>();
  /** Each monitor once, in the order in which they learn of boots and crashes. */
  #lifeMonitors: readonly Monitor[] | undefined;
  /** Caches the monitors of each concrete port path, that is, a path that includes its family keys. */
  readonly #monitorsByPath = new Map<string, readonly Monitor[]>();
  readonly #monitors: readonly Monitor[];
  readonly #inspecting: readonly Monitor[];
  readonly #bodies = new BodyHash();
  #hash = 0x9747b28c | 0;
  #events = 0;
  #processed = 0;
  /** The event count when `close` was called; null before. */
  #closedAt: number | null = null;
  #current: Monitor | null = null;
  #decision: TraceEvent["decision"];
  readonly #report: { premise(): void; violated(clause: string, ...events: readonly number[]): void };

  constructor(
    properties: readonly AnyProperty[],
    site: RunSite,
    options: { readonly trace: boolean; readonly cover: HashCover; readonly names?: readonly string[] },
  ) {
    this.trace = options.trace ? [] : null;
    this.#witness = new Witness(properties);
    this.#full = options.cover === "full";
    this.#names = options.names ?? [];
    this.#monitors = properties.map((property) => ({
      property: property as unknown as Property,
      state: initialStateOf(property, site),
      exercised: 0,
      isViolated: false,
    }));
    this.#topMonitors = this.#monitors.filter(({ property }) => observedPortsOf(property).includes(""));
    for (const monitor of this.#monitors)
      for (const port of observedPortsOf(monitor.property))
        if (port !== "") this.#innerMonitors.set(port, [...(this.#innerMonitors.get(port) ?? []), monitor]);
    this.#inspecting = this.#monitors.filter(({ property }) => property.inspect !== undefined);
    this.#report = {
      premise: () => {
        if (this.#current !== null) this.#current.exercised++;
      },
      violated: (clause, ...events) => this.#violated(clause, events),
    };
  }

  static {
    witnessOf = (recorder) => recorder.#witness;
  }

  /** Number of recorded events. It stops growing at `close`. */
  get events(): number {
    return this.#closedAt ?? this.#events;
  }

  /** Number of node inputs, node outputs and faults. Tracing and the hash cover do not change it. */
  get processed(): number {
    return this.#processed;
  }

  /** Number of events since `close`. */
  get eventsOffRecord(): number {
    return this.#closedAt === null ? 0 : this.#events - this.#closedAt;
  }

  /**
   * Ends the recorded part of the run. Later events are not hashed or traced and cause no violations. Properties still
   * observe them, so that the caller can distinguish slow progress from no progress.
   */
  close(): void {
    this.#closedAt ??= this.#events;
  }

  /** The rolling hash over all events so far. */
  get hash(): number {
    return this.#hash >>> 0;
  }

  /** Whether requests and indications inside the nodes must be reported. */
  get watchesInside(): boolean {
    return this.trace !== null || this.#full || this.#innerMonitors.size > 0;
  }

  /** Whether any property or goal inspects node states. */
  get watchesState(): boolean {
    return this.#inspecting.length > 0 || this.#witness.looks;
  }

  /** Whether states and calls between modules are currently hashed. */
  get full(): boolean {
    return this.#full && this.#closedAt === null;
  }

  /** Counts a marked path that was taken. */
  mark(name: string): void {
    if (this.#closedAt === null) this.marks.set(name, (this.marks.get(name) ?? 0) + 1);
  }

  /** Counts a fault that occurred. */
  strike(fault: string): void {
    this.struck.set(fault, (this.struck.get(fault) ?? 0) + 1);
  }

  /**
   * Hashes an event and returns its id. `at` is in microseconds. If a trace is kept, the caller must also call `keep`.
   */
  event(kind: TraceKind, node: NodeId, at: number, peer: number, name: string, payload: unknown): number {
    // Notes are reported only in traced or fully hashed runs, so they must not use up the event budget.
    if (kind !== "note") this.#processed++;
    if (this.#closedAt !== null) return this.#events++;
    let hash = hashWord(this.#hash, cachedHash(kind) ^ (node << 8) ^ peer);
    hash = hashWord(hash, at | 0);
    if (at > 0x7fffffff) hash = hashWord(hash, (at / 0x80000000) | 0);
    if (name !== "") hash = hashWord(hash, cachedHash(name));
    this.#bodies.forget();
    if (payload !== undefined) hash = this.#bodies.mix(hash, payload);
    this.#hash = hash;
    return this.#events++;
  }

  /** Hashes a send and returns its event id. */
  send(from: NodeId, at: number, toChannel: number, keys: readonly number[] | null, body: unknown): number {
    this.#processed++;
    if (this.#closedAt !== null) return this.#events++;
    let hash = hashWord(this.#hash, sendHash ^ (from << 8) ^ toChannel);
    hash = hashWord(hash, at | 0);
    if (at > 0x7fffffff) hash = hashWord(hash, (at / 0x80000000) | 0);
    if (keys !== null) hash = hashWord(hash, cachedHash(String(keys)));
    this.#hash = this.#bodies.mix(hash, body);
    return this.#events++;
  }

  /**
   * Hashes a delivery and returns its event id. The body was already hashed when it was sent, so this hashes only
   * `order`, the message's sequence number on its link.
   */
  delivery(node: NodeId, at: number, peer: number, order: number): number {
    this.#processed++;
    if (this.#closedAt !== null) return this.#events++;
    this.#bodies.forget();
    const hash = hashWord(this.#hash, deliverHash ^ (node << 8) ^ peer);
    this.#hash = hashWord(hashWord(hash, at | 0), order);
    return this.#events++;
  }

  /** Hashes a request or an indication between modules and returns its event id. */
  inside(kind: "request" | "indication", node: NodeId, path: string, name: string, args: readonly unknown[]): number {
    const hash = hashWord(hashWord(this.#hash, cachedHash(kind) ^ (node << 8)), cachedHash(path));
    const nameHash = cachedHash(name);
    this.#hash = insideHash.mixUnmemoized(hashWord(hash, nameHash), args, nameHash);
    return this.#events++;
  }

  /** Allocates an id for an event that is not hashed. */
  number(): number {
    // After `close`, unhashed events are not counted. Otherwise a traced run would use up its event budget earlier than
    // the same run without a trace.
    return this.#closedAt === null ? this.#events++ : this.#events;
  }

  /** Remembers a decision. The next call of `keep` or `explain` attaches it to an event. */
  decided({ name, value, alternatives }: Decision): void {
    // Skip yes/no decisions that came out as no, such as a message that was not lost.
    if (alternatives > 2 || value !== 0) this.#decision = { name, value, alternatives };
  }

  /** Appends an event to the trace, with the decision that led to it. */
  keep(event: TraceEvent): void {
    if (this.#closedAt !== null) return;
    this.trace?.push(this.#decision === undefined ? event : { ...event, decision: this.#decision });
    this.#decision = undefined;
  }

  /** Adds the latest decision, and optionally further fields, to an event in the trace. */
  explain(event: number, more: Pick<TraceEvent, "changes" | "stateHash" | "twin"> = {}): void {
    const kept = this.trace?.[event];
    if (this.trace === null || kept === undefined) return;
    this.trace[event] = { ...kept, ...(this.#decision === undefined ? {} : { decision: this.#decision }), ...more };
    this.#decision = undefined;
  }

  /** Hashes the state of a module that a step may have changed. Used with `cover: "full"` only. */
  state(path: string, state: object): void {
    const pathHash = cachedHash(path);
    this.#hash = insideHash.mixUnmemoized(hashWord(this.#hash, pathHash), state, pathHash);
  }

  /**
   * Whether any property observes a port path. The empty path is the top port, which also reports boots and crashes.
   */
  watches(path: string): boolean {
    return path === "" ? this.#monitors.length > 0 : this.#monitorsOf(path).length > 0;
  }

  /** Passes an event to the properties of its port. Boots, crashes and recoveries go to all properties. */
  observe(event: PropertyEvent): void {
    for (const monitor of this.#observersOf(event)) this.#notify(monitor, event);
  }

  #observersOf({ kind, path }: PropertyEvent): readonly Monitor[] {
    if (path !== "") return this.#monitorsOf(path);
    if (kind !== "crash" && kind !== "recover" && kind !== "boot") return this.#topMonitors;
    this.#lifeMonitors ??= [...new Set([this.#topMonitors, ...this.#innerMonitors.values()].flat())];
    return this.#lifeMonitors;
  }

  #monitorsOf(path: string): readonly Monitor[] {
    let monitors = this.#monitorsByPath.get(path);
    if (monitors === undefined) {
      monitors = this.#innerMonitors.get(path) ?? this.#innerMonitors.get(path.replace(/\[\d+\]/g, "[]")) ?? [];
      this.#monitorsByPath.set(path, monitors);
    }
    return monitors;
  }

  /** Checks the state invariants after a step or a crash. */
  inspect(look: Inspection): void {
    if (this.#witness.looks) this.#witness.looked(look);
    for (const monitor of this.#inspecting) {
      if (monitor.isViolated) continue;
      this.#current = monitor;
      try {
        this.#witness.returned(
          monitor.property,
          "inspect",
          monitor.property.inspect?.(monitor.state, look, this.#report),
        );
      } catch (thrown) {
        const error = propertyErrorOf(monitor.property, thrown);
        if (look.node === undefined)
          error.message +=
            ". This is right after a crash, where `look.node` and the state of the crashed process are undefined";
        throw error;
      } finally {
        this.#current = null;
      }
    }
  }

  /** Whether the run must continue: a property has a pending obligation or is `lasting`. */
  owes(prospect: Prospect): boolean {
    return this.#monitors.some(
      ({ property, state, isViolated }) =>
        !isViolated && (property.lasting === true || (property.pending?.(state, prospect) ?? null) !== null),
    );
  }

  /**
   * Runs the properties' final checks. If the run was fair, returns the pending obligations; the caller decides whether
   * they are violations.
   */
  finish(prospect: Prospect, fair: boolean): readonly Owed[] {
    activity.word[0] = activities.judging;
    for (const monitor of this.#monitors) this.#runFinalCheck(monitor, prospect);
    activity.word[0] = activities.none;
    return fair ? this.pending(prospect) : [];
  }

  /** The obligations that are pending now. */
  pending(prospect: Prospect): readonly Owed[] {
    return this.#monitors.flatMap((monitor) => this.#pendingOf(monitor, prospect) ?? []);
  }

  #runFinalCheck(monitor: Monitor, prospect: Prospect): void {
    const { property, state } = monitor;
    try {
      this.#withMonitor(monitor, () =>
        this.#witness.returned(property, "end", property.end?.(state, prospect, this.#report)),
      );
    } catch (thrown) {
      const { cause } = thrown as PropertyError;
      if (!(cause instanceof TooHardError)) throw thrown;
      const clause = `too hard to decide: ${cause.message}`;
      const owed: InternalOwed = { property: property.id, clause, hasGivenUp: true };
      this.undecided.push(owed);
    }
  }

  /**
   * Filters `owed` down to the obligations that are still pending. Obligations of a `lasting` property can recur, so
   * they are kept until `atTheEnd` is true.
   */
  stillOwed(owed: readonly Owed[], prospect: Prospect, atTheEnd: boolean): readonly Owed[] {
    return owed.filter(({ property: id }) => {
      const monitor = this.#monitors.find(({ property }) => property.id === id)!;
      if (monitor.property.lasting === true && !atTheEnd) return true;
      return this.#pendingOf(monitor, prospect) !== undefined;
    });
  }

  /** Records pending obligations as violations. */
  breach(owed: readonly Owed[]): void {
    for (const { property: id, clause } of owed) {
      const monitor = this.#monitors.find(({ property }) => property.id === id)!;
      this.#addViolation(monitor, clause, []);
    }
  }

  /** How often the premise of each property occurred. */
  exercised(): ReadonlyMap<string, number> {
    return new Map(this.#monitors.map(({ property, exercised }) => [property.id, exercised]));
  }

  /** Whether the violations so far end the run, given the `stopAtViolation` option. */
  stops(at: boolean | string): boolean {
    return at === true || this.violations.some(({ property }) => property === at || property === thrownId);
  }

  /** Records a violation that no property reported, such as an exception in a protocol handler. */
  fail(property: string, clause: string, facts: ExceptionFacts = {}): void {
    if (this.#closedAt !== null) return;
    const event = Math.max(0, this.#events - 1);
    this.violations.push({ property, clause, events: [event], event, ...facts });
  }

  #pendingOf(monitor: Monitor, prospect: Prospect): Owed | undefined {
    let clause: string | null = null;
    this.#withMonitor(monitor, () => {
      clause = monitor.property.pending?.(monitor.state, prospect) ?? null;
    });
    return clause === null ? undefined : { property: monitor.property.id, clause: withNames(clause, this.#names) };
  }

  #notify(monitor: Monitor, event: PropertyEvent): void {
    if (monitor.isViolated || monitor.property.on === undefined) return;
    // Inlines `#withMonitor` to avoid allocating a closure for every event.
    this.#current = monitor;
    try {
      this.#witness.returned(monitor.property, "on", monitor.property.on(monitor.state, event, this.#report));
    } catch (thrown) {
      throw propertyErrorOf(monitor.property, thrown);
    } finally {
      this.#current = null;
    }
  }

  #withMonitor(monitor: Monitor, action: () => void): void {
    if (monitor.isViolated) return;
    this.#current = monitor;
    try {
      action();
    } catch (thrown) {
      throw propertyErrorOf(monitor.property, thrown);
    } finally {
      this.#current = null;
    }
  }

  #violated(clause: string, events: readonly number[]): void {
    const monitor = this.#current;
    if (monitor !== null && this.#closedAt === null)
      this.#addViolation(monitor, withNames(clause, this.#names), events);
  }

  #addViolation(monitor: Monitor, clause: string, events: readonly number[]): void {
    if (monitor.isViolated) return;
    monitor.isViolated = true;
    const event = Math.max(0, this.events - 1);
    this.violations.push({
      property: monitor.property.id,
      clause,
      events: events.length > 0 ? events : [event],
      event,
    });
  }
}
