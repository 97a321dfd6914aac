import { DiskFullError } from "../../host/errors.ts";
import type { HostEvent } from "../../host/index.ts";
import { repairText } from "./repair-text.ts";
import type { ReplicaEvent } from "./replica-event.ts";

export type DiskEvent =
  | Extract<ReplicaEvent, { kind: "restarts for repair" | "repairing" | "entries lost" }>
  | Extract<HostEvent, { kind: "torn tail cut" | "disk damaged" | "disk stuck" | "space low" | "space back" }>;

const sourceTexts = {
  copy: "Repairing it from a copy",
  memory: "Writing the log again from memory",
  peers: "The other replicas will repair it if they have the data and can elect a leader",
  none: "This replica can't repair it, and stops",
} as const;

const spaceLowText = (cause: Error): string =>
  cause instanceof DiskFullError && cause.lacksInodes === true
    ? "the disk has no free inodes. This replica runs on its reserve. If no majority has space, writes are rejected"
    : "the disk is nearly full. This replica runs on its reserve. If no majority has space, writes are rejected: delete keys and compact, or free the disk";

export const diskEventText = (event: DiskEvent): string => {
  switch (event.kind) {
    case "torn tail cut":
      return `discarded an unreadable last write of ${event.bytes} bytes in ${event.file}`;
    case "disk damaged":
      return `DAMAGE: ${event.finding}. ${sourceTexts[event.source]}`;
    case "restarts for repair":
      return `DAMAGE: ${event.finding}. Starting again to repair it`;
    case "repairing":
      return event.repair === null ? "the repair is complete" : `this replica ${repairText(event.repair)}`;
    case "entries lost":
      return `replica ${event.peer} has lost entries that it had acknowledged: sending them again`;
    case "disk stuck":
      return `disk stalled: a write has been pending for ${Math.round(event.forMs)} ms`;
    case "space low":
      return `${spaceLowText(event.cause)}. The cause: ${event.cause.message}`;
    case "space back":
      return "the disk has space again";
  }
};
