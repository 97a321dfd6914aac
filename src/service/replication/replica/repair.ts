import type { Repair } from "../../consensus/raft/index.ts";
import type { Replica, ReplicaIO } from "./replica-options.ts";
import type { ReplicaStatus } from "./replica-port.ts";

export const onRepairing = (s: Replica, io: ReplicaIO, repair: Repair | null): void => {
  if (repair === null) delete s.repair;
  else s.repair = repair;
  io.up.repairing?.(repair);
};

/**
 * Whether a repair has left the state missing, or much older than a state that this replica has already served. A
 * leader with damaged files is the exception: it leads only if no replica has undamaged files, and then serves what it
 * can.
 */
export const lacksState = ({ repair, role }: Pick<ReplicaStatus, "repair" | "role">): boolean =>
  repair === "log" || (repair === "files" && role !== "leader");
