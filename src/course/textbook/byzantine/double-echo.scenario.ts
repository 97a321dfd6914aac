import { type Bound, type Links, network, type SystemModel, stack } from "../../../model/index.ts";
import { type AnyScenario, type Goal, integer, numbered, scenario, toggle } from "../../../tools/simulator/index.ts";
import { bestEffortBroadcast } from "../broadcast/index.ts";
import { authenticatedLink, stubbornLink } from "../links/index.ts";
import { byzantineReliableBroadcastProperties } from "./broadcast.properties.ts";
import { echoesOnly, quorumsTooSmall } from "./double-echo.known-bugs.ts";
import { type DoubleEcho, type DoubleEchoRules, doubleEchoBroadcast } from "./double-echo-broadcast.ts";

const vocabularyOf = (messages: readonly string[], origins: number): readonly { readonly body: DoubleEcho<string> }[] =>
  messages.flatMap((message) => [
    { body: { kind: "send", message } },
    ...Array.from({ length: origins }, (_, origin) => [
      { body: { kind: "echo", origin, message } as const },
      { body: { kind: "ready", origin, message } as const },
    ]).flat(),
  ]);

/** Quorums of n - f, so that no process ever waits for a process that may be faulty. */
const quorumOfTheLive: Partial<DoubleEchoRules> = {
  isReady: (echoes, readies, n, f) => echoes >= n - f || readies > f,
  delivers: (_echoes, readies, n, f) => readies >= n - f,
};

/**
 * Links that authenticate the sender. A reliable network does that itself. On any other network, each message carries a
 * proof of its origin.
 */
const linksFor = ({ network: kind }: SystemModel, authenticated: boolean): Bound<Links<DoubleEcho<string>>> =>
  kind === "reliable" || !authenticated
    ? network()
    : stack(authenticatedLink(), {
        stubborn: stack(stubbornLink({ retransmitMs: 100 }), { fairLoss: network() }),
      });

const someDelivered = (look: Parameters<Goal["reached"]>[0], n: number): boolean =>
  Array.from(
    { length: n },
    (_, node) => look.state(node, "") as { readonly origins: readonly { readonly delivered: boolean }[] } | undefined,
  ).some((state) => state?.origins.some(({ delivered }) => delivered) === true);

export const doubleEchoScenario: AnyScenario = scenario({
  id: "byzantine/reliable-broadcast",
  title: "Byzantine reliable broadcast: agree although the sender lies",
  about:
    "Every correct process delivers the same message, even if the sender sends different ones. The echo round keeps two messages from being delivered; the ready round makes sure that if one correct process delivers, all do. Both need n > 3f.",
  model: { network: "reliable", nodes: "byzantine", timing: "asynchronous" },
  alsoModels: [{ network: "arbitrary", nodes: "byzantine", timing: "asynchronous" }],
  parameters: {
    n: integer("processes", 4, 2, 13),
    f: integer("traitors that it must bear", 1, 0, 4),
    origins: integer("processes that broadcast", 1, 1, 13),
    authenticated: toggle("whether messages prove their origin where the network may lie", true),
  },
  setup: ({ n, f, origins, authenticated }, model, rules: Partial<DoubleEchoRules>) => {
    const broadcast = stack(doubleEchoBroadcast<string>({ f, rules }), {
      bestEffort: stack(bestEffortBroadcast(), { links: linksFor(model, authenticated) }),
    });
    const messages = ["attack", "retreat"];
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: broadcast })),
      workload: (draw) =>
        Array.from({ length: Math.min(origins, n) }, (_, node) => ({
          node,
          calls: [{ request: "broadcast", args: [draw.pick("message", messages)], afterMs: draw.pause("pause", 20) }],
        })),
      properties: byzantineReliableBroadcastProperties(),
      // An intermediate goal on the way to two conflicting deliveries.
      goals: [{ id: "delivered", text: "a process has delivered", reached: (look) => someDelivered(look, n) }],
      f,
      windowMs: 300,
      // No bound on delays: a message may take seconds.
      patienceMs: 20_000,
      roundOf: null,
      // Over authenticated links, a traitor's vocabulary consists of correctly signed messages.
      ...(model.network === "reliable" ? { vocabulary: vocabularyOf(messages, Math.min(origins, n)) } : {}),
    };
  },
  stateSearches: [
    // Five lies are enough for one traitor to show two processes different messages.
    { lies: 5, order: "few interruptions first" },
    // The same number of lies, in a search for a run in which a process waits forever.
    { lies: 5, order: "few interruptions first", liveness: true },
  ],
  counterexamples: [
    {
      change: "the network forges messages, and they are not authenticated",
      model: { network: "arbitrary" },
      parameters: { authenticated: false },
      violates: "BRB3",
    },
    {
      name: "echo-only",
      change: "there is no ready round: processes deliver after enough echoes",
      rules: echoesOnly,
      violates: "BRB5",
    },
    {
      name: "quorum-2f",
      change: "quorums have 2f members instead of 2f + 1",
      rules: quorumsTooSmall,
      violates: "BRB4",
    },
    {
      name: "quorum-n-minus-f",
      change: "n = 3f, with quorums of the n − f processes that are sure to answer",
      parameters: { n: 3 },
      rules: quorumOfTheLive,
      violates: "BRB4",
    },
    {
      change: "n = 3f, with the quorums of the book: a silent traitor blocks delivery",
      parameters: { n: 3 },
      violates: "BRB1",
    },
  ],
});
