import { type Choices, encode, type NodeId, Odometer, observing } from "../../../model/index.ts";
import { senderOf } from "../../../model/runtime/sender.ts";
import { thrownBy } from "../../../model/runtime/thrower.ts";
import { unknownReceiverText } from "../../simulator/engine/exception-text.ts";
import { thrownText } from "../../simulator/index.ts";
import { spendCrash, spendTimeout } from "../faults/budgets.ts";
import type { Observed } from "../properties/monitor.ts";
import type { Atoms } from "../states/atoms.ts";
import { IntBuffer } from "../states/int-buffer.ts";
import type { CarriedMessage, Effect, NodeEvent, NodeImage } from "../states/node-image.ts";
import { PairTable } from "../states/pair-table.ts";
import { withoutIdleSettle } from "./idle-settle.ts";
import { localEvents } from "./local-events.ts";
import { recordSharing, revive } from "./local-sharings.ts";
import { NoClock, NodeStep, type StepOptions } from "./node-step.ts";
import { observedIn } from "./observed-events.ts";
import { messageErrorOf, stateErrorOf } from "./plain-data-errors.ts";
import { exceedsWaitingCopies } from "./waiting-copies.ts";

const costOf = ({ kind }: NodeEvent): number => (kind === "crash" ? spendCrash : kind === "timer" ? spendTimeout : 0);

/** One result of a local step. Sequences of random draws with the same result share one outcome. */
interface Outcome {
  readonly to: number;
  readonly sends: readonly number[];
  readonly observed: number;
  readonly thrown: number;
  readonly draws: readonly number[];
  readonly topActed?: boolean;
}

/** A step that has run. `state` is the atom of `before`. */
interface TakenStep {
  readonly state: number;
  readonly before: NodeImage;
  readonly event: NodeEvent;
  readonly after: NodeImage;
  readonly effects: readonly Effect[];
}

/** Which local steps a search includes, and what it observes of them. */
export interface LocalScope {
  /** Whether some property observes the port at `path`. */
  readonly observes: (path: string) => boolean;
  readonly mayCrash: (node: NodeId) => boolean;
  /** Whether the scenario declares that a timer, given as "path.name", never fires. */
  readonly isDormant: (timer: string) => boolean;
  /** Whether a process is within the limits of the scenario. */
  readonly isWithin: (image: NodeImage) => boolean;
  /** Null if no property defines a view. */
  readonly views: Views | null;
}

/** Computes the properties' views of a process, one atom per property, and the events for their changes. */
interface Views {
  readonly of: (image: NodeImage) => readonly number[];
  readonly between: (before: readonly number[], after: readonly number[], of: NodeImage) => readonly Observed[];
}

/** Row class: the only outcome leaves the state unchanged, sends nothing and is invisible. */
export const noOpRow = 0;
/** Row class: no outcome throws or stops the process. */
const ordinaryRow = 1;
/** Row class: some outcome throws or stops the process. */
export const terminalRow = 2;
/** The number of low bits of a classified row that hold its class. */
export const classBits = 2;

/** The offsets of the fields within one outcome in `packed`. This one holds the next local state. */
export const outcomeTo = 0;
/** The atom of the observed events. */
export const outcomeObserved = 1;
/** The range of the sent messages in `sends`. */
export const outcomeSendsAt = 2;
export const outcomeSendsCount = 3;
/** The change of the fingerprint: the new local state and the sent messages, minus the old local state. */
export const outcomeLow = 4;
export const outcomeHigh = 5;
/** The change of the fingerprint without the sent messages. */
export const outcomeOwnLow = 6;
export const outcomeOwnHigh = 7;
/** The number of integers per outcome in `packed`. */
export const outcomeSize = 8;

// Why a local state accepts no message: the process is not running, or it must first handle a durability notice.
const isDown = 1;
const isBusy = 2;

/** The maximum number of draw sequences to enumerate for one step. */
const drawsMax = 100_000;

/**
 * The transition table of the processes: (local state, event) → outcomes. Each such pair is a numbered *row*, with one
 * *outcome* per distinct result of the step's random draws. The protocol code runs only when a row is first requested.
 * After that, every global step that contains this local step is a table lookup. The data is stored in integer columns.
 */
