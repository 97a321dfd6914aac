import { encode, type Links, type Module, network, stack } from "../../../model/index.ts";
import { type AnyProperty, properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { completes } from "../completion.properties.ts";
import { fallacyLabels } from "./labels.setup.ts";

type Mistake = { readonly bug?: "downloads-every-time" };
type Message =
  | { readonly kind: "get"; readonly cached: number | null }
  | { readonly kind: "file"; readonly version: number; readonly content: string }
  | { readonly kind: "unchanged" };

const server = 1;
const file = { kind: "file", version: 1, content: "x".repeat(1_000) } as const;

const conditionalGet = ({
  bug,
}: Mistake): Module<{
  provides: { requests: { poll: () => void }; indications: { downloaded: (bytes: number) => void } };
  uses: { links: Links<Message> };
  state: { version: number | null };
}> => ({
  name: "conditional get",
  source: "If-None-Match in HTTP",
  init: () => ({ version: null }),
  upon: {
    request: {
      poll(s, io) {
        const cached = bug === "downloads-every-time" ? null : s.version;
        io.links.send(server, { kind: "get", cached });
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "get") return io.links.send(from, m.cached === file.version ? { kind: "unchanged" } : file);
        if (m.kind === "file") s.version = m.version;
        io.up.downloaded(encode(m).length);
      },
    },
  },
});

const withinBudget = (budgetBytes: number): AnyProperty =>
  property<{ bytes: number }>({
    id: "COST",
    name: "Traffic budget",
    kind: "safety",
    text: `The client downloads at most ${budgetBytes} bytes.`,
    init: () => ({ bytes: 0 }),
    on(s, { name, args, event }, report) {
      if (name !== "downloaded") return;
      report.premise();
      s.bytes += args[0] as number;
      if (s.bytes > budgetBytes) report.violated(`${s.bytes} bytes exceed the budget of ${budgetBytes}`, event);
    },
  });

export const transportCostScenario: AnyScenario = scenario({
  id: "fallacies/transport-cost",
  title: "Fallacy 7: transport cost is zero",
  about:
    "A client polls a file of 1,000 bytes over a metered link. It names the version that it has, so an unchanged file costs a few bytes. If it downloads the file every time, every answer is still correct, but the bill grows with each poll.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: fallacyLabels,
  parameters: { budgetBytes: integer("bytes that the client can pay for", 2_500, 0, 1_000_000) },
  setup: ({ budgetBytes }, _model, mistake: Mistake) => {
    const bound = stack(conditionalGet(mistake), { links: network() });
    const poll = { request: "poll", args: [], afterMs: 100, until: ["downloaded"] };
    return {
      processes: ["client", "server"].map((name) => ({ name, stack: bound })),
      workload: () => [{ node: 0, calls: [poll, poll, poll] }],
      properties: properties(withinBudget(budgetBytes), completes("poll", "downloaded")),
      f: 0,
    };
  },
  counterexamples: [
    {
      name: "downloads-every-time",
      change: "the client downloads the whole file at every poll",
      rules: { bug: "downloads-every-time" },
      violates: "COST",
      eventsMax: 12,
    },
  ],
});
