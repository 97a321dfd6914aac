import { type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, numbered, scenario } from "../../../tools/simulator/index.ts";
import { bestEffortBroadcast } from "../broadcast/index.ts";
import { excludeOnTimeout } from "../detectors/index.ts";
import { withFourProcesses } from "../four-processes.setup.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { registerLabels } from "./labels.setup.ts";
import { majorityVotingRegister } from "./majority-voting-register.ts";
import { noInversion, operationTermination, regularValidity } from "./properties.ts";
import { countedQuorums, gridQuorums, majorityQuorums, type Quorums, treeQuorums } from "./quorums.ts";
import { readOneWriteAllRegister } from "./read-one-write-all-register.ts";
import type { Register } from "./register.ts";
import { quorumViews } from "./register.views.ts";
import { registerCalls } from "./register-calls.ts";
import { oneWriter } from "./register-workload.setup.ts";

const votingStack = (quorums: Quorums): Bound<Register<string>> =>
  stack(majorityVotingRegister<string>(), registerCalls<string>({ quorums }));

export const regularRegisterScenario: AnyScenario = scenario({
  id: "registers/majority-voting",
  title: "Regular register by majority: two reads can go back in time",
  about:
    "A reader takes the latest value of a majority, so it never returns a value older than the last finished write. But during a write one reader may return the new value and a later reader the old one: the register is regular, not atomic.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: registerLabels,
  views: quorumViews,
  parameters: {
    n: integer("processes; the first writes, the others read", 3, 2, 9),
    writes: integer("writes", 3, 1, 50),
    reads: integer("reads of each reader", 3, 1, 50),
    f: integer("processes that may crash", 1, 0, 8),
    claim: choice("what the register is claimed to be", ["regular", "atomic"]),
  },
  setup: ({ n, writes, reads, f, claim }) => {
    const one = votingStack(majorityQuorums);
    return {
      processes: Array.from({ length: n }, (_, node) => ({
        ...(node === 0 ? { name: "writer" } : numbered(node)),
        stack: one,
      })),
      workload: oneWriter({ n, writes, reads }),
      properties: [
        ...properties(operationTermination("ONRR1"), regularValidity("ONRR2")),
        ...(claim === "atomic" ? [noInversion("ONAR3")] : []),
      ],
      f,
      windowMs: 300,
    };
  },
  counterexamples: [
    {
      change: "the register is expected to be atomic: a later read returns an older value",
      parameters: { claim: "atomic", writes: 1 },
      violates: "ONAR3",
      eventsMax: 12,
    },
    { change: "a majority crashes", parameters: { f: 2 }, violates: "ONRR1" },
    {
      change: "a process that recovers has forgotten what it acknowledged",
      model: { nodes: "crash-recovery" },
      violates: "ONRR2",
    },
  ],
});

/** The regular register scenario with four processes. */
export const evenRegularRegisterScenario: AnyScenario = withFourProcesses(regularRegisterScenario);

/** The decision that quorums of counted processes depend on. */
export interface QuorumRules {
  /** Number of acknowledgements that complete a write, out of `members` requests. */
  readonly waitsFor: (members: number) => number;
}

export const quorumsScenario: AnyScenario = scenario({
  id: "registers/quorums",
  title: "Quorums: when a read misses the latest write",
  about:
    "Choose the quorums: R of n processes to read and W of n to write, a grid or a tree. Reads are correct exactly if every read quorum intersects every write quorum. With R + W = n the two can miss each other.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: registerLabels,
  views: quorumViews,
  parameters: {
    n: integer("processes; the first writes, the others read", 4, 2, 9),
    quorums: choice("which sets suffice", ["counted", "grid", "tree"]),
    R: integer("processes that suffice to read", 2, 1, 9),
    W: integer("processes that suffice to write", 3, 1, 9),
    columns: integer("columns of the grid", 2, 1, 9),
    writes: integer("writes", 3, 1, 50),
    reads: integer("reads of each reader", 3, 1, 50),
    pauseMsMax: integer("longest pause before an operation; 0 for exhaustive runs", 30, 0, 1_000),
  },
  setup: (
    { n, quorums, R, W, columns, writes, reads, pauseMsMax },
    _model,
    { waitsFor = (members) => members }: Partial<QuorumRules>,
  ) => {
    const one = votingStack(
      quorums === "grid" ? gridQuorums(columns) : quorums === "tree" ? treeQuorums : countedQuorums(R, waitsFor(W)),
    );
    return {
      processes: Array.from({ length: n }, (_, node) => ({
        ...(node === 0 ? { name: "writer" } : numbered(node)),
        stack: one,
      })),
      workload: oneWriter({ n, writes, reads, pauseMsMax }),
      properties: properties(operationTermination("ONRR1"), regularValidity("ONRR2")),
      // Each quorum system tolerates a different number of crashes, so this scenario has none.
      f: 0,
      windowMs: 300,
    };
  },
  counterexamples: [
    {
      change: "R + W = n: a read quorum misses the write quorum",
      parameters: { n: 2, R: 1, W: 1, writes: 1 },
      violates: "ONRR2",
      eventsMax: 6,
    },
    {
      change: "R + W = n in a larger system",
      parameters: { n: 4, R: 2, W: 2, writes: 1 },
      violates: "ONRR2",
      eventsMax: 12,
    },
  ],
});

export const readOneWriteAllScenario: AnyScenario = scenario({
  id: "registers/read-one-write-all",
  title: "Read one, write all: fast reads that need a failure detector",
  about:
    "A writer waits for every process that has not crashed, and a reader asks one. All processes but one may crash. But after one false suspicion a reader can return an old value.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: registerLabels,
  parameters: {
    n: integer("processes; the first writes, the others read", 3, 2, 9),
    writes: integer("writes", 3, 1, 50),
    reads: integer("reads of each reader", 3, 1, 50),
    f: integer("processes that may crash", 2, 0, 8),
  },
  setup: ({ n, writes, reads, f }, _model, _rules, settings) => {
    const one: Bound<Register<string>> = stack(readOneWriteAllRegister<string>(), {
      broadcast: stack(bestEffortBroadcast(), { links: network() }),
      links: network(),
      detector: stack(excludeOnTimeout({ timeoutMs: 25 * slowdownOf(settings) }), { links: network() }),
    });
    return {
      processes: Array.from({ length: n }, (_, node) => ({
        ...(node === 0 ? { name: "writer" } : numbered(node)),
        stack: one,
      })),
      workload: oneWriter({ n, writes, reads }),
      properties: properties(operationTermination("ONRR1"), regularValidity("ONRR2")),
      f,
      windowMs: 200,
    };
  },
  counterexamples: [
    {
      change: "delays are not bounded: a live process is suspected and returns an overwritten value",
      model: { timing: "asynchronous" },
      violates: "ONRR2",
    },
  ],
});
