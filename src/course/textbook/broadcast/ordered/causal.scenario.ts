import { stack } from "../../../../model/index.ts";
import { type AnyProperty, properties } from "../../../../tools/checkers/index.ts";
import { type AnyScenario, scenario } from "../../../../tools/simulator/index.ts";
import { detector, everybodyBroadcasts, group, processes, reliable, timing } from "../broadcasting.setup.ts";
import { gossipLabels } from "../labels.setup.ts";
import { causalOrder, reliableBroadcastProperties } from "../properties.ts";
import { answerBeforeQuestion } from "./answer-before-question.story.ts";
import { garbageCollectingCausalBroadcast } from "./garbage-collecting-causal-broadcast.ts";
import { causalViews } from "./hold-back.views.ts";
import { type NoWaitingCausalRules, noWaitingCausalBroadcast } from "./no-waiting-causal-broadcast.ts";
import { type WaitingCausalRules, waitingCausalBroadcast } from "./waiting-causal-broadcast.ts";

const causalProperties: readonly AnyProperty[] = properties(...reliableBroadcastProperties("CRB"), causalOrder("CRB5"));

export const waitingCausalScenario: AnyScenario = scenario({
  id: "broadcast/causal-waiting",
  title: "Causal broadcast: a reply is never delivered before its question",
  about:
    "Each message carries a vector clock of what its sender had delivered. A receiver holds the message back until it has delivered as much.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: gossipLabels,
  views: causalViews,
  parameters: group(3, 3, 2),
  setup: ({ n, messages, f }, model, rules: Partial<WaitingCausalRules>) => ({
    processes: processes(n, stack(waitingCausalBroadcast<string>({ rules }), { reliable: reliable(model) })),
    workload: everybodyBroadcasts(n, messages),
    properties: causalProperties,
    f,
    ...timing,
  }),
  tellingRun: answerBeforeQuestion,
  counterexamples: [
    {
      name: "no-wait",
      change: "nothing is held back: the reply is delivered before the question",
      rules: { mayDeliver: () => true },
      violates: "CRB5",
      eventsMax: 12,
    },
    {
      name: "stamped-after-increment",
      change: "a message counts as its own predecessor, so it waits for itself",
      rules: { ownInPast: (sentBefore) => sentBefore + 1 },
      violates: "CRB1",
      eventsMax: 12,
    },
  ],
});

export const noWaitingCausalScenario: AnyScenario = scenario({
  id: "broadcast/causal-no-waiting",
  title: "Causal broadcast without waiting: send the whole past along",
  about:
    "No message is held back, because each one carries all messages that precede it. So messages grow without bound.",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  labels: gossipLabels,
  parameters: group(3, 3, 2),
  setup: ({ n, messages, f }, model, rules: Partial<NoWaitingCausalRules>) => ({
    processes: processes(n, stack(noWaitingCausalBroadcast<string>({ rules }), { reliable: reliable(model) })),
    workload: everybodyBroadcasts(n, messages),
    properties: causalProperties,
    f,
    ...timing,
  }),
  counterexamples: [
    {
      name: "past-ignored",
      change: "the past in a message is ignored",
      rules: { deliverable: (_past, relayed) => [relayed] },
      violates: "CRB5",
      eventsMax: 12,
    },
  ],
});

export const garbageCollectingCausalScenario: AnyScenario = scenario({
  id: "broadcast/causal-garbage-collecting",
  title: "Causal broadcast without waiting: forget what all have seen",
  about:
    "A message is dropped from the past once every live process has delivered it. If the failure detector suspects a slow process, the past that this process still needs is dropped.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: gossipLabels,
  parameters: group(3, 3, 2),
  setup: ({ n, messages, f }, model, _rules, settings) => ({
    processes: processes(
      n,
      stack(garbageCollectingCausalBroadcast<string>(), { reliable: reliable(model), detector: detector(settings) }),
    ),
    workload: everybodyBroadcasts(n, messages, 60),
    properties: causalProperties,
    f,
    ...timing,
  }),
  counterexamples: [
    {
      change: "a slow process is suspected, and the past that it still needs is dropped",
      model: { timing: "eventually-synchronous" },
      violates: "CRB5",
    },
  ],
});
