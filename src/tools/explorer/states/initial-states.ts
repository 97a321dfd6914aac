import { type NodeId, Odometer } from "../../../model/index.ts";
import type { Script } from "../../simulator/index.ts";
import type { Exploration } from "../exploration.ts";
import type { Violation } from "../properties/monitor.ts";
import { NodeStep } from "../steps/node-step.ts";
import type { NodeEvent, NodeImage } from "./node-image.ts";

/** An initial state, with the information needed to replay the boots that led to it. */
export interface InitialState {
  /** The processes before their boot. Traitors are included but never boot. */
  readonly unborn: readonly NodeImage[];
  readonly traitors: readonly NodeId[];
  /** By process: the index of the outcome of its boot. */
  readonly boots: readonly number[];
  /** Local states, by process. */
  readonly locals: readonly number[];
  readonly monitor: number;
  readonly messages: readonly number[];
  /** What the boots have violated or thrown. No step of a search reports these. */
  readonly violations: readonly Violation[];
}

const boot: NodeEvent = { kind: "boot" };

/** All subsets of `nodes` with `count` elements. */
const choicesOf = (nodes: readonly NodeId[], count: number): readonly (readonly NodeId[])[] => {
  if (count === 0) return [[]];
  return nodes.flatMap((first, at) => choicesOf(nodes.slice(at + 1), count - 1).map((rest) => [first, ...rest]));
};

/**
 * The processes before their boot, each with its clients. A traitor that never replays messages is modelled as stopped.
 */
const unbornOf = (
  nodes: readonly NodeId[],
  scripts: readonly Script[],
  firstScript: number,
  traitors: readonly NodeId[],
  traitorsLearn: boolean,
): readonly NodeImage[] =>
  nodes.map((node) => ({
    node,
    incarnation: 0,
    life: !traitors.includes(node) ? "unborn" : traitorsLearn ? "traitor" : "stopped",
    volatile: null,
    durable: new Map(),
    frames: [],
    held: [],
    timers: [],
    notices: [],
    clients: scripts.flatMap((script, at) =>
      script.node === node && !traitors.includes(node) ? [{ script: firstScript + at, next: 0, waits: false }] : [],
    ),
  }));

/**
 * Boots the processes in order, like every host. There is one initial state for each workload, each choice of traitors
 * and each outcome of the boots.
 */
export const initialStates = (exploration: Exploration): readonly InitialState[] => {
  const { workloads, steps, local, monitor, symmetry, resolved, prepared, injector } = exploration;
  const origins: InitialState[] = [];
  let firstScript = 0;
  symmetry?.identify(steps.nodes.map((node) => local.eventOf(node, boot)));
  symmetry?.fix(monitor.initial());
  const candidates = prepared.setup.faults?.candidates ?? steps.nodes;
  for (const scripts of workloads.all) {
    for (const traitors of choicesOf(candidates, resolved.traitors)) {
      const unborn = unbornOf(steps.nodes, scripts, firstScript, traitors, injector?.learn === true);
      symmetry?.identify(unborn.map((image) => local.stateOf(image)));
      const absent = steps.nodes.filter((node) => traitors.includes(node) || steps.memberships[node]!.joins);
      const start = { unborn, traitors, boots: [], locals: [], monitor: monitor.initial(absent), messages: [] };
      bootFrom(exploration, { ...start, violations: [] }, origins);
    }
    firstScript += scripts.length;
  }
  // A stack returns its items in reverse, so reverse the list to explore the states in the same order as a queue would.
  const all = deduplicate(origins);
  return resolved.order === "breadth-first" ? all : all.toReversed();
};

/** Removes duplicates, so that an index into the result is also the search's number of that state. */
const deduplicate = (origins: readonly InitialState[]): readonly InitialState[] => {
  const keyOf = ({ locals, monitor, messages, traitors }: InitialState): string =>
    [locals, [monitor], messages.toSorted((a, b) => a - b), traitors].map((atoms) => atoms.join()).join("/");
  const byKey = new Map<string, InitialState>();
  for (const origin of origins) {
    const known = byKey.get(keyOf(origin));
    if (known === undefined || known.violations.length < origin.violations.length) byKey.set(keyOf(origin), origin);
  }
  return [...byKey.values()];
};

/** A property may remember what it sees in the initial state. */
const inspected = ({ local, monitor, inspect }: Exploration, booted: InitialState): InitialState => {
  if (!monitor.inspects) return booted;
  const images = booted.locals.map((each) => local.imageOf(each));
  const { to, violations } = monitor.inspect(booted.monitor, booted.locals.join(), inspect(images));
  return { ...booted, monitor: to, violations: [...booted.violations, ...violations] };
};

/** Boots the remaining processes recursively, and appends every resulting state to `origins`. */
const bootFrom = (exploration: Exploration, before: InitialState, origins: InitialState[]): void => {
  const { local, symmetry } = exploration;
  const { unborn, locals } = before;
  const node = locals.length;
  if (node === unborn.length) {
    origins.push(inspected(exploration, before));
    return;
  }
  const state = local.stateOf(unborn[node]!);
  if (unborn[node]!.life !== "unborn" || exploration.steps.memberships[node]!.joins)
    return bootFrom(exploration, { ...before, boots: [...before.boots, 0], locals: [...locals, state] }, origins);
  const event = local.eventOf(node, boot);
  const row = local.row(state, event);
  symmetry?.learnRow(state, event, row);
  const first = local.rowFirst.at(row);
  // As in a simulated run, a stack that cannot be built is an error in the scenario, and not a violation.
  if (local.rowCount.at(row) > 0 && local.thrown.at(first) !== 0)
    new NodeStep(exploration.steps, unborn[node]!, new Odometer()).assemble();
  for (let outcome = 0; outcome < local.rowCount.at(row); outcome++)
    bootFrom(exploration, booted(exploration, before, first + outcome, outcome), origins);
};

const booted = (
  { local, monitor, symmetry }: Exploration,
  before: InitialState,
  at: number,
  outcome: number,
): InitialState => {
  const { unborn, traitors, boots, locals, monitor: monitorState, messages, violations } = before;
  const error = local.errors[local.thrown.at(at) - 1];
  const sendsAt = local.sendsAt.at(at);
  const sends = local.sends.data.subarray(sendsAt, sendsAt + local.sendsCount.at(at));
  const observed = local.observed.at(at);
  const fold = observed === 0 ? -1 : monitor.next(monitorState, observed);
  if (fold >= 0) symmetry?.learnMonitorRow(monitorState, observed, fold);
  return {
    unborn,
    traitors,
    boots: [...boots, outcome],
    locals: [...locals, local.to.at(at)],
    monitor: fold < 0 ? monitorState : monitor.to(fold),
    messages: [...messages, ...sends],
    violations: [
      ...violations,
      ...(error === undefined ? [] : [{ property: -1, clause: error }]),
      ...(fold < 0 ? [] : monitor.violations(fold)),
    ],
  };
};
