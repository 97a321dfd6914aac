import { type Bound, stack } from "../../../model/index.ts";
import { linearizableRegister, properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, type Goal, integer, numbered, scenario } from "../../../tools/simulator/index.ts";
import { withFourProcesses } from "../four-processes.setup.ts";
import { type AtomicRegisterRules, atomicRegister } from "./atomic-register.ts";
import { registerLabels } from "./labels.setup.ts";
import { operationTermination, regularValidity } from "./properties.ts";
import type { Quorums } from "./quorums.ts";
import type { Register } from "./register.ts";
import { historyViews } from "./register.views.ts";
import { type RegisterCallsOptions, registerCalls } from "./register-calls.ts";
import { manyWriters, oneWriter } from "./register-workload.setup.ts";

/** The parts of the register that a known bug can change: its rules and its quorums. */
export interface AtomicRegisterChanges extends AtomicRegisterRules {
  readonly quorums: Quorums;
}

/** The register on the links of the given model. */
export const atomicRegisterStack = (
  rules: Partial<AtomicRegisterRules>,
  calls: RegisterCallsOptions = {},
): Bound<Register<string>> => stack(atomicRegister<string>({ rules }), registerCalls<string>(calls));

/** Intermediate goals that lead a staged search to a run in which a write is lost. */
const goalsOf = (n: number): readonly Goal[] => {
  type State = { readonly stored: { readonly value: string | null } };
  const statesIn = (look: Parameters<Goal["reached"]>[0]): readonly State[] =>
    Array.from({ length: n }, (_, node) => look.state(node, "") as State | undefined).filter(
      (state) => state !== undefined,
    );
  const isQuiet = (look: Parameters<Goal["reached"]>[0]): boolean =>
    Array.from({ length: n }, (_, node) => ["consult", "impose"].map((part) => look.state(node, part)))
      .flat()
      .every((call) => (call as { readonly open: object | null } | undefined)?.open === null);
  const valuesIn = (states: readonly State[]): readonly string[] =>
    states.flatMap(({ stored }) => (stored.value === null ? [] : [stored.value]));
  const isHeld = (values: readonly string[]): boolean =>
    values.some((value) => 2 * values.filter((other) => other === value).length > n);
  return [
    {
      id: "written",
      text: "a majority stores what was written, every process is up, and no operation is open",
      reached: (look) => isQuiet(look) && isHeld(valuesIn(statesIn(look))),
    },
    {
      id: "forgotten",
      text: "no majority stores any one value, every process is up, and no operation is open",
      reached: (look) => isQuiet(look) && !isHeld(valuesIn(statesIn(look))),
    },
    {
      id: "rewritten",
      text: "two values that were written are stored, every process is up, and no operation is open",
      reached: (look) => isQuiet(look) && new Set(valuesIn(statesIn(look))).size > 1,
    },
  ];
};

export const atomicRegisterScenario: AnyScenario = scenario({
  id: "registers/abd",
  title: "Atomic register (ABD): linearizable reads and writes by quorum",
  about:
    "Every operation first reads from a majority and then writes to a majority. Any two majorities share a process, so an operation sees everything that finished before it. This is linearizable without any timing assumption, while a minority may crash.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: registerLabels,
  views: historyViews,
  parameters: {
    n: integer("processes", 3, 1, 9),
    operations: integer("operations of each process", 3, 1, 50),
    f: integer("processes that may crash", 1, 0, 8),
  },
  setup: ({ n, operations, f }, _model, { quorums, ...rules }: Partial<AtomicRegisterChanges>) => {
    // Processes that never recover need no disk.
    const one = atomicRegisterStack({ keepsOnDisk: () => false, ...rules }, quorums === undefined ? {} : { quorums });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
      workload: manyWriters(n, operations),
      properties: properties(operationTermination("NNAR1"), linearizableRegister("LIN")),
      goals: goalsOf(n),
      f,
      windowMs: 120,
    };
  },
  stateSearches: [
    { parameters: { n: 2, operations: 2 }, crashes: 0, order: "few interruptions first" },
    { parameters: { n: 3, operations: 1 }, crashes: 0, order: "few interruptions first", statesMax: 1_000_000 },
    { parameters: { n: 3, operations: 1 }, crashes: 0 },
  ],
  counterexamples: [
    {
      name: "no-write-back",
      change: "readers do not write back",
      rules: { writesBack: () => false },
      violates: "LIN",
    },
    {
      change: "a process that recovers has forgotten what it stored",
      model: { nodes: "crash-recovery" },
      violates: "LIN",
      seed: 1865,
    },
    { change: "a majority crashes", parameters: { f: 2 }, violates: "NNAR1" },
  ],
});

