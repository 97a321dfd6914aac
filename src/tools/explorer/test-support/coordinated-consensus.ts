import { type Links, type Module, network, stack } from "../../../model/index.ts";
import { type AnyScenario, integer, scenario } from "../../simulator/index.ts";

type Message = { readonly kind: "proposal" | "decision"; readonly value: number };

/**
 * Process 0 decides the smallest of the first proposals that reach it, and announces it. If it crashes, no process
 * decides.
 */
const coordinated = (
  wanted: number,
): Module<{
  provides: {
    requests: { readonly propose: (value: number) => void };
    indications: { readonly decide: (value: number) => void };
  };
  uses: { links: Links<Message> };
  state: { proposals: number[]; decided: boolean };
}> => ({
  name: "coordinated consensus",
  source: "a protocol that does not tolerate a crash",
  init: () => ({ proposals: [], decided: false }),
  upon: {
    request: {
      propose(_s, io, value) {
        io.links.send(0, { kind: "proposal", value });
      },
    },
    links: {
      deliver(s, io, _from, { kind, value }) {
        if (kind === "decision" && !s.decided) {
          s.decided = true;
          io.up.decide(value);
        }
        if (kind === "decision" || s.proposals.length === wanted) return;
        s.proposals.push(value);
        if (s.proposals.length < wanted) return;
        for (const node of io.nodes) io.links.send(node, { kind: "decision", value: Math.min(...s.proposals) });
      },
    },
  },
});

/** Three processes, of which the first proposes 0 and the others 1. */
export const coordinatedConsensus: AnyScenario = scenario({
  id: "test/coordinated-consensus",
  title: "consensus by a coordinator",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: { wanted: integer("proposals that the coordinator waits for", 1, 1, 3) },
  setup: ({ wanted }) => {
    const one = stack(coordinated(wanted), { links: network() });
    return {
      processes: [0, 1, 2].map((node) => ({ name: `p${node}`, stack: one })),
      workload: () => [0, 1, 1].map((value, node) => ({ node, calls: [{ request: "propose", args: [value] }] })),
      properties: [],
      f: 1,
      adversary: { decides: "decide", violates: "C1" },
    };
  },
});
