import { untriedExhaustively } from "../../simulator/campaign/untried-faults.ts";
import type { Prepared } from "../../simulator/index.ts";
import type { Exploration } from "../exploration.ts";
import { type Omissions, vocabularyOmissions } from "../faults/vocabulary-coverage.ts";
import { type ResolvedOptions, resolveOptions } from "../resolve-options.ts";
import type { Cut } from "../search/search-status.ts";

/**
 * Clock faults always count as tried. They cannot affect a search, which rejects protocols that read a clock and lets
 * timers fire at any time.
 */
const clockFaults = ["clock-step", "clock-drift", "leap-second"];

/** Only candidates crash, and a traitor never does, so restarts need a candidate that is not a traitor. */
const untriedRestartsIn = ({ model, setup }: Prepared, { traitors, crashesMax }: ResolvedOptions): string | null => {
  if (model.nodes !== "byzantine" || setup.faults?.restarts !== true || crashesMax === 0) return null;
  if (new Set(setup.faults.candidates ?? setup.processes.keys()).size > traitors) return null;
  return "restarts were not tried, because every process that may fail is a traitor. Add a process to faults.candidates, or remove faults.restarts";
};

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
  return untriedExhaustively(prepared, new Set(tried)) ?? untriedRestartsIn(prepared, resolved);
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

/**
 * What a finished search left out. Safety verdicts and unreachable goals must both pass this check. A goal is a question
 * about the user's own bounds, so it `acceptsBounds`: a fault that only they leave out is merely noted.
 */
export const omissionsOf = (exploration: Exploration, cut: Cut | null, acceptsBounds = false): Omissions => {
  const { prepared, resolved, workloads, local } = exploration;
  if (cut === "refusal") return { clause: local.refusal ?? cutText.refusal };
  const gaps = [
    ...(cut === null ? [] : [`the search is incomplete: ${cutText[cut]}`]),
    ...(workloads.leftOut === undefined ? [] : [`not every workload was tried: ${workloads.leftOut}`]),
  ];
  if (gaps.length > 0) return { clause: gaps.join("; ") };
  const untried = untriedIn(prepared, resolved);
  if (untried === null) return vocabularyOmissions(exploration);
  const clause = acceptsBounds ? untriedIn(prepared, resolveOptions(prepared, {})) : untried;
  if (clause !== null) return { clause };
  const omissions = vocabularyOmissions(exploration);
  return { ...omissions, notTried: [`runs beyond the bounds: ${untried}`, omissions.notTried ?? []].flat().join("; ") };
};
