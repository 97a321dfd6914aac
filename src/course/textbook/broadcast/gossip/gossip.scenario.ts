import { network, stack } from "../../../../model/index.ts";
import { type AnyProperty, properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, integer, type Setup, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { noDuplication } from "../../links/properties.ts";
import { everybodyBroadcasts, group, processes, timing } from "../broadcasting.setup.ts";
import { gossipLabels } from "../labels.setup.ts";
import { broadcastNoCreation, probabilisticValidity } from "../properties.ts";
import { bestEffortBroadcast } from "../reliable/best-effort-broadcast.ts";
import { type EagerProbabilisticOptions, eagerProbabilisticBroadcast } from "./eager-probabilistic-broadcast.ts";
import { lazyProbabilisticBroadcast } from "./lazy-probabilistic-broadcast.ts";
import { rumourMongering } from "./rumour-mongering.ts";

const share = integer("share of the correct processes that must be reached, in %", 50, 0, 100);

const partitions = toggle("the network may be cut in two", false);

/**
 * The faults of the gossip scenarios. Gossip gives only probabilistic guarantees and never retransmits, so messages are
 * lost rarely and independently here. A partition would lose many at once.
 *
 * The groups are small, so with the default rates (10 % lost, 5 % duplicated) some runs fail to reach the required
 * share of processes. Of 3,000 runs each, that happened in 1 with eager gossip, 15 with lazy gossip and none with
 * rumours. With the rates below, it happened in none of 20,000 runs of each scenario.
 */
const odds = (cuts: boolean): Pick<Setup, "faults" | "dials" | "windowMs" | "patienceMs"> => ({
  faults: cuts ? {} : { partitions: 0 },
  dials: { loss: 0.01, duplication: 0, knobs: "as set" },
  ...timing,
});

const probabilisticProperties = (percent: number): readonly AnyProperty[] =>
  properties(probabilisticValidity("PB1", percent / 100), noDuplication("PB2"), broadcastNoCreation("PB3"));

export const eagerGossipScenario: AnyScenario = scenario({
  id: "broadcast/gossip-eager",
  title: "Gossip: tell a few processes, which tell a few more",
  about:
    "No process sends more than a few messages, and nearly every process is reached. With a fan-out of 1 the rumour dies out. `quorate measure gossip` plots the infection curve of 1,000 processes.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: gossipLabels,
  parameters: {
    ...group(10, 1, 1),
    fanOut: integer("others that a process tells", 5, 1, 9),
    rounds: integer("times that a message is passed on", 5, 1, 20),
    share,
    partitions,
  },
  setup: (
    { n, messages, f, fanOut, rounds, share: percent, partitions: cuts },
    _model,
    { bug }: Pick<EagerProbabilisticOptions, "bug">,
  ) => ({
    processes: processes(
      n,
      stack(eagerProbabilisticBroadcast<string>({ fanOut, rounds, bug }), { fairLoss: network() }),
    ),
    workload: everybodyBroadcasts(n, messages),
    properties: probabilisticProperties(percent),
    f,
    ...odds(cuts),
  }),
  counterexamples: [
    { change: "each process tells only one other: the rumour dies out", parameters: { fanOut: 1 }, violates: "PB1" },
    { change: "a partition loses all copies at once", parameters: { partitions: true }, violates: "PB1" },
  ],
});

export const lazyGossipScenario: AnyScenario = scenario({
  id: "broadcast/gossip-lazy",
  title: "Gossip with repair: ask others for a missing message",
  about:
    "An unreliable broadcast reaches most processes. A process that notices a gap asks a few others, one of which has kept the message. After a while it gives up, so a message that arrives later is lost.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "synchronous" },
  labels: gossipLabels,
  parameters: {
    ...group(8, 2, 1),
    fanOut: integer("others that are asked", 3, 1, 9),
    rounds: integer("times that a question is passed on", 2, 1, 20),
    oneStoresOf: integer("of so many processes one keeps a message", 2, 1, 10),
    share,
    partitions,
  },
  setup: ({ n, messages, f, fanOut, rounds, oneStoresOf, share: percent, partitions: cuts }) => ({
    processes: processes(
      n,
      stack(lazyProbabilisticBroadcast<string>({ fanOut, rounds, oneStoresOf, patienceMs: 200 }), {
        unreliable: stack(bestEffortBroadcast(), { links: network() }),
        fairLoss: network(),
      }),
    ),
    workload: everybodyBroadcasts(n, messages),
    properties: probabilisticProperties(percent),
    f,
    ...odds(cuts),
  }),
  counterexamples: [{ change: "the network loses nearly every message", parameters: { loss: 0.8 }, violates: "PB1" }],
});

export const rumourScenario: AnyScenario = scenario({
  id: "broadcast/rumour-mongering",
  title: "Rumour mongering: stop spreading what others already know",
  about:
    "A process that tells others what they already know loses interest. The sooner it does, the more processes never receive it.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: gossipLabels,
  parameters: {
    ...group(10, 1, 1),
    k: integer("interest is lost one time in k", 50, 1, 1_000),
    share,
    partitions,
  },
  setup: ({ n, messages, f, k, share: percent, partitions: cuts }) => ({
    processes: processes(n, stack(rumourMongering<string>({ k, pushMs: 20 }), { fairLoss: network() })),
    workload: everybodyBroadcasts(1, messages),
    properties: probabilisticProperties(percent),
    f,
    ...odds(cuts),
  }),
  counterexamples: [
    {
      change: "a process loses interest at once, and every process was expected to be reached",
      parameters: { k: 1, share: 100 },
      violates: "PB1",
    },
  ],
});
