import { type Links, type Module, type NodeId, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, scenario, toggle } from "../../../tools/simulator/index.ts";
import { completes } from "../completion.properties.ts";
import { requireDelaysUpTo } from "../slow-network.setup.ts";

type Mistake = { readonly bug?: "caches-address-forever" };
type Message =
  { readonly kind: "register" | "lookUp" | "get" | "reply" } | { readonly kind: "address"; readonly server: NodeId };

const directory = 1;
const timeoutMs = 50;
const attemptsMax = 3;
const movesAtMs = 100;

/** Client, directory and server in one module. `server` is the directory's entry, or the client's cached copy. */
const discovery = ({
  bug,
}: Mistake): Module<{
  provides: { requests: { get: () => void }; indications: { got: () => void } };
  uses: { links: Links<Message> };
  state: { server: NodeId | null; attempts: number };
  timers: { timeout: [] };
}> => ({
  name: "service discovery",
  source: "name resolution with a cache, as in DNS",
  init: () => ({ server: null, attempts: 0 }),
  start(_s, io) {
    if (io.self > directory) io.links.send(directory, { kind: "register" });
  },
  upon: {
    request: {
      get(s, io) {
        s.attempts = 1;
        io.links.send(...nextRequest(s.server));
        io.timers.timeout.set(timeoutMs);
      },
    },
    timer: {
      timeout(s, io) {
        const cached = bug === "caches-address-forever" ? s.server : null;
        io.links.send(...nextRequest(cached));
        if (++s.attempts < attemptsMax) io.timers.timeout.set(timeoutMs);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "register") s.server = from;
        if (m.kind === "lookUp" && s.server !== null) io.links.send(from, { kind: "address", server: s.server });
        if (m.kind === "get") io.links.send(from, { kind: "reply" });
        if (m.kind === "address") {
          s.server = m.server;
          io.links.send(m.server, { kind: "get" });
        }
        if (m.kind === "reply") {
          io.timers.timeout.cancel();
          io.up.got();
        }
      },
    },
  },
});

const nextRequest = (server: NodeId | null): [NodeId, Message] =>
  server === null ? [directory, { kind: "lookUp" }] : [server, { kind: "get" }];

export const topologyScenario: AnyScenario = scenario({
  id: "fallacies/topology",
  title: "Fallacy 5: topology doesn't change",
  about:
    "A service moves to a new host between two requests. After a timeout, the client looks the address up again. If it keeps its cached address, every retry goes to a host that is gone.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: { moves: toggle("the old host is shut down when the new one starts", true) },
  setup: ({ moves }, _model, mistake: Mistake, settings) => {
    requireDelaysUpTo(movesAtMs / 5, settings, "the hosts must register before the client has used up its attempts");
    const bound = stack(discovery(mistake), { links: network() });
    return {
      processes: [
        { name: "client", stack: bound },
        { name: "DNS", stack: bound },
        { name: "old host", stack: bound, ...(moves ? { leavesAtMs: movesAtMs } : {}) },
        { name: "new host", stack: bound, startsAtMs: movesAtMs },
      ],
      workload: () => [
        { node: 0, calls: [20, movesAtMs].map((afterMs) => ({ request: "get", args: [], afterMs, until: ["got"] })) },
      ],
      properties: properties(completes("get", "got")),
      f: 0,
    };
  },
  counterexamples: [
    {
      name: "caches-address-forever",
      change: "the client looks the address up only once",
      rules: { bug: "caches-address-forever" },
      violates: "TERM",
    },
  ],
});
