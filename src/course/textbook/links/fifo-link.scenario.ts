import { type Bound, type Links, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  integer,
  numbered,
  type Script,
  type Setup,
  scenario,
} from "../../../tools/simulator/index.ts";
import { durableFifoLink } from "./durable-fifo-link.ts";
import { type FifoLinkRules, fifoLink } from "./fifo-link.ts";
import { overtakenMessage } from "./overtaken-message.story.ts";
import { fifoDelivery, noCreation, noDuplication, reliableDelivery } from "./properties.ts";
import { stubbornLink } from "./stubborn-link.ts";

/** The first process sends numbered messages to the others in turn, and continues after a recovery. */
const oneSends = (n: number, messages: number) => (): readonly Script[] => [
  {
    node: 0,
    resumes: true,
    calls: Array.from({ length: messages }, (_, at) => ({
      request: "send",
      args: [1 + (at % (n - 1)), `m${at + 1}`],
      afterMs: 20,
    })),
  },
];

const processesOf = (n: number, links: Bound<Links<string>>): Setup["processes"] =>
  Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: links }));

export const fifoLinkScenario: AnyScenario = scenario({
  id: "links/fifo",
  title: "FIFO links: sequence numbers restore the sending order",
  about:
    "The network reorders messages; the receiver holds back those that arrive too early. If processes recover (`--nodes crash-recovery`), the counters of sender and receiver no longer agree: messages wait forever or arrive in the wrong order.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of the first process", 6, 1, 100),
    f: integer("processes that may crash", 1, 0, 9),
  },
  setup: ({ n, messages, f }, { nodes }, rules: Partial<FifoLinkRules>) => ({
    processes: processesOf(n, stack(fifoLink({ rules }), { perfect: network() })),
    workload: oneSends(n, messages),
    properties: properties(reliableDelivery("PL1"), noDuplication("PL2"), noCreation("PL3"), fifoDelivery("FPL4")),
    f,
    // Without durable state, a link can't deliver messages sent to a node that is down. This scenario only tests the
    // counters.
    faults: nodes === "crash-recovery" ? { crashes: 1, candidates: [0] } : {},
    windowMs: 500,
    patienceMs: 5_000,
  }),
  tellingRun: overtakenMessage,
  counterexamples: [
    {
      change: "a sender that recovers starts at 0 again, and its messages wait forever",
      model: { nodes: "crash-recovery" },
      parameters: { n: 2, messages: 2 },
      violates: "PL1",
      eventsMax: 6,
    },
    {
      change: "a sender that recovers fills the gaps of its former life: later messages overtake",
      model: { nodes: "crash-recovery" },
      parameters: { n: 2, messages: 4 },
      violates: "FPL4",
      eventsMax: 12,
    },
  ],
});

export const durableFifoLinkScenario: AnyScenario = scenario({
  id: "links/durable-fifo",
  title: "FIFO links after a restart: keep the counters on disk",
  about:
    "Sender and receiver log their messages, so their counters survive a crash. After a restart the sender retransmits what it had logged.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of the first process", 6, 1, 100),
    crashes: integer("crashes", 2, 0, 9),
  },
  setup: ({ n, messages, crashes }, _model, rules: Partial<FifoLinkRules>) => ({
    processes: processesOf(
      n,
      stack(durableFifoLink({ rules }), {
        stubborn: stack(stubbornLink({ retransmitMs: 100 }), { fairLoss: network() }),
      }),
    ),
    workload: oneSends(n, messages),
    properties: properties(
      reliableDelivery("LPL1"),
      noDuplication("LPL2", true),
      noCreation("LPL3"),
      fifoDelivery("FPL4", true),
    ),
    faults: { crashes },
    windowMs: 500,
    patienceMs: 5_000,
  }),
});