/** The atomic register scenario with four processes. */
export const evenAtomicRegisterScenario: AnyScenario = withFourProcesses(atomicRegisterScenario);

export const loggedAtomicRegisterScenario: AnyScenario = scenario({
  id: "registers/abd-logged",
  title: "Atomic register (ABD) whose processes crash and recover",
  about:
    "A process writes the value to disk before it acknowledges it. Requests are retransmitted until a majority has replied, so messages may be lost and processes may be down for a while.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  labels: registerLabels,
  views: historyViews,
  parameters: {
    n: integer("processes", 3, 1, 9),
    operations: integer("operations of each process", 3, 1, 50),
    crashes: integer("crashes", 3, 0, 50),
    f: integer("processes that may stay down", 1, 0, 8),
  },
  setup: ({ n, operations, crashes, f }, _model, rules: Partial<AtomicRegisterRules>) => {
    const one = atomicRegisterStack(rules, { repeatMs: 40 });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: one })),
      workload: manyWriters(n, operations),
      properties: properties(operationTermination("NNAR1"), linearizableRegister("LIN")),
      goals: goalsOf(n),
      faults: { crashes },
      f,
      windowMs: 120,
    };
  },
  stateSearches: [
    {
      parameters: { n: 2, operations: 2 },
      crashes: 1,
      timeouts: 0,
      sync: "at once",
      carries: "multiset",
      order: "few interruptions first",
    },
  ],
  counterexamples: [
    {
      name: "volatile-replicas",
      change: "replicas keep their values in memory only",
      rules: { keepsOnDisk: () => false },
      violates: "LIN",
    },
  ],
});

export const oneWriterRegisterScenario: AnyScenario = scenario({
  id: "registers/abd-one-writer",
  title: "Atomic register, one writer: readers write back what they read",
  about:
    "Before a reader returns a value, it stores the value at a majority. So no later reader can miss it, and reads are linearizable. Without the write-back three operations are enough to read the new value and then the old one.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: registerLabels,
  views: historyViews,
  parameters: {
    n: integer("processes; the first writes, the others read", 3, 1, 9),
    writes: integer("writes", 3, 1, 50),
    reads: integer("reads of each reader", 3, 1, 50),
    f: integer("processes that may crash", 1, 0, 8),
  },
  setup: ({ n, writes, reads, f }, _model, rules: Partial<AtomicRegisterRules>) => {
    const one = atomicRegisterStack({ consults: () => false, keepsOnDisk: () => false, ...rules });
    return {
      processes: Array.from({ length: n }, (_, node) => ({
        ...(node === 0 ? { name: "writer" } : numbered(node)),
        stack: one,
      })),
      workload: oneWriter({ n, writes, reads }),
      properties: properties(
        operationTermination("ONAR1"),
        regularValidity("ONAR2"),
        // Linearizability is validity plus ordering (ONAR3). Validity is checked above, and a run ends at the first
        // violated property. So a violation of LIN is a violation of ordering.
        linearizableRegister("LIN"),
      ),
      f,
      windowMs: 300,
    };
  },
  stateSearches: [{ parameters: { n: 3, writes: 1, reads: 1 }, crashes: 0 }],
  counterexamples: [
    {
      name: "no-write-back",
      change: "readers do not write back: quorum reads alone are not linearizable",
      parameters: { writes: 1 },
      rules: { writesBack: () => false },
      violates: "LIN",
      eventsMax: 12,
    },
    { change: "a majority crashes", parameters: { f: 2 }, violates: "ONAR1" },
  ],
});
