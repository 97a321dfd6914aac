import { type Links, type Module, network, stack } from "../../../model/index.ts";
import { type AnyProperty, linearizable, specifications } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario, toggle } from "../../../tools/simulator/index.ts";
import { operationTermination } from "../registers/properties.ts";
import { idsFrom } from "../roles.setup.ts";
import { capAnswers, capWaits } from "./cap.story.ts";
import { type CapOptions, capRegister } from "./cap-register.ts";

const consistency: AnyProperty = linearizable("LIN", specifications.register(0), {
  input: (name, [value]) =>
    name === "read" ? { kind: "read" as const } : { kind: "write" as const, value: value as number },
  output: (_name, [value]) => ({ output: value as number | undefined }),
});

const availability: AnyProperty = {
  ...operationTermination("CAP1"),
  name: "Availability",
  text: "Every request to a live replica is answered, even if a partition never heals.",
};

/**
 * One end of a link that fails forever. The simulator's partitions would not do, because they heal, at least in an
 * exhaustive search.
 */
const failingLink = <M>(): Module<{
  provides: Links<M>;
  uses: { links: Links<M> };
  state: { isCut: boolean };
  timers: { partition: [] };
}> => ({
  name: "link that fails for good",
  source: "Gilbert, Lynch 2002",
  init: () => ({ isCut: false }),
  start: (_s, io) => io.timers.partition.set(30),
  upon: {
    request: { send: (s, io, to, m) => (s.isCut ? io.note("lost in the partition", m) : io.links.send(to, m)) },
    links: { deliver: (s, io, from, m) => (s.isCut ? io.note("lost in the partition", m) : io.up.deliver(from, m)) },
    timer: {
      partition(s, io) {
        s.isCut = true;
        io.note("is cut off from now on");
      },
    },
  },
});

export const capScenario: AnyScenario = scenario({
  id: "replication/cap",
  title: "CAP: during a partition, answer or wait",
  about:
    "A partition separates two replicas forever. One accepts a write, and a client reads at the other. With choice=wait the register is linearizable, with choice=answer it is available. With both=true both properties are checked, and one of them fails. Without the partition, waiting gives both.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    choice: choice("what a replica does with a read if the other does not reply", ["wait", "answer"]),
    both: toggle("ask for linearizability and availability together", false),
    partition: toggle("the link fails after 30 ms and never heals", true),
    operations: integer("writes, and reads", 3, 1, 50),
  },
  setup: (values, _model, { bug }: Pick<CapOptions, "bug">) => {
    const chosen = values.choice as CapOptions["choice"];
    const register = capRegister({ writer: 0, choice: chosen, timeoutMs: 50, bug });
    const numbers = idsFrom(1, values.operations);
    return {
      processes: [
        { name: "west", stack: stack(register, { links: network("link") }) },
        {
          name: "east",
          stack: stack(register, {
            links: values.partition ? stack(failingLink(), { links: network("link") }) : network("link"),
          }),
        },
      ],
      workload: (draw) =>
        ["write", "read"].map((request, node) => ({
          node,
          calls: numbers.map((value) => ({
            request,
            args: request === "write" ? [value] : [],
            afterMs: 20 * draw.pause("pause", 2),
            until: [`${request}Return`],
          })),
        })),
      properties: values.both ? [consistency, availability] : [chosen === "wait" ? consistency : availability],
      f: 0,
      faults: { partitions: 0, pauses: 0, slowNodes: 0 },
      windowMs: 100,
    };
  },
  tellingRun: capAnswers,
  moreTellingRuns: [capWaits],
  counterexamples: [
    {
      change: "the replica answers during the partition: the read is stale",
      parameters: { choice: "answer", both: true },
      violates: "LIN",
      eventsMax: 6,
    },
    {
      change: "the replica waits during the partition: the read never returns",
      parameters: { choice: "wait", both: true },
      violates: "CAP1",
      eventsMax: 6,
    },
  ],
});
