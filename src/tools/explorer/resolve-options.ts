import type { NodeId } from "../../model/index.ts";
import { crashesRecover, traitorsMaxOf } from "../simulator/faults/fault-plan.ts";
import { type PartitionForm, type Prepared, UsageError } from "../simulator/index.ts";
import type { ExploreOptions } from "./explore-options.ts";
import type { NetworkKind } from "./steps/network-draft.ts";

/** A kind of fault that the options can turn off. */
export type OptionalFault = "crashes" | "losses" | "traitors" | "forged messages";

/** `ExploreOptions` with all defaults filled in. */
export interface ResolvedOptions {
  readonly order: "breadth-first" | "depth-first" | "few interruptions first";
  readonly network: NetworkKind;
  readonly crashesMax: number;
  readonly lossesMax: number;
  readonly duplicatesMax: number;
  readonly timeoutsMax: number | null;
  readonly partitionsMax: number;
  readonly forms: readonly PartitionForm[];
  readonly traitors: number;
  readonly liesMax: number | null;
  readonly forgeriesMax: number;
  readonly sync: "at once" | "later";
  readonly settles: "at once" | "later";
  readonly ordersTimers: boolean;
  readonly recovers: boolean;
  readonly prunesNoOps: boolean;
  readonly depthMax: number;
  readonly statesMax: number;
  readonly bytesMax: number;
  /** The faults that the caller's own options turn off. */
  readonly waived: readonly OptionalFault[];
}

const bytesMaxDefault = 1 << 30;

const wholeNumber = (name: string, value: number | undefined): void => {
  if (value !== undefined && !(Number.isSafeInteger(value) && value >= 0))
    throw new UsageError(`${name} is a whole number from 0, not ${value}`);
};

const timersOf = ({ model, scenario }: Prepared, { timers }: ExploreOptions): boolean => {
  if (timers !== undefined) return timers === "by delay";
  if (model.timing === "synchronous")
    throw new UsageError(
      `scenario ${scenario.id} assumes bounded delays, but exhaustive search has no clock; run it with seeds, or ` +
        `drop the assumption (timers: "free", or another timing model)`,
    );
  return model.timing !== "asynchronous";
};

const wholeNumbers = [
  "crashesMax",
  "lossesMax",
  "duplicatesMax",
  "timeoutsMax",
  "partitionsMax",
  "traitors",
  "liesMax",
  "forgeriesMax",
  "depthMax",
  "statesMax",
] as const;

const traitorsOf = ({ setup, model, scenario }: Prepared, { traitors }: ExploreOptions): number => {
  const count = traitors ?? traitorsMaxOf(model, setup.f, setup.faults);
  const candidates = setup.faults?.candidates?.length ?? setup.processes.length;
  if (count > candidates)
    throw new UsageError(`scenario ${scenario.id} has ${candidates} processes that may be traitors, not ${count}`);
  return count;
};

/**
 * The number of crashes per run if the scenario sets none. It is not 0, so that a model that allows crashes is always
 * checked with at least one.
 */
const crashesDefault = 1;

const crashesOf = ({ setup: { faults, f }, model }: Prepared, { crashesMax }: ExploreOptions): number => {
  if (crashesMax !== undefined) return crashesMax;
  if (model.nodes !== "byzantine") return faults?.crashes ?? f ?? crashesDefault;
  return crashesRecover(model, faults) ? (faults?.crashes ?? crashesDefault) : 0;
};

const waivedBy = (options: ExploreOptions, loses: boolean): readonly OptionalFault[] => [
  ...(options.crashesMax === 0 ? ["crashes" as const] : []),
  ...(loses ? [] : ["losses" as const]),
  ...(options.traitors === 0 || options.liesMax === 0 ? ["traitors" as const] : []),
  ...(options.forgeriesMax === 0 ? ["forged messages" as const] : []),
];

/**
 * Fills in the defaults from the scenario's model. Throws UsageError if the options or the scenario are not supported.
 */
export const resolveOptions = (prepared: Prepared, options: ExploreOptions): ResolvedOptions => {
  const { model, setup, scenario } = prepared;
  for (const name of wholeNumbers) wholeNumber(name, options[name]);
  if ((setup.plan ?? []).length > 0)
    throw new UsageError(`scenario ${scenario.id} has faults at fixed times, but exhaustive search has no clock`);
  const network = options.network ?? (model.network === "reliable" ? "multiset" : "set");
  const crashesMax = crashesOf(prepared, options);
  const recovers = crashesRecover(model, setup.faults);
  const lossesMax = options.lossesMax ?? (network === "ordered" && model.network !== "reliable" ? 1 : 0);
  const partitionsMax = options.partitionsMax ?? 0;
  return {
    order: options.order ?? "breadth-first",
    network,
    crashesMax,
    lossesMax,
    duplicatesMax: network === "set" ? 0 : (options.duplicatesMax ?? 0),
    timeoutsMax: options.timeoutsMax ?? null,
    partitionsMax,
    forms: options.forms ?? setup.faults?.forms ?? ["full"],
    traitors: traitorsOf(prepared, options),
    liesMax: options.liesMax ?? null,
    forgeriesMax: options.forgeriesMax ?? (model.network === "arbitrary" ? 1 : 0),
    sync: options.sync ?? (recovers && crashesMax > 0 ? "later" : "at once"),
    settles: options.settles ?? setup.bounds?.settles ?? "later",
    ordersTimers: timersOf(prepared, options),
    recovers,
    prunesNoOps: options.prunesNoOps ?? true,
    depthMax: options.depthMax ?? Number.POSITIVE_INFINITY,
    statesMax: options.statesMax ?? Number.POSITIVE_INFINITY,
    bytesMax: options.bytesMax ?? bytesMaxDefault,
    waived: waivedBy(options, network !== "ordered" || lossesMax + partitionsMax > 0),
  };
};

/** The groups of processes to test for symmetry. Empty if symmetry reduction is off or no processes qualify. */
export const groupsOf = ({ setup }: Prepared, { symmetry = false }: ExploreOptions): readonly (readonly NodeId[])[] => {
  if (symmetry === false) return [];
  if (typeof symmetry === "object") return symmetry;
  if (setup.processes.some(({ knows }) => knows !== undefined)) return [];
  const byStack = new Map<object, NodeId[]>();
  for (const [node, { stack, startsAtMs = 0, leavesAtMs }] of setup.processes.entries())
    if (startsAtMs === 0 && leavesAtMs === undefined) byStack.getOrInsert(stack, []).push(node);
  return [...byStack.values()].filter(({ length }) => length > 1);
};
