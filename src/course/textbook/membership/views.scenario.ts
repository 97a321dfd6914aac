import { many, type NodeId, network, stack } from "../../../model/index.ts";
import { type AnyScenario, integer, scenario } from "../../../tools/simulator/index.ts";
import { reliableBroadcastProperties } from "../broadcast/properties.ts";
import { paxos } from "../consensus/paxos/index.ts";
import { excludeOnTimeout } from "../detectors/exclude-on-timeout.ts";
import { watching } from "../detectors/watching.setup.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { flushedMessage } from "./flushed-message.story.ts";
import { type GroupMembershipRules, groupMembership } from "./group-membership.ts";
import { membershipLabels } from "./labels.setup.ts";
import { groupMembershipProperties, sameMessagesInView, viewInclusion } from "./view.properties.ts";
import { type NextView, type ViewSynchronyRules, viewSynchrony } from "./view-synchrony.ts";

const detectorFor = (slowdown: number) => stack(excludeOnTimeout({ timeoutMs: 40 * slowdown }), { links: network() });
const model = { network: "reliable", nodes: "crash-stop", timing: "synchronous" } as const;
const times = { windowMs: 60, patienceMs: 1_000 };
const falseExclusion = {
  change: "a heartbeat is late, and a live process is excluded",
  model: { timing: "eventually-synchronous" },
  parameters: { n: 3, f: 1 },
  violates: "GM4",
} as const;

export const groupMembershipScenario: AnyScenario = scenario({
  id: "membership/group",
  title: "Group membership: all processes see the same sequence of views",
  about:
    "Failure detectors report crashes at different times and in different orders. So a process only proposes the next view, and Paxos decides it. If the detector errs, the processes still agree, but they exclude a live member.",
  model,
  labels: membershipLabels,
  parameters: {
    n: integer("processes", 5, 3, 9),
    f: integer("processes that may crash; Paxos needs a majority", 2, 0, 8),
  },
  setup: ({ n, f }, _model, rules: Partial<GroupMembershipRules>, settings) => ({
    ...watching(
      n,
      stack(groupMembership({ rules }), {
        detector: detectorFor(slowdownOf(settings)),
        consensus: many(paxos<readonly NodeId[]>()),
      }),
    ),
    properties: groupMembershipProperties(),
    f,
    ...times,
  }),
  counterexamples: [falseExclusion],
});

export const viewSynchronyScenario: AnyScenario = scenario({
  id: "membership/view-synchrony",
  title: "View synchrony: a message is delivered in the view of its sender",
  about:
    "Before a new view, the survivors stop sending and flush: they exchange what they have delivered. So they enter the view with the same messages, and none of them delivers a message from a process that it has already removed.",
  model,
  labels: membershipLabels,
  parameters: {
    n: integer("processes", 3, 3, 9),
    f: integer("processes that may crash; Paxos needs a majority", 1, 0, 8),
    messages: integer("broadcasts of each process", 4, 1, 20),
  },
  setup: ({ n, f, messages }, _model, rules: Partial<ViewSynchronyRules>, settings) => ({
    ...watching(
      n,
      stack(viewSynchrony<string>({ rules }), {
        links: network(),
        detector: detectorFor(slowdownOf(settings)),
        consensus: many(paxos<NextView<string>>()),
      }),
    ),
    workload: (draw) =>
      Array.from({ length: n }, (_, node) => ({
        node,
        calls: Array.from({ length: messages }, (_message, count) => ({
          request: "broadcast",
          args: [`${"abcdefghi"[node]}${count + 1}`],
          afterMs: draw.pause("pause", 70),
        })),
      })),
    properties: [
      viewInclusion("VS5"),
      sameMessagesInView("VS6"),
      ...reliableBroadcastProperties(),
      ...groupMembershipProperties(),
    ],
    f,
    ...times,
    patienceMs: times.patienceMs + 70 * messages,
  }),
  tellingRun: flushedMessage,
  counterexamples: [falseExclusion],
});
