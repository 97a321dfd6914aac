import type { Edit } from "../../model/index.ts";
import type { Behaviour, PartitionForm } from "../faults/fault.ts";
import { windowMsDefault } from "../faults/fault-injector.ts";
import { behavioursAll, faultKinds, formsAll } from "../faults/fault-plan.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { Tally } from "./tally.ts";
import { untriedFaults } from "./untried-faults.ts";

/*
 * What a seed draws leaves some faults out for many runs. So a campaign looks after a few runs which of the declared
 * faults have not occurred, and makes the next runs draw them: by edits of their choices, which a replay string keeps.
 */

/** Larger than any number of alternatives: an edit means the last one then. */
const last = 1 << 20;

const edit = (name: string, which: number, count: number, value: number): Edit => ({ name, which, count, value });

/** The plan has the first fault of a kind. */
const planned = (kind: (typeof faultKinds)[number]): readonly Edit[] => {
  const number = faultKinds.indexOf(kind);
  return [edit("swarm", number, 0, 1), edit("fault", number, 0, 1)];
};

/** From the first moment to the end of the window. */
const allTheTime = (kind: string): readonly Edit[] => [edit(kind, 0, 0, 0), edit(kind, 0, 1, last)];

/** The first message of every link meets this fate. */
const ofEachLink = ({ setup }: Prepared, name: string): readonly Edit[] => {
  const { length } = setup.processes;
  return Array.from({ length: length * length }, (_, link) => edit(name, link, 0, 1));
};

/** The number of the draw after a fault's victim. A single candidate takes no draw. */
const afterVictim = ({ faults, processes }: Prepared["setup"]): number =>
  (faults?.candidates ?? processes).length > 1 ? 3 : 2;

const partition = (form: PartitionForm, { setup }: Prepared): readonly Edit[] => {
  const forms = setup.faults?.forms ?? formsAll;
  return [
    ...planned("partition"),
    ...allTheTime("partition"),
    edit("partition", 0, afterVictim(setup), Math.max(0, forms.indexOf(form))),
  ];
};

/** A process stops at the end of half a window in which its disk was stalled: those that write most first. */
const crashWithUnsyncedWrites = ({ setup }: Prepared, { writes }: Tally, attempt: number): readonly Edit[] => {
  const { faults, processes, windowMs = windowMsDefault } = setup;
  const victims = (faults?.candidates ?? processes.map((_, node) => node))
    .map((node, place) => ({ place, count: writes[node] ?? 0 }))
    .filter(({ count }) => count > 0)
    .sort((one, other) => other.count - one.count);
  const victim = victims[attempt % victims.length]?.place ?? 0;
  // A disk stalls for half a window at the most: in the first half, then in the second, then in between.
  const stallsAtMs = ([0, 0.45, 0.2][attempt % 3] ?? 0) * windowMs;
  return [
    ...planned("crash"),
    edit("crash", 0, 0, Math.floor(10 * (stallsAtMs + windowMs / 2))),
    edit("crash", 0, 2, victim),
    ...planned("slow-disk"),
    edit("slow-disk", 0, 0, Math.floor(10 * stallsAtMs)),
    edit("slow-disk", 0, 1, last),
    ...(afterVictim(setup) > 2 ? [edit("slow-disk", 0, 2, victim)] : []),
    edit("slow-disk", 0, afterVictim(setup), 1),
    ...processes.map((_, node) => edit("unsynced frames that survive", node, 0, 0)),
  ];
};

const editsFor = (fault: string, prepared: Prepared, tally: Tally, attempt: number): readonly Edit[] => {
  const [form, isPartition] = fault.split(" ");
  if (isPartition === "partition") return partition(form as PartitionForm, prepared);
  if (form === "traitor") {
    const behaviours = prepared.setup.faults?.behaviours ?? behavioursAll;
    const behaviour = behaviours.indexOf(isPartition as Behaviour);
    return [...planned("byzantine"), edit("byzantine", 0, afterVictim(prepared.setup), behaviour)];
  }
  switch (fault) {
    case "partition cut":
      return partition("full", prepared);
    case "loss":
    case "duplicate":
      return ofEachLink(prepared, fault);
    case "forgery":
      return ofEachLink(prepared, "forge");
    case "severed":
      return ofEachLink(prepared, "severed");
    case "crash":
    case "recovery":
      // Where a traitor takes the place of a process that stops, there is none in this run.
      return [
        edit("swarm", faultKinds.indexOf("byzantine"), 0, 0),
        ...planned("crash"),
        edit("crash", 0, 0, attempt * 100),
      ];
    case "unsynced write lost":
    case "step torn apart":
      return crashWithUnsyncedWrites(prepared, tally, attempt);
    case "failed write":
      return [...planned("full-disk"), ...allTheTime("full-disk")];
    default:
      return faultKinds.some((kind) => kind === fault) ? planned(fault as (typeof faultKinds)[number]) : [];
  }
};

/** Runs in which every declared fault is to have occurred. */
export const runsToCover = 10;
/** Runs that are left as their seeds draw them, before anything is added. */
const runsAsDrawn = 3;

/**
 * What run number `at` of a campaign (from 0) is made to draw, so that faults that have not occurred do: one partition and
 * one other fault in each run, since faults hide each other.
 */
export const coveringEdits = (at: number, tally: Tally, prepared: Prepared): readonly Edit[] => {
  if (at < runsAsDrawn || at >= runsToCover) return [];
  const attempt = at - runsAsDrawn;
  const missing = untriedFaults(prepared, tally, false);
  const isPartition = (fault: string): boolean => fault.includes("partition");
  return [missing.filter(isPartition), missing.filter((fault) => !isPartition(fault))].flatMap((faults) => {
    const fault = faults[attempt % faults.length];
    return fault === undefined ? [] : editsFor(fault, prepared, tally, attempt);
  });
};
