import { stack } from "../../../../model/index.ts";
import { type AnyScenario, scenario } from "../../../../tools/simulator/index.ts";
import { withFourProcesses } from "../../four-processes.setup.ts";
import { bestEffort, detector, everybodyBroadcasts, group, processes, timing } from "../broadcasting.setup.ts";
import { uniformBroadcastProperties } from "../properties.ts";
import { type AllAckUniformRules, allAckUniformBroadcast } from "./all-ack-uniform-broadcast.ts";
import { type MajorityAckUniformRules, majorityAckUniformBroadcast } from "./majority-ack-uniform-broadcast.ts";

export const allAckUniformScenario: AnyScenario = scenario({
  id: "broadcast/uniform-all-ack",
  title: "Uniform reliable broadcast: wait for every live process",
  about:
    "If any process delivers a message, even one that crashes right after, every correct process delivers it. Any number of processes may crash if the failure detector is perfect. A false suspicion lets a process deliver a message that no other process will deliver.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  parameters: group(3, 2, 2),
  setup: ({ n, messages, f }, model, rules: Partial<AllAckUniformRules>, settings) => ({
    processes: processes(
      n,
      stack(allAckUniformBroadcast<string>({ rules }), { bestEffort: bestEffort(model), detector: detector(settings) }),
    ),
    workload: everybodyBroadcasts(n, messages, 60),
    properties: uniformBroadcastProperties("URB"),
    f,
    ...timing,
  }),
  counterexamples: [
    {
      change:
        "replies are lost: a process suspects all others, delivers alone, and crashes before its message gets through",
      model: { network: "fair-loss" },
      parameters: { loss: 0.3 },
      violates: "URB4",
    },
  ],
});

export const majorityAckUniformScenario: AnyScenario = scenario({
  id: "broadcast/uniform-majority-ack",
  title: "Uniform reliable broadcast: wait for a majority",
  about:
    "It needs neither a failure detector nor a bound on delays, as long as a majority is correct. If half of the processes crash, it blocks, but stays correct.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  parameters: group(3, 2, 1),
  setup: ({ n, messages, f }, model, rules: Partial<MajorityAckUniformRules>) => ({
    processes: processes(n, stack(majorityAckUniformBroadcast<string>({ rules }), { bestEffort: bestEffort(model) })),
    workload: everybodyBroadcasts(n, messages),
    properties: uniformBroadcastProperties("URB"),
    f,
    ...timing,
  }),
  counterexamples: [
    { change: "a majority crashes: broadcasts block", parameters: { f: 2 }, violates: "URB1" },
    {
      name: "on-first-receipt",
      change: "a message is delivered on first receipt",
      rules: { canDeliver: () => true },
      violates: "URB4",
    },
  ],
});

/** The majority-ack scenario with four processes. */
export const evenUniformScenario: AnyScenario = withFourProcesses(majorityAckUniformScenario);
