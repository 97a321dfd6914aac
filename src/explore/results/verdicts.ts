import type { AnyProperty, PropertyKind, Verdict } from "../../check/index.ts";
import { thrownId } from "../../check/properties/thrown-id.ts";
import { untriedExhaustively } from "../../simulate/campaign/untried-faults.ts";
import type { Prepared } from "../../simulate/index.ts";
import { neverCheckedClause } from "../../simulate/scenario/never-checked.ts";
import { type Exploration, safetyOf } from "../exploration.ts";
import { unknownVerdict } from "../liveness/liveness-finding.ts";
import type { ResolvedOptions } from "../resolve-options.ts";
import type { Search } from "../search/search.ts";
import type { Cut } from "../search/search-status.ts";
import type { ExploredRun } from "./counterexample.ts";

/** Downgrades a verdict to "unknown". */
export const asUnknown = (verdict: Verdict, clause: string): Verdict => ({ ...verdict, verdict: "unknown", clause });

type Judged = Pick<AnyProperty, "id" | "text"> & { readonly kind: PropertyKind };

export const verdictsOf = (
  exploration: Exploration,
  search: Search,
  counterexamples: ReadonlyMap<string, ExploredRun>,
): Verdict[] => {
  const properties = exploration.prepared.setup.properties.filter(({ auxiliary }) => auxiliary !== true);
  const monitored = safetyOf(properties);
  const verdicts = properties.map((property) =>
    verdictOn(exploration, search, property, monitored.indexOf(property), counterexamples.get(property.id)),
  );
  const thrown = counterexamples.get(thrownId);
  if (thrown === undefined) return verdicts;
  const protocol: Judged = { id: thrownId, kind: "safety", text: "No handler throws." };
  return [...verdicts, violation(protocol, thrown, 1)];
};

const violation = ({ id, kind, text }: Judged, { clause, events }: ExploredRun, exercised: number): Verdict => ({
  property: id,
  kind,
  text,
  verdict: "violated",
  strength: { by: "counterexample", events },
  exercised,
  clause,
});

const verdictOn = (
  { monitor, prepared, resolved, workloads, local, symmetry }: Exploration,
  { cut, distinct, standsFor }: Search,
  property: AnyProperty,
  at: number,
  counterexample: ExploredRun | undefined,
): Verdict => {
  const { id, kind, text } = property;
  const exercised = at < 0 ? 0 : monitor.exercised(at);
  const states = symmetry === null ? distinct : standsFor;
  if (counterexample !== undefined) return violation({ id, kind, text }, counterexample, exercised);
  const unknown = (clause: string): Verdict => unknownVerdict(property, clause, states, exercised);
  if (at < 0) return unknown("liveness is not decided by this search");
  if (monitor.readsTime(at)) return unknown("the property reads the time, but exhaustive search has no clock");
  if (cut === "refusal")
    return unknown(local.refusal ?? "the protocol needs something that exhaustive search does not support");
  const untriedWorkloads = workloads.leftOut === undefined ? "" : `not every workload was tried: ${workloads.leftOut}`;
  if (cut !== null)
    return unknown([`the search is incomplete: ${cutText[cut]}`, untriedWorkloads].filter(Boolean).join("; "));
  if (untriedWorkloads !== "") return unknown(untriedWorkloads);
  const untried = untriedIn(prepared, resolved);
  if (untried !== null) return unknown(untried);
  const strength = { by: "exhaustive", states } as const;
  if (exercised === 0) return { ...unknown(neverCheckedClause(prepared, id)), strength };
  return { property: id, kind, text, verdict: "holds", strength, exercised };
};

/**
 * Clock faults always count as tried. They cannot affect a search, which rejects protocols that read a clock and lets
 * timers fire at any time.
 */
const clockFaults = ["clock-step", "clock-drift", "leap-second"];

/** Names a fault that the scenario allows but the search did not inject, or null. */
export const untriedIn = (prepared: Prepared, resolved: ResolvedOptions): string | null => {
  const { traitors, liesMax, forgeriesMax, crashesMax, lossesMax, partitionsMax, network, recovers } = resolved;
  const loses = network !== "ordered" || lossesMax + partitionsMax > 0;
  const tried = [
    ...clockFaults,
    // Duplication always counts as tried. The `network` option decides whether messages are duplicated, and the result
    // already lists that option among its bounds.
    "duplicate",
    ...(loses ? ["loss", "severed", "queue full", "deaf for good"] : []),
    ...(crashesMax > 0 ? ["crash", ...(recovers ? ["recovery"] : [])] : []),
    ...(traitors > 0 && liesMax !== 0 ? ["byzantine"] : []),
    ...(forgeriesMax > 0 ? ["forgery"] : []),
  ];
  return untriedExhaustively(prepared, new Set(tried));
};

const cutText: { readonly [cut in Cut]: string } = {
  depth: "depth limit",
  states: "state limit",
  memory: "memory limit",
  time: "time limit",
  violation: "it stopped at a violation",
  refusal: "the protocol needs something that exhaustive search does not support",
  asymmetry: "the processes are not interchangeable",
  goal: "it stopped at its goal",
};
