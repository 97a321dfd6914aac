import { type NodeId, network, type Signed, stack } from "../../../model/index.ts";
import { type AnyScenario, integer, numbered, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { byzantineReliableBroadcastProperties } from "./broadcast.properties.ts";
import { byzantineLabels } from "./labels.setup.ts";
import {
  type Echoed,
  type SignedEcho,
  type SignedEchoRules,
  signedEchoBroadcast,
  signedEchoRules,
} from "./signed-echo-broadcast.ts";

/** What the sender may broadcast. */
export const messages = ["attack", "retreat"] as const;
const origin: NodeId = 0;

/** An echo for the vocabulary. It is valid only if the traitor has the real signature to fill in. */
export const echoOf = (signer: NodeId, message: string): Signed<Echoed<string>> => ({
  signer,
  body: { origin, message },
});

/** The smallest sets of processes whose echoes make a certificate. */
const certificatesOf = (n: number, suffices: (signers: number) => boolean): readonly (readonly NodeId[])[] => {
  const sets: NodeId[][] = [[]];
  const found: NodeId[][] = [];
  for (let at = 0; at < sets.length; at++) {
    const set = sets[at]!;
    if (suffices(set.length)) found.push(set);
    else for (let node = (set.at(-1) ?? -1) + 1; node < n; node++) sets.push([...set, node]);
  }
  return found;
};

const vocabularyOf = (certificates: readonly (readonly NodeId[])[]): readonly { readonly body: SignedEcho<string> }[] =>
  messages.flatMap((message) => [
    { body: { kind: "send", message } as const },
    ...certificates.map((signers) => ({
      body: { kind: "final", echoes: signers.map((signer) => echoOf(signer, message)) } as const,
    })),
  ]);

/** The first of `n` processes broadcasts with signed echoes. */
export const signedEchoSetup = (n: number, f: number, rules: Partial<SignedEchoRules>): Setup => {
  const { certifies } = { ...signedEchoRules, ...rules };
  const broadcast = stack(signedEchoBroadcast<string>({ f, rules }), { links: network() });
  return {
    processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: broadcast })),
    workload: (draw) => [
      {
        node: origin,
        calls: [{ request: "broadcast", args: [draw.pick("message", messages)], afterMs: draw.pause("pause", 20) }],
      },
    ],
    properties: byzantineReliableBroadcastProperties(),
    f,
    windowMs: 300,
    // No bound on delays: a message may take seconds.
    patienceMs: 20_000,
    roundOf: null,
    vocabulary: vocabularyOf(certificatesOf(n, (signers) => certifies(signers, n, f))),
  };
};

export const signedEchoScenario: AnyScenario = scenario({
  id: "byzantine/signed-broadcast",
  title: "Byzantine broadcast with signatures: without timing, they save a round but no process",
  about:
    "The sender collects signed echoes, and shows them to all. Each process signs one message only, so no two messages get enough echoes. This needs n > 3f, like broadcast without signatures.",
  model: { network: "reliable", nodes: "byzantine", timing: "asynchronous" },
  labels: byzantineLabels,
  parameters: {
    n: integer("processes", 4, 2, 10),
    f: integer("traitors that it must bear", 1, 0, 3),
  },
  setup: ({ n, f }, _model, rules: Partial<SignedEchoRules>) => signedEchoSetup(n, f, rules),
  counterexamples: [
    { change: "n = 3f: a silent traitor blocks delivery", parameters: { n: 3 }, violates: "BRB1" },
    {
      name: "certificate-n-minus-f",
      change: "with three processes, the echoes of the two that are sure to answer make a certificate",
      parameters: { n: 3 },
      rules: { certifies: (echoes, n, f) => echoes >= n - f },
      violates: "BRB4",
    },
    {
      name: "no-relay",
      change: "processes don't pass on the certificate",
      rules: { relays: () => false },
      violates: "BRB5",
    },
  ],
});
