// The names under which a search counts the faults that have several forms.
import type { Behaviour, PartitionForm } from "./fault.ts";
import { allBehaviours, allPartitionForms } from "./fault-plan.ts";

export const partitionName = (form: PartitionForm): string => `${form} partition`;

export const traitorName = (behaviour: Behaviour): string => `traitor ${behaviour}`;

/** Undefined if the fault is no partition. */
export const partitionFormOf = (fault: string): PartitionForm | undefined =>
  allPartitionForms.find((form) => partitionName(form) === fault);

/** Undefined if the fault is no traitor's behaviour. */
export const behaviourOf = (fault: string): Behaviour | undefined =>
  allBehaviours.find((behaviour) => traitorName(behaviour) === fault);

/** Whether the fault is a partition, or a message that one has cut. */
export const isOfPartition = (fault: string): boolean =>
  fault === "partition cut" || partitionFormOf(fault) !== undefined;
