import { stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, scenario, toggle } from "../../../../tools/simulator/index.ts";
import { everybodyBroadcasts, group, perfectLinks, processes, timing } from "../broadcasting.setup.ts";
import { bestEffortBroadcastProperties, broadcastAgreement } from "../properties.ts";
import { bestEffortBroadcast } from "./best-effort-broadcast.ts";

export const bestEffortScenario: AnyScenario = scenario({
  id: "broadcast/best-effort",
  title: "Best-effort broadcast: the sender crashes while sending",
  about:
    "If the sender is correct, every correct process delivers its message. If it crashes while sending, only some of them do.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    ...group(3, 2, 2),
    asReliable: toggle("ask of it what only reliable broadcast promises: agreement", false),
  },
  setup: ({ n, messages, f, asReliable }, model, { bug }: { readonly bug?: "sender-skips-itself" }) => ({
    processes: processes(n, stack(bestEffortBroadcast<string>(bug), { links: perfectLinks(model) })),
    workload: everybodyBroadcasts(n, messages),
    properties: properties(...bestEffortBroadcastProperties(), ...(asReliable ? [broadcastAgreement("RB4")] : [])),
    f,
    ...timing,
  }),
  counterexamples: [
    {
      change: "the sender crashes while sending, and agreement was expected",
      model: { network: "reliable" },
      parameters: { asReliable: true },
      violates: "RB4",
      eventsMax: 12,
    },
    {
      name: "sender-skips-itself",
      change: "the sender sends to the others only, and never delivers its own message",
      rules: { bug: "sender-skips-itself" },
      violates: "BEB1",
    },
  ],
});
