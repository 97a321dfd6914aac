import { elections } from "./elections.ts";
import { lostWrites } from "./lost-writes.ts";
import { membership } from "./membership.ts";
import { reads } from "./reads.ts";
import { replication } from "./replication.ts";
import { requests } from "./requests.ts";
import { singleServer } from "./single-server.ts";
import type { Situation } from "./situation.ts";
import { snapshots } from "./snapshots.ts";
import { storage } from "./storage.ts";

export type { Situation } from "./situation.ts";

/** All scripted scenarios of Raft. */
export const raftSituations: readonly Situation[] = [
  ...elections,
  ...replication,
  ...storage,
  ...lostWrites,
  ...snapshots,
  ...membership,
  ...reads,
  ...requests,
  ...singleServer,
];
