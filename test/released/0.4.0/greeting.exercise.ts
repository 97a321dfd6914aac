import { defineExercise, property } from "quorate";

const starter = `import { type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "greeting";

interface Greeting extends Port {
  readonly requests: { readonly greet: () => void };
  readonly indications: { readonly greeted: (by: number) => void };
}

const greeter: Module<{
  provides: Greeting;
  uses: { links: Links<"hello"> };
  state: object;
  timers: { retry: [] };
}> = {
  name: "greeter",
  source: "my solution",
  init: () => ({}),
  upon: {
    request: { greet: (_s, io) => io.timers.retry.set(1) },
    links: { deliver: (_s, io, from) => io.up.greeted(from) },
    timer: {
      retry(_s, io) {
        io.note("to do: send");
      },
    },
  },
};

export const protocol = stack(greeter, { links: network() });
`;

const delivery = property<{ due: Set<string>; nodes: readonly number[] }>({
  id: "Delivery",
  kind: "liveness",
  text: "Every process indicates the greeting of every process.",
  init: ({ nodes }) => ({ due: new Set(), nodes }),
  on({ due, nodes }, { kind, node, args }, report) {
    if (kind === "indication") due.delete(`process ${node} is never greeted by process ${args[0]}`);
    if (kind !== "request") return;
    report.premise();
    for (const to of nodes) due.add(`process ${to} is never greeted by process ${node}`);
  },
  pending: ({ due }) => [...due][0] ?? null,
});

export const greeting = defineExercise({
  name: "greeting",
  title: "Greet everyone",
  task: "After the request `greet()`, every process must indicate `greeted(by)`.",
  starter,
  roles: ["protocol"],
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  setup: ({ protocol }, test) => {
    const ids = Array.from({ length: test.processes }, (_, id) => id);
    return {
      processes: ids.map((id) => ({ name: `p${id}`, stack: protocol })),
      workload: () => ids.map((node) => ({ node, calls: [{ request: "greet", args: [] }] })),
      properties: [delivery],
      f: 0,
      windowMs: 200,
    };
  },
  tests: [
    { name: "basic", text: "Nothing fails.", stage: "no-faults", points: 4, processes: 3, runs: 20 },
    { name: "loss", text: "Messages are lost.", stage: "faults", faults: ["loss"], points: 4, processes: 3, runs: 20 },
    {
      name: "four",
      text: "All faults, among four.",
      stage: "faults",
      points: 2,
      processes: 4,
      needs: ["loss"],
      runs: 20,
    },
    {
      name: "orders",
      text: "Every order of events, among two.",
      stage: "exhaustive",
      points: 3,
      processes: 2,
      bounds: { crashesMax: 0, timeoutsMax: 2, statesMax: 2_000 },
    },
    {
      name: "frugal",
      text: "One process greets, with few messages.",
      stage: "budget",
      points: 2,
      processes: 3,
      messagesMax: 30,
      setup: (usual) => ({ ...usual, workload: () => [{ node: 0, calls: [{ request: "greet", args: [] }] }] }),
    },
  ],
});
