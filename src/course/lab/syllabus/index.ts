import { broadcast } from "./broadcast.ts";
import { byzantineFaults } from "./byzantine-faults.ts";
import type { Chapter } from "./concept.ts";
import { consensus } from "./consensus.ts";
import { failuresAndLeaders } from "./failures-and-leaders.ts";
import { modelsAndLinks } from "./models-and-links.ts";
import { replication } from "./replication.ts";
import { timeAndClocks } from "./time-and-clocks.ts";
import { transactions } from "./transactions.ts";

export type { Chapter, Concept } from "./concept.ts";

/** A course on distributed systems, in the order in which it is taught. */
export const course: readonly Chapter[] = [
  modelsAndLinks,
  timeAndClocks,
  failuresAndLeaders,
  broadcast,
  replication,
  consensus,
  byzantineFaults,
  transactions,
];
