import { expect, it } from "vitest";
import { type Links, type Module, network, type Port, stack } from "../../../model/index.ts";
import { invariant } from "../../checkers/properties/invariant.ts";
import { explore } from "../../explorer/explore.ts";
import { prepare, runCampaign, scenario } from "../index.ts";

interface State {
  stored: boolean;
  acknowledged: boolean;
}

interface Writes extends Port {
  readonly requests: { readonly write: () => void };
  readonly indications: Record<never, never>;
}

/** Process 0 writes to each of the `replicas` in turn, and the last one acknowledges. */
const member = (replicas: number): Module<{ provides: Writes; uses: { links: Links<string> }; state: State }> => ({
  name: "member",
  source: "a test",
  init: () => ({ stored: false, acknowledged: false }),
  upon: {
    request: { write: (_s, io) => io.links.send(1, "write") },
    links: {
      deliver(s, io) {
        if (io.self === 0) s.acknowledged = true;
        else {
          s.stored = true;
          io.links.send(io.self < replicas ? io.self + 1 : 0, "write");
        }
      },
    },
  },
});

const durable = invariant<State>(
  "DURABLE",
  "A live replica has the acknowledged value.",
  (all) => !all.some((s) => s.acknowledged) || all.some((s) => s.stored),
);

it.each([
  [1, "violated"],
  [2, "holds"],
])("both searches check an invariant after a crash that no step follows: %i replicas", (replicas, verdict) => {
  const chain = scenario({
    id: "test/chain",
    title: "a test",
    model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
    parameters: {},
    setup: () => ({
      processes: ["client", "head", "tail"].map((name) => ({
        name,
        stack: stack(member(replicas), { links: network() }),
      })),
      workload: () => [{ node: 0, calls: [{ request: "write", args: [] }] }],
      f: 1,
      faults: { crashes: 1, candidates: [1] },
      dials: { knobs: "as set" },
      properties: [durable],
    }),
  });
  expect(runCampaign(prepare(chain), { runs: 100 }).verdicts[0]).toMatchObject({ verdict });
  expect(explore(prepare(chain), { crashesMax: 1, timers: "free" }).verdicts[0]).toMatchObject({ verdict });
});
