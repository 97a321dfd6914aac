// The scenario shared by the nondeterministic examples: three processes send values to each other.
import { noCreation } from "../../../dist/entries/check.js";
import { network, stack } from "../../../dist/entries/model.js";
import { scenario } from "../../../dist/entries/simulate.js";

/** A scenario whose module asks `pick(io)` for the value that it sends. */
export const chatter = (id, pick) =>
  scenario({
    id,
    title: id,
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => {
      const module = {
        name: id,
        source: "a negative example",
        init: () => ({ seen: 0 }),
        upon: {
          request: { send: (s, io, to) => io.links.send(to, pick(io, s)) },
          links: { deliver: (s) => void s.seen++ },
        },
      };
      const links = stack(module, { links: network() });
      return {
        processes: [0, 1, 2].map((node) => ({ name: `p${node}`, stack: links })),
        workload: () =>
          [0, 1, 2].map((node) => ({
            node,
            calls: [0, 1, 2].map((to) => ({ request: "send", args: [to], afterMs: 1 })),
          })),
        properties: [noCreation("PL3")],
      };
    },
  });
