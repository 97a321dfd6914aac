// Loads one topic without the rest of the textbook, so that a command starts quickly.
import { nearest, quoteBack } from "../../model/text/nearest.ts";
import { type AnyScenario, UsageError } from "../../tools/simulator/index.ts";
import { type Topic, topicNameOf } from "./topic.ts";

/** The same topics as in index.ts. A bundler follows only literal paths. */
export const topicLoaders: ReadonlyMap<string, () => Promise<Topic>> = new Map([
  ["links", async () => (await import("./topics/links.ts")).linksTopic],
  ["fallacies", async () => (await import("./topics/fallacies.ts")).fallaciesTopic],
  ["models", async () => (await import("./topics/models.ts")).modelsTopic],
  ["rpc", async () => (await import("./topics/rpc.ts")).rpcTopic],
  ["generals", async () => (await import("./topics/generals.ts")).generalsTopic],
  ["clocks", async () => (await import("./topics/clocks.ts")).clocksTopic],
  ["snapshots", async () => (await import("./topics/snapshots.ts")).snapshotsTopic],
  ["detectors", async () => (await import("./topics/detectors.ts")).detectorsTopic],
  ["election", async () => (await import("./topics/election.ts")).electionTopic],
  ["mutex", async () => (await import("./topics/mutex.ts")).mutexTopic],
  ["membership", async () => (await import("./topics/membership.ts")).membershipTopic],
  ["broadcast", async () => (await import("./topics/broadcast.ts")).broadcastTopic],
  ["registers", async () => (await import("./topics/registers.ts")).registersTopic],
  ["replication", async () => (await import("./topics/replication.ts")).replicationTopic],
  ["consensus", async () => (await import("./topics/consensus.ts")).consensusTopic],
  ["service", async () => (await import("./topics/service.ts")).serviceTopic],
  ["byzantine", async () => (await import("./topics/byzantine.ts")).byzantineTopic],
  ["commit", async () => (await import("./topics/commit.ts")).commitTopic],
  ["transactions", async () => (await import("./topics/transactions.ts")).transactionsTopic],
  ["sharding", async () => (await import("./topics/sharding.ts")).shardingTopic],
  ["convergence", async () => (await import("./topics/convergence.ts")).convergenceTopic],
  ["raft", async () => (await import("./topics/raft.ts")).raftTopic],
]);

/** The topic that the id of a scenario names, or undefined. */
export const loadTopic = async (id: string): Promise<Topic | undefined> => topicLoaders.get(topicNameOf(id))?.();

/** The scenario of the lab with this id, or undefined. */
export const loadScenarioIfAny = async (id: string): Promise<AnyScenario | undefined> =>
  (await loadTopic(id))?.scenarios.find((scenario) => scenario.id === id);

/** The scenario of the lab with this id. If there is none, throws a usage error that suggests the most similar id. */
export const loadLabScenario = async (id: string): Promise<AnyScenario> => {
  const found = await loadScenarioIfAny(id);
  if (found !== undefined) return found;
  const ids = (await import("./index.ts")).scenarios.map((scenario) => scenario.id);
  const near = nearest(id, ids);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw new UsageError(`there is no scenario ${quoteBack(id)}.${hint} \`quorate lab\` lists all ${ids.length}.`);
};