export class LocalTransitions {
  readonly atoms: Atoms;
  /** By row: its first outcome. The other `row…` columns hold its number of outcomes, its local state and its event. */
  readonly rowFirst: IntBuffer = new IntBuffer();
  readonly rowCount: IntBuffer = new IntBuffer();
  readonly rowState: IntBuffer = new IntBuffer();
  readonly rowEvent: IntBuffer = new IntBuffer();
  /** By outcome: the next local state. */
  readonly to: IntBuffer = new IntBuffer();
  /** By outcome: the range of its messages in `sends`. */
  readonly sendsAt: IntBuffer = new IntBuffer();
  readonly sendsCount: IntBuffer = new IntBuffer();
  /** By outcome: the atom of its observed events, or 0 for none. */
  readonly observed: IntBuffer = new IntBuffer();
  /** By outcome: the sum of the fingerprints of the next local state and the sent messages. */
  readonly low: IntBuffer = new IntBuffer();
  readonly high: IntBuffer = new IntBuffer();
  /** By outcome: 1 + the index of its exception in `errors`, or 0 for none. */
  readonly thrown: IntBuffer = new IntBuffer();
  readonly draws: (readonly number[])[] = [];
  readonly sends: IntBuffer = new IntBuffer();
  readonly errors: string[] = [];
  /** The outcome columns again, interleaved for cache locality in `FastExpansion`. See `outcomeTo` for the layout. */
  readonly packed: IntBuffer = new IntBuffer();
  /** By message: `sender` holds 1 + the id of its sender, and `receiver` holds 1 + the id of its receiver. */
  readonly sender: IntBuffer = new IntBuffer();
  readonly receiver: IntBuffer = new IntBuffer();
  /** By event: 1 + the id of the process for a local event, or 0 for a message. */
  readonly site: IntBuffer = new IntBuffer();
  /** By event: the kind of budget that it spends. */
  readonly cost: IntBuffer = new IntBuffer();
  /** By local state: 1 + the offset of its local events in `own`, or 0 if they are not computed yet. */
  readonly ownAt: IntBuffer = new IntBuffer();
  readonly ownCount: IntBuffer = new IntBuffer();
  readonly own: IntBuffer = new IntBuffer();
  /** By local state: 1 if the process has stopped forever. */
  readonly stopped: IntBuffer = new IntBuffer();
  /** Whether any known local state is stopped. */
  anyStopped = false;
  /** Set if the protocol does something that a search does not support, such as reading a clock. */
  refusal: string | null = null;
  /** Set if a step has too many draws to enumerate. The search then stops, since each such step is expensive. */
  hasTooManyDraws = false;
  /** Set if a step was left out because of `exceedsWaitingCopies`. */
  hasBoundedCopies = false;
  /** How often the protocol's own code ran. */
  calls = 0;
  /** By local state: 0 if it accepts messages, else `isDown` or `isBusy`. */
  readonly #acceptance = new IntBuffer();
  readonly #effective = new Set<number>();
  readonly #actedOn = new Set<number>();
  readonly #memo = new PairTable();
  readonly #views = new Map<number, readonly number[]>();
  readonly #options: StepOptions;
  readonly #scope: LocalScope;

  constructor(atoms: Atoms, options: StepOptions, scope: LocalScope) {
    this.atoms = atoms;
    this.#options = options;
    this.#scope = scope;
    // Reserve atom 0 for "no observed events".
    atoms.idOf("observed", []);
  }

  get bytes(): number {
    return this.#memo.bytes + this.atoms.bytes + this.rowFirst.bytes * 14 + this.packed.bytes;
  }

  /** The number of rows. */
  get size(): number {
    return this.#memo.size;
  }

  /** The atom of a local state. */
  stateOf(image: NodeImage): number {
    const id = this.atoms.idOf(`process ${image.node}`, recordSharing(image));
    put(this.stopped, id, image.life === "stopped" ? 1 : 0);
    this.anyStopped ||= image.life === "stopped";
    // Messages to a traitor stay in the network, where they represent its knowledge.
    const takesNothing = image.life === "traitor" || image.notices.length > 0;
    put(this.#acceptance, id, takesNothing ? isBusy : image.life === "up" ? 0 : isDown);
    return id;
  }

  /** A fresh copy of a local state, in which shared objects are shared again. */
  imageOf(state: number): NodeImage {
    return revive(this.atoms.valueOf(state) as NodeImage);
  }

  /** The atom of a local event. */
  eventOf(node: NodeId, event: NodeEvent): number {
    const id = this.atoms.idOf(`event of process ${node}`, event);
    put(this.cost, id, costOf(event));
    put(this.site, id, node + 1);
    return id;
  }

  /** The process at which an event occurs. For a message, that is its receiver. */
  nodeOf(event: number): NodeId {
    const site = this.site.at(event);
    return (site > 0 ? site : this.receiver.at(event)) - 1;
  }

  /** The row of a local state and an event, which is a message or a local event. Runs the step if it is new. */
  row(state: number, event: number): number {
    return this.classifiedRow(state, event) >> classBits;
  }

  /** Whether an event has done anything in some known row. */
  hadEffect(event: number): boolean {
    return this.#effective.has(event);
  }

  /** Whether an event has made a top module write to disk or indicate something in some known row. */
  wasActedOn(event: number): boolean {
    return this.#actedOn.has(event);
  }

  /** The row if it is already in the table, else -1. */
  knownRow(state: number, event: number): number {
    const known = this.#memo.get(state, event);
    return known === 0 ? -1 : (known >> classBits) - 1;
  }

  /**
   * The row, shifted left by `classBits`, with its class in the low bits: `noOpRow`, `ordinaryRow` or `terminalRow`.
   */
  classifiedRow(state: number, event: number): number {
    const known = this.#memo.get(state, event);
    return known !== 0 ? known - (1 << classBits) : this.#learn(state, event);
  }

  /** The offset of a state's local events in `own`. Their number is in `ownCount`. */
  ownOf(state: number): number {
    const known = state < this.ownAt.length ? this.ownAt.data[state]! : 0;
    return known > 0 ? known - 1 : this.#learnOwn(state);
  }

  #learnOwn(state: number): number {
    const image = this.atoms.valueOf(state) as NodeImage;
    const { mayCrash, isDormant } = this.#scope;
    const events = localEvents(image, this.#options).filter(
      (event) =>
        (event.kind !== "crash" || mayCrash(image.node)) &&
        (event.kind !== "timer" || !isDormant(`${event.path}.${event.name}`)),
    );
    const at = this.own.length;
    for (const event of events) this.own.push(this.eventOf(image.node, event));
    put(this.ownAt, state, at + 1);
    put(this.ownCount, state, events.length);
    return at;
  }

