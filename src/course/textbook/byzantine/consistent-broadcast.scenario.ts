import { network, stack } from "../../../model/index.ts";
import { type AnyScenario, choice, integer, type Setup, scenario, toggle } from "../../../tools/simulator/index.ts";
import { processes } from "../broadcast/broadcasting.setup.ts";
import { bestEffortBroadcast } from "../broadcast/index.ts";
import { type AuthenticatedEchoOptions, authenticatedEchoBroadcast } from "./authenticated-echo-broadcast.ts";
import { byzantineConsistentBroadcastProperties, totality } from "./broadcast.properties.ts";
import { equivocation } from "./equivocation.story.ts";
import { echoOf, messages, signedEchoSetup } from "./signed-echo.scenario.ts";

type Bug = Pick<AuthenticatedEchoOptions, "bug">;

const authenticated = (n: number, f: number, { bug }: Bug): Pick<Setup, "processes" | "vocabulary"> => ({
  processes: processes(
    n,
    stack(authenticatedEchoBroadcast<string>({ sender: 0, f, bug }), {
      bestEffort: stack(bestEffortBroadcast(), { links: network() }),
    }),
  ),
  vocabulary: messages.flatMap((message) => ["send", "echo"].map((kind) => ({ body: { kind, message } }))),
});

/** A traitor may also sign an echo of a message that was never sent. */
const withFalseEchoes = ({ processes: all, vocabulary = [] }: Setup): Pick<Setup, "vocabulary"> => ({
  vocabulary: [
    ...vocabulary,
    ...all.flatMap((_, node) => messages.map((message) => ({ body: { kind: "echo", echo: echoOf(node, message) } }))),
  ],
});

export const consistentBroadcastScenario: AnyScenario = scenario({
  id: "byzantine/consistent-broadcast",
  title: "Byzantine consistent broadcast: the same message, or none",
  about:
    "Each process echoes the first message of the sender, and delivers after more than (n + f) / 2 equal echoes. A lying sender cannot make two processes deliver different messages, but it can leave some without any. Signed echoes go to the sender only: 3n messages instead of n² + n.",
  model: { network: "reliable", nodes: "byzantine", timing: "asynchronous" },
  notClaimed: [
    { id: "BRB5", text: "Totality: if the sender lies, some correct processes may deliver and others not." },
  ],
  parameters: {
    n: integer("processes; the first is the sender", 4, 2, 10),
    f: integer("traitors that it must bear", 1, 0, 3),
    echoes: choice("how echoes prove their origin", ["authenticated", "signed"]),
    asReliable: toggle("totality is expected too", false),
  },
  setup: ({ n, f, echoes, asReliable }, _model, bug: Bug) => {
    const signed = signedEchoSetup(n, f, { relays: () => false });
    return {
      ...signed,
      ...(echoes === "signed" ? withFalseEchoes(signed) : authenticated(n, f, bug)),
      properties: [...byzantineConsistentBroadcastProperties(), ...(asReliable ? [totality()] : [])],
    };
  },
  tellingRun: equivocation,
  counterexamples: [
    {
      change: "totality is expected: the sender lets only some processes deliver",
      parameters: { asReliable: true },
      violates: "BRB5",
    },
    { change: "n = 3f: one silent traitor prevents a quorum", parameters: { n: 3 }, violates: "BCB1" },
  ],
});
