import {
  applyFrame,
  assert,
  copyImage,
  type DiskImage,
  following,
  type NodeId,
  type TraceEvent,
  type TraceKind,
} from "../../../model/index.ts";
import type { VolatileImage } from "../../../model/runtime/volatile-image.ts";
import { type Property, type Prospect, type Report, withNames } from "../../checkers/index.ts";
import { initialStateOf } from "../../checkers/properties/own-property.ts";
import { exceptionClause } from "../../checkers/properties/thrown-id.ts";
import { type Fault, thrownText } from "../../simulator/index.ts";
import { isThrownByExercise } from "../../simulator/scenario/graders-modules.ts";
import type { Exploration } from "../exploration.ts";
import type { PartitionChange } from "../faults/partitions.ts";
import type { InitialState } from "../states/initial-states.ts";
import type { CarriedMessage, Effect, NodeEvent, NodeImage } from "../states/node-image.ts";
import { withoutIdleSettle } from "../steps/idle-settle.ts";
import { NodeStep, type StepOptions } from "../steps/node-step.ts";
import { observedIn } from "../steps/observed-events.ts";
import { duplicateMode, injectionMode, lossMode, modeCount, partitionMode } from "../steps/step-modes.ts";

/** What a process holds after the step that handled an event. */
interface StepState {
  readonly event: number;
  readonly node: NodeId;
  readonly states: VolatileImage["states"];
  readonly disk: DiskImage;
}

const stepStateOf = (event: number, { node, volatile, durable, frames }: NodeImage): StepState => {
  const disk = copyImage(durable);
  for (const frame of frames) applyFrame(disk, frame);
  return { event, node, states: (volatile as VolatileImage).states, disk };
};

interface RecordedViolation {
  readonly clause: string;
  readonly isInExercise?: boolean;
  readonly events: readonly number[];
}

/**
 * Replays the steps of a search on the protocol code and records a full trace. The search itself keeps no trace events,
 * so one property is evaluated again here to get a violation that refers to real event ids.
 */
export class TraceRecorder {
  readonly events: TraceEvent[] = [];
  readonly states: StepState[] = [];
  violation: RecordedViolation | null = null;
  /** The index of the first event of the cycle. */
  loop: number | undefined;
  #cycleStart: readonly number[] = [];
  readonly #exploration: Exploration;
  readonly #steps: StepOptions;
  readonly #property: Property | undefined;
  readonly #propertyState: unknown;
  readonly #images: NodeImage[];
  /** For each message atom, the ids of its send events that have not been delivered yet. */
  readonly #sent = new Map<number, number[]>();
  readonly #down = new Set<NodeId>();
  /** By process, the local state that the search was in. Under reduction it is a representative of the real one. */
  readonly #searchStates: (number | undefined)[] = [];
  readonly #traitors: readonly NodeId[];
  #at = 0;

  constructor(exploration: Exploration, origin: InitialState, property: string) {
    const { setup, model, parameters } = exploration.prepared;
    this.#exploration = exploration;
    this.#steps = { ...exploration.steps, narrates: true, looksInside: true };
    this.#property = setup.properties.find(({ id }) => id === property) as unknown as Property | undefined;
    this.#propertyState =
      this.#property && initialStateOf(this.#property, { nodes: exploration.steps.nodes, model, parameters });
    this.#images = [...origin.unborn];
    this.#traitors = origin.traitors;
    for (const traitor of origin.traitors) this.#recordTraitor(traitor);
    const joining = exploration.steps.nodes.filter((node) => exploration.steps.memberships[node]!.joins);
    for (const node of joining) this.#down.add(node);
    for (const [node, boot] of origin.boots.entries())
      if (!origin.traitors.includes(node) && !joining.includes(node))
        this.#step(node, { kind: "boot" }, exploration.local.eventOf(node, { kind: "boot" }), boot, undefined);
  }

  /** Marks the start of the cycle. */
  startCycle(): void {
    this.loop = this.events.length;
    this.#cycleStart = this.#images.map((image) => this.#exploration.local.stateOf(image));
  }

