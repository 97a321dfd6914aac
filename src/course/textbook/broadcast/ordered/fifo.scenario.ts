import { stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { everybodyBroadcasts, group, processes, reliable, timing } from "../broadcasting.setup.ts";
import { causalOrder, fifoOrder, reliableBroadcastProperties } from "../properties.ts";
import { type FifoRules, fifoBroadcast } from "./fifo-broadcast.ts";
import { fifoViews } from "./hold-back.views.ts";

export const fifoScenario: AnyScenario = scenario({
  id: "broadcast/fifo",
  title: "FIFO broadcast: each sender's messages are delivered in order",
  about: "Each sender numbers its messages. A receiver holds back a message that arrives too early.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  views: fifoViews,
  parameters: {
    ...group(3, 3, 2),
    asCausal: toggle("check causal order too, which FIFO broadcast does not promise", false),
  },
  setup: ({ n, messages, f, asCausal }, model, rules: Partial<FifoRules>) => ({
    processes: processes(n, stack(fifoBroadcast<string>({ rules }), { reliable: reliable(model) })),
    workload: everybodyBroadcasts(n, messages, 10),
    properties: properties(
      ...reliableBroadcastProperties("FRB"),
      fifoOrder("FRB5"),
      ...(asCausal ? [causalOrder("CRB5")] : []),
    ),
    f,
    ...timing,
  }),
  counterexamples: [
    {
      name: "delivers-over-gaps",
      change: "a message is delivered while an earlier one is missing",
      rules: { isNext: (sequence, next) => sequence >= next },
      violates: "FRB5",
      eventsMax: 12,
    },
  ],
});