  #learn(state: number, event: number): number {
    const found = this.#outcomes(state, event);
    const row = this.rowFirst.length;
    this.rowFirst.push(this.to.length);
    this.rowCount.push(found.length);
    this.rowState.push(state);
    this.rowEvent.push(event);
    for (const outcome of found) this.#keep(state, outcome);
    const rowClass = this.#classOf(state, found);
    if (rowClass !== noOpRow && found.length > 0) this.#effective.add(event);
    if (found.some(({ topActed }) => topActed)) this.#actedOn.add(event);
    const classified = (row << classBits) | rowClass;
    // Offset by one row, because a `PairTable` cannot store 0.
    this.#memo.set(state, event, classified + (1 << classBits));
    return classified;
  }

  #sentIn(outcome: number): number[] {
    const at = this.sendsAt.at(outcome);
    return Array.from(this.sends.data.subarray(at, at + this.sendsCount.at(outcome)));
  }

  #classOf(state: number, found: readonly Outcome[]): number {
    if (found.some(({ to, thrown }) => thrown !== 0 || this.stopped.at(to) === 1)) return terminalRow;
    const [only] = found;
    const isNothing = only?.to === state && only.sends.length === 0 && only.observed === 0;
    return isNothing && found.length === 1 ? noOpRow : ordinaryRow;
  }

  #keep(state: number, { to, sends, observed, thrown, draws }: Outcome): void {
    const { low, high } = this.atoms;
    const ownLow = low.at(to) - low.at(state);
    const ownHigh = high.at(to) - high.at(state);
    let sumLow = low.at(to);
    let sumHigh = high.at(to);
    this.to.push(to);
    this.sendsAt.push(this.sends.length);
    this.sendsCount.push(sends.length);
    for (const message of sends) {
      this.sends.push(message);
      sumLow = (sumLow + low.at(message)) | 0;
      sumHigh = (sumHigh + high.at(message)) | 0;
    }
    this.observed.push(observed);
    this.low.push(sumLow);
    this.high.push(sumHigh);
    this.thrown.push(thrown);
    this.draws.push(draws);
    const allLow = sumLow - low.at(state);
    const allHigh = sumHigh - high.at(state);
    for (const value of [
      to,
      observed,
      this.sendsAt.at(this.to.length - 1),
      sends.length,
      allLow,
      allHigh,
      ownLow,
      ownHigh,
    ])
      this.packed.push(value);
  }

  #outcomes(state: number, event: number): readonly Outcome[] {
    const isMessage = event < this.receiver.length && this.receiver.at(event) > 0;
    const value = this.atoms.valueOf(event);
    const happening: NodeEvent = isMessage
      ? { kind: "deliver", message: value as CarriedMessage }
      : (value as NodeEvent);
    // A message to a process that is down is lost.
    if (isMessage && this.#acceptance.at(state) === isDown)
      return [{ to: state, sends: [], observed: 0, thrown: 0, draws: [] }];
    if (isMessage && this.#acceptance.at(state) === isBusy) return [];
    const found = new Map<string, Outcome>();
    const odometer = new Odometer();
    let runs = 0;
    let alternativesMax = 0;
    const choices = observing(odometer, ({ alternatives }) => {
      alternativesMax = Math.max(alternativesMax, alternatives);
    });
    do {
      const outcome = this.#outcome(state, happening, choices);
      runs++;
      // One large draw, such as a random id, shows in the first run.
      if (Math.max(runs, alternativesMax) > drawsMax) {
        this.refusal = `one step has more than ${drawsMax} outcomes by its draws`;
        this.hasTooManyDraws = true;
        return [];
      }
      if (outcome === null) return [];
      if (outcome === "beyond") continue;
      const key = `${outcome.to}/${outcome.observed}/${outcome.thrown}/${outcome.sends.join()}`;
      if (!found.has(key)) found.set(key, { ...outcome, draws: odometer.path() });
    } while (odometer.next());
    return [...found.values()];
  }

  #outcome(state: number, event: NodeEvent, choices: Choices): Omit<Outcome, "draws"> | "beyond" | null {
    const before = this.imageOf(state);
    const step = new NodeStep(this.#options, before, choices);
    this.calls++;
    try {
      const after = withoutIdleSettle(this.#options, step.run(event));
      if (!this.#scope.isWithin(after)) return "beyond";
      const mayRepeat = event.kind === "deliver" && this.#options.repeats;
      if (mayRepeat && exceedsWaitingCopies(() => this.imageOf(state), after)) {
        this.hasBoundedCopies = true;
        return "beyond";
      }
      const stored = this.store({ state, before, event, after, effects: step.effects });
      return { ...stored, thrown: 0, topActed: step.topActed };
    } catch (thrown) {
      if (thrown instanceof NoClock) {
        this.refusal = thrown.text;
        return null;
      }
      return { to: state, sends: [], observed: 0, thrown: this.errors.push(thrownText(thrown)) };
    }
  }

  /** Interns what a step has produced. Throws for a value that is not plain data, and for an unknown receiver. */
  store({ state, before, event, after, effects }: TakenStep): Pick<Outcome, "to" | "sends" | "observed"> {
    const to = this.#storeState(after);
    // A simulated run refuses such an indication even if no property observes it.
    for (const effect of effects) if (effect.kind === "answer") encode(effect.args, effect.name);
    const happened = observedIn(event, before, after, effects, this.#options, this.#scope.observes);
    const changed = this.#scope.views?.between(this.#viewsOf(state), this.#viewsOf(to), after) ?? [];
    const seen = changed.length === 0 ? happened : [...happened, ...changed];
    const sends = effects.flatMap((each) => (each.kind === "send" ? [this.#storeMessage(each.message)] : []));
    return { to, sends, observed: seen.length === 0 ? 0 : this.atoms.idOf("observed", seen) };
  }

  #storeState(image: NodeImage): number {
    try {
      return this.stateOf(image);
    } catch (thrown) {
      throw stateErrorOf(this.#options.programs[image.node]!, image) ?? thrown;
    }
  }

  #storeMessage(message: CarriedMessage): number {
    try {
      return this.messageOf(message);
    } catch (thrown) {
      throw thrownBy(
        messageErrorOf(message) ?? thrown,
        senderOf(this.#options.programs[message.from]!, message.channel),
      );
    }
  }

  #viewsOf(state: number): readonly number[] {
    const { views } = this.#scope;
    if (views === null) return [];
    let known = this.#views.get(state);
    if (known === undefined) {
      known = views.of(this.imageOf(state));
      this.#views.set(state, known);
    }
    return known;
  }

  /** The outcome of `row` that has the same target, sends and observed events as `outcome`. */
  outcomeLike(outcome: number, row: number): number {
    const sent = (at: number): string =>
      this.#sentIn(at)
        .sort((a, b) => a - b)
        .join();
    const first = this.rowFirst.at(row);
    for (let at = first; at < first + this.rowCount.at(row); at++) {
      const isThrown = (this.thrown.at(at) === 0) === (this.thrown.at(outcome) === 0);
      const isSeen = this.observed.at(at) === this.observed.at(outcome);
      if (isThrown && isSeen && this.to.at(at) === this.to.at(outcome) && sent(at) === sent(outcome)) return at;
    }
    throw new Error("two local states were merged, but one has an outcome that the other lacks");
  }

  /** The atom of a message. */
  messageOf(message: CarriedMessage): number {
    const { from, to } = message;
    const { programs } = this.#options;
    if (typeof to !== "number" || programs[to] === undefined)
      throw new Error(`it ${unknownReceiverText(to, programs.length)}`);
    const id = this.atoms.idOf("message", message);
    put(this.sender, id, from + 1);
    put(this.receiver, id, to + 1);
    put(this.site, id, 0);
    return id;
  }
}

/** Sets an element of a column, padding the column with zeros if necessary. */
const put = (column: IntBuffer, at: number, value: number): void => {
  while (column.length <= at) column.push(0);
  column.data[at] = value;
};
