import { gossipExamples } from "../../textbook/broadcast/gossip/examples.ts";
import { orderedBroadcastExamples } from "../../textbook/broadcast/ordered/examples.ts";
import { orderedBroadcastBugNames } from "../../textbook/broadcast/ordered/known-bugs.ts";
import { reliableBroadcastExamples } from "../../textbook/broadcast/reliable/examples.ts";
import { reliableBroadcastBugNames } from "../../textbook/broadcast/reliable/known-bugs.ts";
import { broadcastMutants, broadcastScenarios } from "../../textbook/broadcast/scenarios.ts";
import type { Topic } from "../topic.ts";

export const broadcastTopic: Topic = {
  scenarios: broadcastScenarios,
  mutants: broadcastMutants,
  bugNames: { ...orderedBroadcastBugNames, ...reliableBroadcastBugNames },
  examples: { ...reliableBroadcastExamples, ...orderedBroadcastExamples, ...gossipExamples },
};
