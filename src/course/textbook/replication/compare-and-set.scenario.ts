import { type Bound, stack } from "../../../model/index.ts";
import { linearizableCasRegister, properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Call,
  choice,
  type Draw,
  integer,
  numbered,
  type Script,
  scenario,
} from "../../../tools/simulator/index.ts";
import { atomicRegisterStack } from "../registers/atomic-register.scenario.ts";
import type { CompareAndSetRegister } from "../registers/index.ts";
import { operationTermination } from "../registers/properties.ts";
import { readCall, writeCall } from "../registers/register-workload.setup.ts";
import {
  compareAndSetByRegister,
  compareAndSetByTotalOrder,
  type RegisterCommand,
  registerMachine,
} from "./compare-and-set.ts";
import { replicationLabels } from "./labels.setup.ts";
import { faultsOf, type Order, orderStack } from "./order-stacks.setup.ts";
import { replicatedStateMachine } from "./replicated-state-machine.ts";

const casCall = (expected: string | null, value: string, afterMs: number): Call => ({
  request: "cas",
  args: [expected, value],
  afterMs,
  until: ["casReturn"],
});

const drawnCall = (draw: Draw, node: number, at: number): Call => {
  const afterMs = draw.pause("pause", 30);
  const kind = draw.below("operation", 4);
  if (kind === 0) return readCall(afterMs);
  if (kind === 1) return writeCall(draw.pick("value", ["a", "b"]), afterMs);
  return casCall(
    draw.pick("expected", [null, "a", "b"]),
    `${draw.pick("value", ["a", "b"])}`,
    at === 0 ? node : afterMs,
  );
};

const clients =
  (n: number, operations: number, race: boolean) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      resumes: true,
      calls: race
        ? [casCall(null, `p${node}`, draw.pause("pause", 5))]
        : Array.from({ length: operations }, (_one, at) => drawnCall(draw, node, at)),
    }));

const byTotalOrder = (order: Order): Bound<CompareAndSetRegister<string>> =>
  stack(compareAndSetByTotalOrder<string>(), {
    service: stack(replicatedStateMachine(registerMachine<string>()), {
      broadcast: orderStack<RegisterCommand<string>>(order),
    }),
  });

const byRegister = (): Bound<CompareAndSetRegister<string>> =>
  stack(compareAndSetByRegister<string>(), {
    register: atomicRegisterStack({ keepsOnDisk: () => false }),
  });

export const compareAndSetScenario: AnyScenario = scenario({
  id: "replication/compare-and-set",
  title: "Compare-and-set: why it needs total order",
  about:
    "If all replicas apply commands in one order, the first compare-and-set wins and the others fail. On an atomic register two processes can both read before either writes, and both win.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: replicationLabels,
  parameters: {
    n: integer("processes", 3, 2, 9),
    operations: integer("operations of each process", 3, 1, 50),
    f: integer("processes that may crash, the sequencer not among them", 1, 0, 8),
    on: choice("what it is built on", ["total order", "register"]),
    workload: choice("what clients do", ["mixed", "race"]),
  },
  setup: ({ n, operations, f, on, workload }) => {
    const one = on === "register" ? byRegister() : byTotalOrder("sequencer");
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
      workload: clients(n, operations, workload === "race"),
      properties: properties(operationTermination("RSM2"), linearizableCasRegister("LIN")),
      ...faultsOf("sequencer", n, f, false),
      windowMs: 300,
    };
  },
  counterexamples: [
    {
      change: "it is built on an atomic register: two processes win",
      parameters: { on: "register", workload: "race" },
      violates: "LIN",
    },
    {
      change: "it is built on an atomic register, with other operations at the same time",
      parameters: { on: "register" },
      violates: "LIN",
    },
  ],
});

export const consensusCompareAndSetScenario: AnyScenario = scenario({
  id: "replication/compare-and-set-consensus",
  title: "Compare-and-set by consensus: any minority may crash",
  about:
    "The total order comes from consensus instead of one sequencer, so no single process is needed. In exchange it needs a majority and a network that eventually delivers in time.",
  model: { network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" },
  alsoModels: [{ network: "reliable", nodes: "crash-stop", timing: "unknown-bound" }],
  labels: replicationLabels,
  parameters: {
    n: integer("processes", 3, 2, 9),
    operations: integer("operations of each process", 2, 1, 50),
    f: integer("processes that may crash", 1, 0, 8),
  },
  setup: ({ n, operations, f }) => {
    const one = byTotalOrder("consensus");
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
      workload: clients(n, operations, false),
      properties: properties(operationTermination("RSM2"), linearizableCasRegister("LIN")),
      ...faultsOf("consensus", n, f, false),
      adversaryIn: "consensus/flp",
      windowMs: 200,
      dials: { gstMs: 200, boundFactorMax: 5 },
    };
  },
  counterexamples: [{ change: "a majority crashes", parameters: { f: 2 }, violates: "RSM2" }],
});
