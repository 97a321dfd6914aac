import type { NodeId } from "../../../../model/index.ts";
import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { proposes, receives, restarts, type Steps, scenes, syncs, timesOut } from "../story-steps.setup.ts";

const commits = (primary: NodeId, command: string, backup: NodeId): Steps =>
  [proposes(primary, command), receives(backup, "Prepare", primary), receives(primary, "PrepareOk", backup)].flat();

const recovers = (node: NodeId): Steps =>
  [0, 1, 2]
    .filter((other) => other !== node)
    .flatMap((other) => [...receives(other, "Recovery", node), ...receives(node, "RecoveryResponse", other)]);

/** Normal operation, a view change and a recovery. */
export const primaryRecovers: TellingRun = {
  title: "The primary loses its memory, and the command survives",
  scenes: scenes(
    ["p0 is the primary of view 0. It commits a once p2 has it in memory.", commits(0, "a", 2)],
    [
      "p0 restarts with an empty log. If it voted now, it and p1 would be a majority that has never seen a.",
      restarts(0),
    ],
    [
      "p1 is the primary of view 1. It takes over the log of p2, and commits a.",
      timesOut(1, "log.viewChange"),
      receives(2, "StartViewChange", 1),
      syncs(2),
      receives(1, "DoViewChange", 2),
      syncs(1),
      receives(2, "StartView", 1),
      receives(1, "PrepareOk", 2),
    ],
    ["Both answer p0, and the primary sends its log. p0 is a backup now.", recovers(0)],
  ),
};

/** Why the view number is on disk. Michael, Ports, Sharma, Szekeres 2017, Recovering Shared Objects Without Stable Storage. */
export const forgottenViewChange: TellingRun = {
  name: "forgotten-view-change",
  title: "Without any disk, a view change is forgotten and a command is lost",
  parameters: { diskless: true },
  scenes: scenes(
    [
      "p1 asks for view 1, restarts, and recovers into view 0. Its message is still in flight.",
      timesOut(1, "log.viewChange"),
      restarts(1),
      recovers(1),
    ],
    [
      "p2 receives it, and sends its empty log to p1. It restarts too, and recovers into view 0: it has forgotten its promise.",
      receives(2, "StartViewChange", 1),
      restarts(2),
      recovers(2),
    ],
    ["p0 commits a with the help of p2.", commits(0, "a", 2)],
    [
      "The old message of p2 arrives. p1 starts view 1 with an empty log, and commits b in the place of a. At most one replica was down at any time.",
      receives(1, "DoViewChange", 2),
      receives(2, "StartView", 1),
      commits(1, "b", 2),
    ],
  ),
};
