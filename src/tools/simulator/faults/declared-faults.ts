import { programOf } from "../../../model/index.ts";
import { blackBoxesOf } from "../engine/black-box.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { FaultBudget } from "./fault.ts";
import { partitionName, traitorName } from "./fault-names.ts";
import { allPartitionForms, behavioursDefault, crashesRecover, faultLimits } from "./fault-plan.ts";

const networkFaults = ({ model, dials }: Prepared): readonly string[] => {
  if (model.network === "reliable") return [];
  return [
    ...(dials.loss > 0 ? ["loss"] : []),
    ...(dials.duplication > 0 ? ["duplicate"] : []),
    ...(dials.bandwidth > 0 && dials.queueMax > 0 ? ["queue full"] : []),
    ...(model.network === "arbitrary" && dials.forgery > 0 ? ["forgery"] : []),
    ...(model.network === "arbitrary" && dials.severance > 0 ? ["severed"] : []),
  ];
};

const partitionFaults = (n: number, { forms = allPartitionForms }: FaultBudget): readonly string[] => {
  // A bridge partition needs at least three processes.
  const drawn = n < 3 ? forms.map((form) => (form === "bridge" ? "full" : form)) : forms;
  return n < 2 ? [] : [...new Set(drawn.map(partitionName)), "partition cut"];
};

const scriptedFaults = ({ plan = [] }: Prepared["setup"]): readonly string[] =>
  plan.map((fault) => (fault.kind === "partition" ? partitionName(fault.form) : fault.kind));

/**
 * The faults that a scenario's model, settings and fault budget allow, named as in `CampaignResult.struck`. A campaign
 * reports those that none of its runs injected.
 */
export const declaredFaults = (prepared: Prepared): readonly string[] => {
  const { setup, model } = prepared;
  const boxes = blackBoxesOf(setup);
  if (boxes !== undefined) return boxes.faults;
  const { f, faults: budget = {}, processes } = setup;
  const nodes = processes.map((_, id) => id);
  const allowed = faultLimits({ nodes, model, f, budget, windowMs: 0 });
  const programs = processes.map(({ stack }) => programOf(stack));
  const writes = programs.some((program) => program.writes);
  const sends = programs.some(({ channels }) => channels.names.length > 0);
  const restarts = crashesRecover(model, budget) && allowed.crash > 0;
  const onlyIf = (declared: boolean, ...names: readonly string[]): readonly string[] => (declared ? names : []);
  const drawn = [
    // Network faults need at least two processes, because they do not affect a process's messages to itself.
    ...onlyIf(sends && nodes.length > 1, ...networkFaults(prepared)),
    ...onlyIf(allowed.byzantine > 0, ...(budget.behaviours ?? behavioursDefault).map(traitorName)),
    ...onlyIf(allowed.crash > 0, "crash"),
    ...onlyIf(restarts, "recovery"),
    ...onlyIf(restarts && writes, "unsynced write lost"),
    ...onlyIf(restarts && budget.writes === "separate", "step torn apart"),
    ...onlyIf(sends && budget.deafens === true && (f ?? 0) > 0, "deaf for good"),
    ...onlyIf(allowed["full-disk"] > 0, "failed write"),
    ...onlyIf(allowed["damaged-disk"] > 0, "damaged-disk"),
    ...onlyIf(allowed["disk-stays-full"] > 0, "disk-stays-full"),
    ...onlyIf(allowed["slow-disk"] > 0 && writes, "slow-disk"),
    ...onlyIf(allowed.partition > 0 && sends, ...partitionFaults(nodes.length, budget)),
    ...(["pause", "slow", "clock-step", "clock-drift", "leap-second", "set-back", "bad-reads"] as const).filter(
      (kind) => allowed[kind] > 0,
    ),
  ];
  return [...new Set([...drawn, ...scriptedFaults(setup)])];
};
