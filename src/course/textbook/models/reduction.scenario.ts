import { many, stack } from "../../../model/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../tools/simulator/index.ts";
import { bestEffort, processes, reliable } from "../broadcast/broadcasting.setup.ts";
import { consensusTotalOrderBroadcast } from "../broadcast/index.ts";
import { paxos } from "../consensus/index.ts";
import { paxosLabels } from "../consensus/labels.setup.ts";
import { consensusProperties } from "../consensus/properties.ts";
import { consensusFromTotalOrder, type ReductionOptions } from "./consensus-from-total-order.ts";

export const reductionScenario: AnyScenario = scenario({
  id: "models/reduction",
  title: "Minimum models: total order needs all that consensus needs",
  about:
    "Two processes broadcast a proposal, and every process decides the first one delivered. With total order this solves consensus. So total-order broadcast needs a majority too, and with --timing asynchronous an adversary keeps it from ever delivering. Reliable broadcast needs neither, and does not solve consensus.",
  model: { network: "reliable", nodes: "crash-stop", timing: "eventually-synchronous" },
  labels: paxosLabels,
  parameters: {
    broadcast: choice("the broadcast that carries the proposals", ["total-order", "reliable"]),
    f: integer("processes that may crash", 1, 0, 2),
  },
  setup: ({ broadcast, f }, model, options: ReductionOptions) => {
    const total = stack(consensusTotalOrderBroadcast<number>(), {
      // Best-effort broadcast suffices, because decided batches carry their messages. Relays would only widen the
      // adversary's search.
      reliable: bestEffort(model),
      consensus: many(paxos({ attemptsMax: Number.POSITIVE_INFINITY })),
    });
    const ordered = broadcast === "reliable" ? reliable<number>(model) : total;
    return {
      processes: processes(3, stack(consensusFromTotalOrder<number>(options), { ordered })),
      workload: () =>
        [0, 1].map((node) => ({ node, calls: [{ request: "propose", args: [node], until: ["decide"] }] })),
      properties: consensusProperties("it proposes"),
      f,
      windowMs: 200,
      patienceMs: 8_000,
      dials: { gstMs: 200 },
      adversaryIn: "consensus/flp",
      adversary: { decides: "decide", violates: "C1" },
    };
  },
  counterexamples: [
    { change: "a majority crashes", parameters: { f: 2 }, violates: "C1" },
    { change: "the broadcast has no total order", parameters: { broadcast: "reliable" }, violates: "C4" },
    {
      name: "decides-own-broadcast",
      change: "a process decides its own proposal once that is delivered",
      rules: { bug: "decides-own-broadcast" },
      violates: "C4",
    },
  ],
});
