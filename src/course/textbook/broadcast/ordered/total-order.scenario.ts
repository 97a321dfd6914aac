import { many, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, choice, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { paxos } from "../../consensus/index.ts";
import { paxosLabels } from "../../consensus/labels.setup.ts";
import {
  bestEffort,
  everybodyBroadcasts,
  group,
  perfectLinks,
  processes,
  reliable,
  timing,
} from "../broadcasting.setup.ts";
import {
  fifoOrder,
  gapFreeTotalOrder,
  reliableBroadcastProperties,
  totalOrder,
  uniformBroadcastProperties,
  uniformTotalOrder,
} from "../properties.ts";
import { majorityAckUniformBroadcast } from "../reliable/majority-ack-uniform-broadcast.ts";
import { consensusTotalOrderBroadcast } from "./consensus-total-order-broadcast.ts";
import { fifoBroadcast } from "./fifo-broadcast.ts";
import { type LamportTotalOrderRules, lamportTotalOrderBroadcast } from "./lamport-total-order-broadcast.ts";
import { type SequencerRules, sequencerBroadcast } from "./sequencer-broadcast.ts";

const sequencer = 0;

export const sequencerScenario: AnyScenario = scenario({
  id: "broadcast/total-order-sequencer",
  title: "Total-order broadcast: one process numbers all messages",
  about:
    "All processes deliver messages in the order of the sequencer's numbers, without gaps. If the sequencer crashes, delivery stops.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: paxosLabels,
  parameters: {
    ...group(3, 2, 1),
    below: choice("the broadcast that carries the numbers", ["reliable", "uniform"]),
    sequencerMayCrash: toggle("the sequencer may crash too", false),
  },
  setup: ({ n, messages, f, below, sequencerMayCrash }, model, rules: Partial<SequencerRules>) => ({
    processes: processes(
      n,
      stack(sequencerBroadcast<string>({ sequencer, rules }), {
        links: perfectLinks(model),
        reliable:
          below === "uniform"
            ? stack(majorityAckUniformBroadcast(), { bestEffort: bestEffort(model) })
            : reliable(model),
      }),
    ),
    workload: everybodyBroadcasts(n, messages),
    // Apart from the order, the protocol promises only what the broadcast below it does.
    properties: properties(
      ...(below === "uniform" ? uniformBroadcastProperties("TOB") : reliableBroadcastProperties("TOB")),
      uniformTotalOrder("TOB5"),
    ),
    f,
    faults: sequencerMayCrash
      ? {}
      : { candidates: Array.from({ length: n }, (_, node) => node).filter((node) => node !== sequencer) },
    ...timing,
  }),
  counterexamples: [
    { change: "the sequencer crashes", parameters: { sequencerMayCrash: true }, violates: "TOB1", eventsMax: 12 },
    {
      name: "delivers-over-gaps",
      change: "a message is delivered while a smaller number is missing",
      rules: { isNext: () => true },
      violates: "TOB5",
      eventsMax: 12,
    },
  ],
});

export const lamportTotalOrderScenario: AnyScenario = scenario({
  id: "broadcast/total-order-lamport",
  title: "Total-order broadcast with Lamport clocks",
  about:
    "Messages are delivered by timestamp, once a later timestamp has arrived from every process. There is no leader, but one silent process blocks delivery everywhere.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: paxosLabels,
  parameters: group(3, 2, 0),
  setup: ({ n, messages, f }, model, rules: Partial<LamportTotalOrderRules>) => ({
    processes: processes(
      n,
      stack(lamportTotalOrderBroadcast<string>({ rules }), {
        fifo: stack(fifoBroadcast(), { reliable: bestEffort(model) }),
      }),
    ),
    workload: everybodyBroadcasts(n, messages),
    properties: properties(...reliableBroadcastProperties("TOB"), totalOrder("TOB5"), fifoOrder("FRB5")),
    f,
    ...timing,
  }),
  counterexamples: [
    { change: "one process falls silent", parameters: { f: 1 }, violates: "TOB1" },
    {
      name: "without-hearing-all",
      change: "a message is delivered before every process was heard from",
      rules: { nothingSmallerToCome: () => true },
      violates: "TOB5",
      eventsMax: 12,
    },
  ],
});

export const consensusTotalOrderScenario: AnyScenario = scenario({
  id: "broadcast/total-order-consensus",
  title: "Total-order broadcast from consensus: survive any minority",
  about:
    "Messages are spread by reliable broadcast. Then the processes agree, round by round, on the next batch to deliver. The two problems are equivalent: total-order broadcast also solves consensus.",
  model: { network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" },
  alsoModels: [{ network: "reliable", nodes: "crash-stop", timing: "unknown-bound" }],
  labels: paxosLabels,
  parameters: group(3, 2, 1),
  setup: ({ n, messages, f }, model) => ({
    processes: processes(
      n,
      stack(consensusTotalOrderBroadcast<string>(), {
        reliable: reliable(model),
        consensus: many(paxos()),
      }),
    ),
    workload: everybodyBroadcasts(n, messages),
    properties: properties(...reliableBroadcastProperties("TOB"), uniformTotalOrder("TOB5")),
    f,
    windowMs: 200,
    patienceMs: 8_000,
    adversaryIn: "consensus/flp",
    dials: { gstMs: 200, boundFactorMax: 5 },
  }),
  counterexamples: [{ change: "a majority crashes", parameters: { f: 2 }, violates: "TOB1" }],
});

export const fifoTotalOrderScenario: AnyScenario = scenario({
  id: "broadcast/fifo-total-order",
  title: "FIFO-total order broadcast: both guarantees together",
  about:
    "FIFO broadcast runs on top of total-order broadcast. What it holds back depends only on the common sequence, so all processes still deliver in the same order.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: paxosLabels,
  parameters: {
    ...group(3, 3, 1),
    fifo: toggle("number the messages of each process; without it total order alone is left", true),
  },
  setup: ({ n, messages, f, fifo }, model) => {
    const total = <M>() =>
      stack(sequencerBroadcast<M>({ sequencer }), { links: perfectLinks(model), reliable: reliable(model) });
    return {
      processes: processes(n, fifo ? stack(fifoBroadcast<string>(), { reliable: total() }) : total<string>()),
      workload: everybodyBroadcasts(n, messages, 10),
      properties: properties(
        ...reliableBroadcastProperties("TOB"),
        uniformTotalOrder("TOB5"),
        fifoOrder("FRB5"),
        gapFreeTotalOrder("gap-free"),
      ),
      f,
      faults: { candidates: Array.from({ length: n }, (_, node) => node).filter((node) => node !== sequencer) },
      ...timing,
    };
  },
  counterexamples: [
    {
      change: "total order alone does not keep the order of each sender",
      parameters: { fifo: false },
      violates: "FRB5",
      eventsMax: 12,
    },
  ],
});
