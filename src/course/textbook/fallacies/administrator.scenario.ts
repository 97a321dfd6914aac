import { type Links, type Module, network, stack } from "../../../model/index.ts";
import { properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { completes } from "../completion.properties.ts";

type Mistake = { readonly bug?: "overwrites-configuration" };
type Message =
  | { readonly kind: "read" | "saved" }
  | { readonly kind: "current" | "write"; readonly ports: readonly number[]; readonly version: number };

const firewall = 0;

/** A write fails only if another one has succeeded, so each administrator retries at most once per colleague. */
const configuration = ({
  bug,
}: Mistake): Module<{
  provides: {
    requests: { open: (port: number) => void };
    indications: { opened: () => void; allows: (ports: readonly number[]) => void };
  };
  uses: { links: Links<Message> };
  state: { ports: readonly number[]; version: number; wanted: number };
}> => ({
  name: "shared configuration",
  source: "optimistic concurrency control, as with If-Match in HTTP",
  init: () => ({ ports: [], version: 0, wanted: 0 }),
  upon: {
    request: {
      open(s, io, port) {
        s.wanted = port;
        io.links.send(firewall, { kind: "read" });
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "saved") return io.up.opened();
        if (m.kind === "current") return io.links.send(from, { ...m, kind: "write", ports: [...m.ports, s.wanted] });
        if (m.kind === "write" && (m.version === s.version || bug === "overwrites-configuration")) {
          s.ports = m.ports;
          s.version++;
          io.up.allows(s.ports);
          io.links.send(from, { kind: "saved" });
        } else io.links.send(from, { kind: "current", ports: s.ports, version: s.version });
      },
    },
  },
});

const noLostUpdate = property<{ ports: readonly number[] }>({
  id: "KEPT",
  name: "No lost update",
  kind: "safety",
  text: "A port that was opened stays open.",
  init: () => ({ ports: [] }),
  on(s, { name, args, event }, report) {
    if (name !== "allows") return;
    report.premise();
    const ports = args[0] as readonly number[];
    const lost = s.ports.find((port) => !ports.includes(port));
    if (lost !== undefined) report.violated(`port ${lost} is closed again, which no administrator asked for`, event);
    s.ports = ports;
  },
});

export const administratorScenario: AnyScenario = scenario({
  id: "fallacies/administrator",
  title: "Fallacy 6: there is one administrator",
  about:
    "Two administrators each read a firewall's configuration, add a port, and write it back. The firewall rejects a write that is based on an old version. Without that check, one change silently undoes the other.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: { administrators: integer("administrators", 2, 1, 9) },
  setup: ({ administrators }, _model, mistake: Mistake) => {
    const nodes = Array.from({ length: administrators }, (_, at) => at + 1);
    const bound = stack(configuration(mistake), { links: network() });
    return {
      processes: ["firewall", ...nodes.map((node) => `admin ${node}`)].map((name) => ({ name, stack: bound })),
      workload: () => nodes.map((node) => ({ node, calls: [{ request: "open", args: [80 + node] }] })),
      properties: properties(noLostUpdate, completes("open", "opened")),
      f: 0,
    };
  },
  counterexamples: [
    {
      name: "overwrites-configuration",
      change: "the firewall accepts a configuration that is based on an old version",
      rules: { bug: "overwrites-configuration" },
      violates: "KEPT",
      eventsMax: 12,
    },
  ],
});
