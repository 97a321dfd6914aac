import { network, stack } from "../../../model/index.ts";
import { type AnyScenario, scenario } from "../../../tools/simulator/index.ts";
import { contention, contentionParameters, oneCrashBlocks, reliableAndAsynchronous } from "./contention.setup.ts";
import { mutexLabels } from "./labels.setup.ts";
import { type SuzukiKasamiRules, suzukiKasami } from "./suzuki-kasami.ts";
import { type TokenRingRules, tokenRing } from "./token-ring.ts";

const notClaimed = [{ id: "ME3", text: "Fairness: the token may reach a later request first." }];

export const tokenRingScenario: AnyScenario = scenario({
  id: "mutex/token-ring",
  title: "Token ring: only the holder of the token may enter",
  about:
    "One token goes round, whether a process needs it or not. If the network loses it, no process enters again. If the network duplicates it, two enter at once.",
  model: reliableAndAsynchronous,
  notClaimed,
  labels: mutexLabels,
  parameters: contentionParameters(),
  setup: (parameters, _model, rules: Partial<TokenRingRules>) =>
    contention(parameters, stack(tokenRing({ rules }), { links: network() })),
  counterexamples: [
    { change: "the token is lost", model: { network: "fair-loss" }, parameters: { duplication: 0 }, violates: "ME2" },
    {
      change: "the token is duplicated",
      model: { network: "fair-loss" },
      parameters: { loss: 0, duplication: 0.5 },
      violates: "ME1",
    },
    oneCrashBlocks,
  ],
});

export const suzukiKasamiScenario: AnyScenario = scenario({
  id: "mutex/suzuki-kasami",
  title: "Suzuki–Kasami: a token that moves on demand",
  about:
    "A process sends a numbered request to all others. The token records which requests were served, so its holder can tell pending requests from old ones. An entry takes n messages, or none at the holder.",
  model: reliableAndAsynchronous,
  notClaimed,
  labels: mutexLabels,
  parameters: contentionParameters(),
  setup: (parameters, _model, rules: Partial<SuzukiKasamiRules>) =>
    contention(parameters, stack(suzukiKasami({ rules }), { links: network() })),
  counterexamples: [oneCrashBlocks],
});
