import { network, stack } from "../../../model/index.ts";
import { type AnyScenario, choice, integer, numbered, scenario, toggle } from "../../../tools/simulator/index.ts";
import { strongAccuracy } from "../detectors/properties.ts";
import { watching } from "../detectors/watching.setup.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { membershipLabels } from "./labels.setup.ts";
import { departedAreRemoved, liveAreListed, noResurrection, timeBoundedCompleteness } from "./swim.properties.ts";
import { joinAndLeave, refutedSuspicion } from "./swim.story.ts";
import { swim } from "./swim.ts";
import { swimViews } from "./swim.views.ts";
import { suspicionNeedsProbe, timeToRefute } from "./swim-accuracy.properties.ts";
import type { SwimRules } from "./swim-types.ts";

/** The default period. It must leave time for three round trips, so it is scaled with the delays. */
const periodMsUsual = 100;
const dials = { gstMs: 500, chaosDelayMsMax: 150 };

const period = integer("time between two probes; the default follows the delays", periodMsUsual, 10, 100_000);

export const swimScenario: AnyScenario = scenario({
  id: "membership/swim",
  title: "SWIM: probe one member per period, suspect, and refute",
  about:
    "Every 100 ms a process pings one member, and asks others to try if there is no reply. A suspicion travels on the pings and their replies. A live member refutes it with a higher incarnation number; otherwise it is declared dead. `quorate swim` runs the same code on real processes.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "eventually-synchronous" },
  labels: membershipLabels,
  views: swimViews,
  parameters: {
    n: integer("processes", 3, 2, 64),
    f: integer("processes that may crash", 1, 0, 63),
    relays: integer("members that are asked to probe indirectly", 2, 0, 10),
    suspicionPeriods: integer("periods that a suspect has to refute", 3, 0, 20),
    selection: choice("how the target of a probe is selected", ["round-robin", "random"]),
    accurate: toggle("also demand that no live member is ever declared dead", false),
    periodMs: period,
  },
  setup: (values, _model, rules: Partial<SwimRules>, settings) => {
    const { n, f, relays, suspicionPeriods, selection, accurate } = values;
    const periodMs = timeoutOf(values.periodMs, periodMsUsual, slowdownOf(settings));
    const member = swim({
      periodMs,
      relays,
      suspicionPeriods,
      selection: selection === "random" ? "random" : "round-robin",
      known: "members",
      syncPeriods: 3,
      rules,
    });
    return {
      ...watching(n, stack(member, { links: network() })),
      properties: [
        timeBoundedCompleteness("SW1"),
        departedAreRemoved("SW2", periodMs, "alive"),
        liveAreListed("SW3", periodMs, "alive"),
        noResurrection("SW4"),
        timeToRefute("SW5", suspicionPeriods * periodMs),
        suspicionNeedsProbe("SW6"),
        ...(accurate ? [strongAccuracy("PFD2", "dead")] : []),
      ],
      f,
      windowMs: 5 * periodMs,
      patienceMs: (15 * (n - 1) + suspicionPeriods) * periodMs,
      dials,
    };
  },
  tellingRun: refutedSuspicion,
  counterexamples: [
    {
      change: "a refutation comes too late, and a live member is declared dead",
      parameters: { accurate: true, n: 2, suspicionPeriods: 1 },
      violates: "PFD2",
    },
    {
      change: "targets are selected at random, so a crashed member can be missed for any time",
      parameters: { selection: "random", relays: 0 },
      violates: "SW1",
    },
  ],
});

export const gossipMembershipScenario: AnyScenario = scenario({
  id: "membership/gossip",
  title: "Gossip membership: processes join, leave and die",
  about:
    "Processes start one after another, and each knows only the one before it. The last ones leave again; others crash and restart with an empty list. SWIM spreads each change. The lists converge, but processes may see the changes in different orders.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" },
  notClaimed: [{ id: "GM2", text: "Agreement on a sequence of views: that takes consensus, as in membership/group." }],
  labels: membershipLabels,
  views: swimViews,
  parameters: {
    n: integer("processes", 4, 2, 32),
    leavers: integer("processes that announce that they leave, and then stop", 1, 0, 31),
    f: integer("processes that may stay down after a crash", 0, 0, 31),
    periodMs: period,
  },
  setup: ({ n, leavers, f, ...values }, { nodes: failures }, rules: Partial<SwimRules>, settings) => {
    const slowdown = slowdownOf(settings);
    const periodMs = timeoutOf(values.periodMs, periodMsUsual, slowdown);
    const member = stack(swim({ periodMs, suspicionPeriods: 2, syncPeriods: 4, rules }), { links: network() });
    const nodes = Array.from({ length: n }, (_, node) => node);
    const leaving = nodes.filter((node) => node >= n - leavers);
    return {
      processes: nodes.map((node) => ({
        ...numbered(node),
        stack: member,
        knows: [Math.max(0, node - 1)],
        startsAtMs: 40 * node * slowdown,
        ...(leaving.includes(node) ? { leavesAtMs: (40 * node + 600) * slowdown } : {}),
      })),
      workload: (draw) =>
        leaving.map((node) => ({
          node,
          calls: [{ request: "leave", args: [], afterMs: 300 * slowdown + draw.pause("stay", 2 * periodMs) }],
        })),
      properties: [
        departedAreRemoved("SW2", periodMs),
        liveAreListed("SW3", periodMs),
        noResurrection("SW4"),
        timeToRefute("SW5", 2 * periodMs),
        suspicionNeedsProbe("SW6"),
      ],
      f,
      faults: { crashes: failures === "crash-recovery" ? f + 2 : f },
      windowMs: (40 * n + 600) * slowdown,
      patienceMs: 60 * periodMs,
      dials,
    };
  },
  tellingRun: joinAndLeave,
  counterexamples: [
    {
      change: "the only contact of a new process dies before it replies: two groups that never meet",
      model: { nodes: "crash-stop" },
      parameters: { f: 1, n: 3, leavers: 0 },
      violates: "SW3",
    },
  ],
});
