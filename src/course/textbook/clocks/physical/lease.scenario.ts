import { type Bound, type Nothing, network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, choice, integer, scenario } from "../../../../tools/simulator/index.ts";
import { clockLabels } from "../labels.setup.ts";
import { oneHolder } from "../properties.ts";
import { type Lease, type LeaseRules, leaseGranter, leaseHolder } from "./lease.ts";
import { pausedHolder } from "./paused-holder.story.ts";

export const leaseScenario: AnyScenario = scenario({
  id: "clocks/lease",
  title: "Leases and clocks: when two processes hold one lease",
  about:
    "The holder must stop before the granter gives the lease to another process. This works if both measure a duration, starting when the holder sends its request. It fails if the lease ends at a time of day and a clock is set. After a restart the granter waits for one lease, since it has forgotten its grants. Each grant names its request, so that a late grant does not extend the lease.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "synchronous" },
  labels: clockLabels,
  parameters: {
    holders: integer("processes that want the lease", 4, 2, 10),
    attempts: integer("attempts of each", 8, 1, 100),
    leaseMs: integer("milliseconds of a lease", 60, 1, 10_000),
    clock: choice("how both sides count", ["durations", "time of day"]),
  },
  setup: ({ holders, attempts, leaseMs, clock }, _model, rules: Partial<LeaseRules>) => {
    const granter = 0;
    const counting = clock === "time of day" ? "time of day" : "durations";
    const options = { granter, leaseMs, clock: counting, rules } as const;
    const granting: Bound<Nothing> = stack(leaseGranter(options), { links: network("lease") });
    const holding: Bound<Lease> = stack(leaseHolder(options), { links: network("lease") });
    return {
      processes: [
        { name: "granter", stack: granting },
        ...Array.from({ length: holders }, (_, at) => ({ name: `holder ${at + 1}`, stack: holding })),
      ],
      workload: (draw) =>
        Array.from({ length: holders }, (_, at) => ({
          node: at + 1,
          resumes: true,
          calls: Array.from({ length: attempts }, () => ({
            request: "acquire",
            args: [],
            afterMs: draw.pause("pause", 70),
          })),
        })),
      properties: properties(oneHolder("LEASE1")),
      faults: { crashes: 4, downMsMax: 40, clockSteps: 2 },
      // Replies may arrive after the holder has retried, and duplicated messages even later.
      dials: { delayMsMax: 60, copyDelayMsMax: 60 },
      windowMs: 300,
      patienceMs: 300,
    };
  },
  tellingRun: pausedHolder,
  counterexamples: [
    {
      change: "the lease ends at a time of day, and NTP steps a clock",
      parameters: { clock: "time of day" },
      violates: "LEASE1",
      eventsMax: 8,
    },
    {
      name: "grants-at-restart",
      change: "a restarted granter grants at once, having forgotten who holds the lease",
      rules: { waitsOut: () => false },
      violates: "LEASE1",
      eventsMax: 8,
    },
  ],
});