  /** Checks that the run is back at the start of the cycle, and reports the obligation that stays pending forever. */
  closeCycle(): void {
    const { local, steps } = this.#exploration;
    const here = this.#images.map((image) => local.stateOf(image));
    assert(here.join() === this.#cycleStart.join(), "a cycle ends in the state in which it began");
    const correct = steps.nodes.filter((node) => !this.#down.has(node));
    const clause = this.#property?.pending?.(this.#propertyState, { correct, at: this.#at, healed: true }) ?? null;
    if (clause === null) return;
    const count = this.events.length - this.loop!;
    const silence = this.#traitors.length > 0 ? ", and the traitors are silent" : "";
    const ending = count === 0 ? `nothing more happens${silence}` : `the last ${count} events repeat forever`;
    this.violation = { clause: this.#named(`${clause}: ${ending}`), events: [this.events.length - 1] };
  }

  /** Replays one step of the search. */
  take(event: number, choice: number): void {
    const { local, atoms } = this.#exploration;
    const outcome = Math.floor(choice / modeCount);
    const mode = choice % modeCount;
    this.#at++;
    const value = atoms.valueOf(event);
    if (mode === partitionMode) return this.#recordPartition(value as PartitionChange);
    const node = local.nodeOf(event);
    if (local.site.at(event) > 0) return this.#step(node, value as NodeEvent, event, outcome, undefined);
    const message = value as CarriedMessage;
    const send =
      mode === injectionMode
        ? this.#recordInjection(message)
        : this.#sendOf(event, mode === duplicateMode || this.#exploration.resolved.network === "set");
    const where = { peer: message.from, path: this.#pathOf(message), data: message.body, cause: send };
    if (mode === lossMode) {
      this.#record("drop", node, { ...where, name: "lost" });
      return;
    }
    if (this.#images[node]!.life !== "up") {
      this.#record("drop", node, { ...where, name: "node is down" });
      return;
    }
    this.#step(node, { kind: "deliver", message }, event, outcome, where);
  }

  #recordTraitor(node: NodeId): void {
    this.#down.add(node);
    const data: Fault = { kind: "byzantine", at: 0, node, behaviour: "arbitrary" };
    this.events.push({ id: this.events.length, kind: "fault", node, at: 0, name: "byzantine begin", data });
  }

  #recordPartition({ kind, links }: PartitionChange): void {
    const data = { kind: "partition", ...links };
    const name = kind === "cut" ? "partition begin" : "partition end";
    this.events.push({ id: this.events.length, kind: "fault", at: this.#at, name, data });
  }

  /** Records the origin of an injected message: an ordinary send for a traitor, a "forged" fault for the network. */
  #recordInjection(message: CarriedMessage): number {
    const { from, to, body } = message;
    const details = { peer: to, path: this.#pathOf(message), data: body };
    return this.#traitors.includes(from)
      ? this.#record("send", from, details)
      : this.#record("fault", from, { ...details, name: "forged" });
  }

  #step(node: NodeId, event: NodeEvent, atom: number, outcome: number, details: Partial<TraceEvent> | undefined): void {
    const before = this.#images[node]!;
    const kind = kindOf(event);
    const id = this.#record(kind, node, details ?? this.#detailsOf(event, before));
    const step = new NodeStep(this.#steps, this.#copyOf(before), following(this.#drawsOf(before, atom, outcome)));
    const { local } = this.#exploration;
    let after = before;
    let effects: readonly Effect[] = step.effects;
    try {
      const image = withoutIdleSettle(this.#steps, step.run(event));
      // If the search can't store an effect, then neither can the trace.
      effects = [];
      local.store({ state: local.stateOf(before), before, event, after: image, effects: step.effects });
      effects = step.effects;
      after = image;
    } catch (thrown) {
      const clause = exceptionClause(this.#nameOf(node), thrownText(thrown));
      const isInExercise = isThrownByExercise(thrown, this.#exploration.prepared.setup.processes);
      this.violation = { clause, isInExercise, events: [id] };
    }
    this.#images[node] = after;
    if (after.life === "up") this.states.push(stepStateOf(id, after));
    if (kind === "crash") this.#down.add(node);
    else this.#down.delete(node);
    this.#recordEffects(node, event, before, after, effects, id);
  }

  /** Adds the effects of a step to the trace and passes them to the property in the same order. */
  #recordEffects(
    node: NodeId,
    event: NodeEvent,
    before: NodeImage,
    after: NodeImage,
    effects: readonly Effect[],
    cause: number,
  ): void {
    const own = observedIn(event, before, after, [], this.#steps, () => true);
    for (const seen of own) this.#observe(seen, cause);
    for (const effect of effects) {
      const id = this.#recordEffect(node, effect, cause);
      const { incarnation } = after;
      if (effect.kind === "answer")
        this.#observe({ kind: "indication", node, incarnation, path: "", name: effect.name, args: effect.args }, id);
      else if (effect.kind === "request" || effect.kind === "indication") {
        const { kind, path, name, args } = effect;
        this.#observe({ kind, node, incarnation, path, name, args }, id);
      }
    }
    this.#end();
  }

  #observe(seen: ReturnType<typeof observedIn>[number], event: number): void {
    const { kind } = seen;
    if (this.#property === undefined || this.violation !== null || kind === "view") return;
    const { port = "" } = this.#property;
    const isLife = seen.kind === "boot" || seen.kind === "crash" || seen.kind === "recover";
    if (!(isLife || seen.path === port || seen.path.replace(/\[\d+\]/g, "[]") === port)) return;
    const at = this.#at;
    this.#property.on?.(this.#propertyState, { ...seen, kind, event, at, monotonic: at, wall: at }, this.#report());
  }

  /** A run may end after any step, so the property's `end` and `inspect` checks run after each one. */
  #end(): void {
    if (this.#property === undefined || this.violation !== null) return;
    const { nodes } = this.#exploration.steps;
    const correct = nodes.filter((node) => !this.#down.has(node));
    const prospect: Prospect = { correct, at: this.#at, healed: false };
    this.#property.end?.(this.#propertyState, prospect, this.#report());
    const event = this.events.length - 1;
    if (this.violation === null)
      this.#property.inspect?.(
        this.#propertyState,
        { ...this.#exploration.inspect(this.#images), event, at: this.#at },
        this.#report(),
      );
  }

  #report(): Report {
    return {
      premise: () => undefined,
      violated: (clause, ...events) => {
        const last = this.events.length - 1;
        this.violation ??= { clause: this.#named(clause), events: events.length > 0 ? events : [last] };
      },
    };
  }

  #recordEffect(node: NodeId, effect: Effect, cause: number): number {
    if (effect.kind === "send") {
      const { message } = effect;
      const id = this.#record("send", node, {
        peer: message.to,
        path: this.#pathOf(message),
        data: message.body,
        cause,
      });
      const atom = this.#exploration.local.messageOf(message);
      this.#sent.set(atom, [...(this.#sent.get(atom) ?? []), id]);
      return id;
    }
    if (effect.kind === "disk") return this.#record("disk", node, { name: effect.name, data: effect.data, cause });
    const { kind, name, args } = effect;
    const path = effect.kind === "answer" ? undefined : effect.path;
    return this.#record(kind, node, { path, name, data: args, cause });
  }

  #record(kind: TraceKind, node: NodeId, details: Partial<TraceEvent>): number {
    const id = this.events.length;
    const incarnation = Math.max(0, this.#images[node]!.incarnation + (kind === "recover" ? 1 : 0));
    this.events.push({ id, kind, node, incarnation, at: this.#at, ...details });
    return id;
  }

  #detailsOf(event: NodeEvent, before: NodeImage): Partial<TraceEvent> {
    switch (event.kind) {
      case "call": {
        const { script, next } = before.clients[event.client]!;
        const { request, args } = this.#steps.scripts[script]!.calls[next]!;
        return { name: request, data: args };
      }
      case "timer":
        return { path: event.path, name: event.name, data: event.args };
      case "crash":
        return { name: "", data: before.frames.length - event.kept };
      case "notice": {
        const { path, name, args } = before.notices[0]!;
        return { path, name, data: args };
      }
      case "leave":
        return { name: "leaves", data: before.frames.length };
      case "boot":
      case "join":
      case "recover":
        return { name: this.#nameOf(before.node) };
      default:
        return {};
    }
  }

  #sendOf(message: number, stays: boolean): number | undefined {
    const sends = this.#sent.get(message) ?? [];
    return stays || sends.length === 0 ? sends[0] : sends.shift();
  }

  /**
   * The random draws that produce an outcome, from the transition table. If the search took the step from a
   * representative of this local state, returns the draws of the equivalent outcome of the real state.
   */
  #drawsOf(before: NodeImage, event: number, outcome: number): readonly number[] {
    const { local } = this.#exploration;
    const own = local.stateOf(before);
    const searchState = this.#searchStates[before.node] ?? own;
    const taken = local.rowFirst.at(local.row(searchState, event)) + outcome;
    this.#searchStates[before.node] = local.to.at(taken);
    return local.draws[own === searchState ? taken : local.outcomeLike(taken, local.row(own, event))] ?? [];
  }

  #copyOf(image: NodeImage): NodeImage {
    const { local } = this.#exploration;
    return local.imageOf(local.stateOf(image));
  }

  #nameOf(node: NodeId): string {
    return this.#exploration.prepared.setup.processes[node]!.name;
  }

  /** Replaces process numbers in a clause with the names that the diagram shows. */
  #named(clause: string): string {
    return withNames(
      clause,
      this.#exploration.prepared.setup.processes.map(({ name }) => name),
    );
  }

  #pathOf({ channel, keys }: CarriedMessage): string {
    const name = this.#exploration.channels.nameOf(channel);
    if (keys === null) return name;
    let at = 0;
    const keyed = name.replace(/\[\]/g, () => `[${keys[at++] ?? ""}]`);
    return keys.slice(at).reduce((path, key) => `${path}[${key}]`, keyed);
  }
}

const kindOf = ({ kind }: NodeEvent): TraceKind => {
  if (kind === "settle") return "settled";
  if (kind === "sync") return "disk";
  if (kind === "join") return "boot";
  if (kind === "leave") return "crash";
  return kind === "notice" ? "durable" : kind;
};
