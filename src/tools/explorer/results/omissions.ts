import { untriedExhaustively } from "../../simulator/campaign/untried-faults.ts";
import type { Prepared } from "../../simulator/index.ts";
import type { Exploration } from "../exploration.ts";
import { type Omissions, vocabularyOmissions } from "../faults/vocabulary-coverage.ts";
import type { OptionalFault, ResolvedOptions } from "../resolve-options.ts";
import type { Cut } from "../search/search-status.ts";
import { waitingCopiesText } from "../steps/waiting-copies.ts";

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

/** The scenario without the liars that are waived, since a vocabulary is then not needed. */
const withoutLiars = (prepared: Prepared, recovers: boolean, waived: readonly OptionalFault[]): Prepared => {
  const { model, dials } = prepared;
  const isHonest = model.nodes === "byzantine" && waived.includes("traitors");
  return {
    ...prepared,
    model: isHonest ? { ...model, nodes: recovers ? "crash-recovery" : "crash-stop" } : model,
    dials: waived.includes("forged messages") ? { ...dials, forgery: 0 } : dials,
  };
};

/** Names a fault that the scenario allows, that the search did not inject, and that is not `waived`. Else null. */
const untriedIn = (prepared: Prepared, resolved: ResolvedOptions, waived: readonly OptionalFault[]): string | null => {
  const { traitors, liesMax, forgeriesMax, crashesMax, recovers } = resolved;
  const loses = !resolved.waived.includes("losses") || waived.includes("losses");
  // Without restarts, the only faulty processes of a Byzantine model are its traitors.
  const isCrashWaived =
    waived.includes("crashes") || (prepared.model.nodes === "byzantine" && !recovers && waived.includes("traitors"));
  const tried = [
    ...clockFaults,
    // Duplication always counts as tried. The `network` option decides whether messages are duplicated, and the result
    // already lists that option among its bounds.
    "duplicate",
    ...(loses ? ["loss", "severed", "queue full", "deaf for good"] : []),
    ...(crashesMax > 0 || isCrashWaived ? ["crash", ...(recovers ? ["recovery"] : [])] : []),
    ...(traitors > 0 && liesMax !== 0 ? ["byzantine"] : []),
    ...(forgeriesMax > 0 ? ["forgery"] : []),
  ];
  const untried = untriedExhaustively(withoutLiars(prepared, recovers, waived), new Set(tried));
  return untried ?? untriedRestartsIn(prepared, resolved);
};

/**
 * What a complete search left out. A fault that the user's own bounds turn off is only noted, because the user asked
 * about the runs without it. Any other fault that was not injected leaves the question open.
 */
export const completeOmissions = (exploration: Exploration): Omissions => {
  const { prepared, resolved, local } = exploration;
  const { waived } = resolved;
  const clause = untriedIn(prepared, resolved, waived);
  if (clause !== null) return { clause };
  const isInModel = (fault: OptionalFault): boolean =>
    untriedIn(
      prepared,
      resolved,
      waived.filter((other) => other !== fault),
    ) !== null;
  const leftOut = waived.filter(isInModel);
  const omissions = vocabularyOmissions(exploration);
  const notes = [
    ...(leftOut.length === 0 ? [] : [`${leftOut.join(" and ")}, which the given bounds leave out`]),
    ...(prepared.setup.notTried === undefined ? [] : [prepared.setup.notTried]),
    ...(local.hasBoundedCopies ? [waitingCopiesText] : []),
    ...(omissions.notTried === undefined ? [] : [omissions.notTried]),
  ];
  return notes.length === 0 ? omissions : { ...omissions, notTried: notes.join("; ") };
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

/** Why a search is incomplete. */
export const cutTextOf = ({ isInterrupted }: Exploration, cut: Cut): string =>
  cut === "time" && isInterrupted() ? "interrupted" : cutText[cut];

/** What a finished search left out. Safety verdicts and unreachable goals must both pass this check. */
export const omissionsOf = (exploration: Exploration, cut: Cut | null): Omissions => {
  const { workloads, local } = exploration;
  if (cut === "refusal") return { clause: local.refusal ?? cutText.refusal };
  const gaps = [
    ...(cut === null ? [] : [`the search is incomplete: ${cutTextOf(exploration, cut)}`]),
    ...(workloads.leftOut === undefined ? [] : [`not every workload was tried: ${workloads.leftOut}`]),
  ];
  return gaps.length > 0 ? { clause: gaps.join("; ") } : completeOmissions(exploration);
};
