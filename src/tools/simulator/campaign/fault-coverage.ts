import type { Edit } from "../../../model/index.ts";
import type { PartitionForm } from "../faults/fault.ts";
import { behaviourOf, isOfPartition, partitionFormOf } from "../faults/fault-names.ts";
import { allPartitionForms, behavioursDefault, faultKinds, windowMsDefault } from "../faults/fault-plan.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { CampaignTotals } from "./campaign-totals.ts";
import { untriedFaults } from "./untried-faults.ts";

/*
 * Random seeds can miss a kind of fault for many runs. After its first few runs, a campaign therefore checks which
 * declared faults have not occurred, and forces them in the next runs by editing their choices. The edits become part
 * of the replay string. They address draws by number, so they must match the order of the draws in `fault-plan.ts`.
 */

/** An edit value beyond the number of alternatives selects the last alternative. */
const lastAlternative = 1 << 20;

const edit = (name: string, which: number, count: number, value: number): Edit => ({ name, which, count, value });

/** Edits that put a fault of this kind into the plan. */
const planned = (kind: (typeof faultKinds)[number]): readonly Edit[] => {
  const number = faultKinds.indexOf(kind);
  return [edit("swarm", number, 0, 1), edit("fault", number, 0, 1)];
};

/** Edits that start the fault at time 0 and make it last as long as possible. */
const longestFromStart = (kind: string): readonly Edit[] => [edit(kind, 0, 0, 0), edit(kind, 0, 1, lastAlternative)];

/** Edits that apply a fault to the first message of every link. */
const onEveryLink = ({ setup }: Prepared, name: string): readonly Edit[] => {
  const { length } = setup.processes;
  return Array.from({ length: length * length }, (_, link) => edit(name, link, 0, 1));
};

/**
 * Edits that make each process lose its first message to one other process. The receiver changes with each attempt.
 *
 * Losing the first message on every link could stop a gossip protocol at its source, even in a scenario that makes loss
 * rare. So only the last attempt does that, as a fallback for protocols that use few of their links.
 */
const lossOnFewLinks = (prepared: Prepared, attempt: number): readonly Edit[] => {
  const { length } = prepared.setup.processes;
  if (length < 2 || uneditedRuns + attempt === runsToCover - 1) return onEveryLink(prepared, "loss");
  const distance = 1 + (attempt % (length - 1));
  return Array.from({ length }, (_, from) => edit("loss", from * length + ((from + distance) % length), 0, 1));
};

/**
 * The index of the draw that follows the choice of a fault's victim. If there is only one candidate, choosing the
 * victim takes no draw.
 */
const afterVictim = ({ faults, processes }: Prepared["setup"]): number =>
  (faults?.candidates ?? processes).length > 1 ? 3 : 2;

const partition = (form: PartitionForm, { setup }: Prepared): readonly Edit[] => {
  const forms = setup.faults?.forms ?? allPartitionForms;
  return [
    ...planned("partition"),
    ...longestFromStart("partition"),
    edit("partition", 0, afterVictim(setup), Math.max(0, forms.indexOf(form))),
  ];
};

/** Stalls a process's disk for half a window, then crashes the process. Processes with more writes are tried first. */
const crashWithUnsyncedWrites = ({ setup }: Prepared, { writes }: CampaignTotals, attempt: number): readonly Edit[] => {
  const { faults, processes, windowMs = windowMsDefault } = setup;
  const victims = (faults?.candidates ?? processes.map((_, node) => node))
    .map((node, place) => ({ place, count: writes[node] ?? 0 }))
    .filter(({ count }) => count > 0)
    .sort((one, other) => other.count - one.count);
  const victim = victims[attempt % victims.length]?.place ?? 0;
  // A stall lasts at most half a window, so successive attempts try the first half, the second half and the middle.
  const stallsAtMs = ([0, 0.45, 0.2][attempt % 3] ?? 0) * windowMs;
  return [
    ...planned("crash"),
    edit("crash", 0, 0, Math.floor(10 * (stallsAtMs + windowMs / 2))),
    edit("crash", 0, 2, victim),
    ...planned("slow-disk"),
    edit("slow-disk", 0, 0, Math.floor(10 * stallsAtMs)),
    edit("slow-disk", 0, 1, lastAlternative),
    ...(afterVictim(setup) > 2 ? [edit("slow-disk", 0, 2, victim)] : []),
    edit("slow-disk", 0, afterVictim(setup), 1),
    ...processes.map((_, node) => edit("unsynced frames that survive", node, 0, 0)),
  ];
};

const editsFor = (fault: string, prepared: Prepared, totals: CampaignTotals, attempt: number): readonly Edit[] => {
  const form = partitionFormOf(fault);
  if (form !== undefined) return partition(form, prepared);
  const behaviour = behaviourOf(fault);
  if (behaviour !== undefined) {
    const behaviours = prepared.setup.faults?.behaviours ?? behavioursDefault;
    return [...planned("byzantine"), edit("byzantine", 0, afterVictim(prepared.setup), behaviours.indexOf(behaviour))];
  }
  switch (fault) {
    case "partition cut":
      return partition("full", prepared);
    case "loss":
      return lossOnFewLinks(prepared, attempt);
    case "duplicate":
      return onEveryLink(prepared, fault);
    case "forgery":
      return onEveryLink(prepared, "forge");
    case "severed":
      return onEveryLink(prepared, "severed");
    case "crash":
    case "recovery":
      // Disable Byzantine faults in this run, since they would use up the budget for crashes.
      return [
        edit("swarm", faultKinds.indexOf("byzantine"), 0, 0),
        ...planned("crash"),
        edit("crash", 0, 0, attempt * 100),
      ];
    case "unsynced write lost":
    case "step torn apart":
      return crashWithUnsyncedWrites(prepared, totals, attempt);
    case "failed write":
      return [...planned("full-disk"), ...longestFromStart("full-disk")];
    default:
      return faultKinds.some((kind) => kind === fault) ? planned(fault as (typeof faultKinds)[number]) : [];
  }
};

/** Every declared fault should have occurred within this many runs. */
export const runsToCover = 10;
/** Number of initial runs that get no edits. */
export const uneditedRuns = 3;

/**
 * The edits that force missing faults in run number `at`, counted from 0. Each run gets at most one partition and one
 * other fault, because faults can mask each other.
 */
export const coveringEdits = (at: number, totals: CampaignTotals, prepared: Prepared): readonly Edit[] => {
  // Black boxes draw their own faults.
  if (at < uneditedRuns || at >= runsToCover || totals.caveats !== undefined) return [];
  const attempt = at - uneditedRuns;
  const missing = untriedFaults(prepared, totals);
  return [missing.filter(isOfPartition), missing.filter((fault) => !isOfPartition(fault))].flatMap((faults) => {
    const fault = faults[attempt % faults.length];
    return fault === undefined ? [] : editsFor(fault, prepared, totals, attempt);
  });
};
