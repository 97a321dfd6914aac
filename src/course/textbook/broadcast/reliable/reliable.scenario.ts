import { stack } from "../../../../model/index.ts";
import { type AnyScenario, choice, scenario } from "../../../../tools/simulator/index.ts";
import type { ExcludeOnTimeoutRules } from "../../detectors/index.ts";
import {
  bestEffort,
  detector,
  everybodyBroadcasts,
  group,
  processes,
  reliable,
  timing,
} from "../broadcasting.setup.ts";
import { reliableBroadcastProperties } from "../properties.ts";
import type { EagerReliableRules } from "./eager-reliable-broadcast.ts";
import { type LazyReliableRules, lazyReliableBroadcast } from "./lazy-reliable-broadcast.ts";

export const eagerReliableScenario: AnyScenario = scenario({
  id: "broadcast/eager-reliable",
  title: "Eager reliable broadcast: every process relays each message",
  about: "Either all correct processes deliver a message or none does. The price is n² messages for each broadcast.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: group(3, 2, 2),
  setup: ({ n, messages, f }, model, rules: Partial<EagerReliableRules>) => ({
    processes: processes(n, reliable<string>(model, rules)),
    workload: everybodyBroadcasts(n, messages),
    properties: reliableBroadcastProperties("RB"),
    f,
    ...timing,
  }),
  counterexamples: [
    {
      name: "no-relay",
      change: "no process relays, and the sender crashes while sending",
      model: { network: "reliable" },
      rules: { relays: () => false },
      violates: "RB4",
      eventsMax: 12,
    },
  ],
});

const detectors: { readonly [name: string]: Partial<ExcludeOnTimeoutRules> } = {
  timeout: {},
  "misses every crash": { accuses: () => false },
  "accuses everybody": { accuses: () => true },
};

export const lazyReliableScenario: AnyScenario = scenario({
  id: "broadcast/lazy-reliable",
  title: "Lazy reliable broadcast: relay only for crashed senders",
  about:
    "The failure detector must be complete: a crash that it misses breaks agreement. It need not be accurate, so any timeout will do: a false suspicion only costs messages.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {
    ...group(3, 2, 2),
    detector: choice("what the failure detector does", Object.keys(detectors)),
  },
  setup: ({ n, messages, f, detector: kind }, model, rules: Partial<LazyReliableRules>, settings) => ({
    processes: processes(
      n,
      stack(lazyReliableBroadcast<string>({ rules }), {
        bestEffort: bestEffort(model),
        detector: detector(settings, detectors[kind]),
      }),
    ),
    workload: everybodyBroadcasts(n, messages),
    properties: reliableBroadcastProperties("RB"),
    f,
    ...timing,
  }),
  counterexamples: [
    {
      change: "the failure detector misses the crash of the sender",
      model: { network: "reliable" },
      parameters: { detector: "misses every crash" },
      violates: "RB4",
    },
  ],
});
