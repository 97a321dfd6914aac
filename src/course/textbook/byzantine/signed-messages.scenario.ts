import { type NodeId, network, stack } from "../../../model/index.ts";
import { type AnyScenario, scenario, toggle } from "../../../tools/simulator/index.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { commander, councilParameters, oneOrder, orders, roundMs, waysOf } from "./council.setup.ts";
import { byzantineLabels } from "./labels.setup.ts";
import { generalsProperties } from "./properties.ts";
import { type SignedMessagesRules, type SignedOrder, signedMessages } from "./signed-messages.ts";

/** An order as signed along a path. A traitor can only send it if it has the signatures. */
const orderAlong = (value: string, way: readonly NodeId[]): SignedOrder<string> => ({
  value,
  signatures: way.map((signer, at) => ({ signer, body: { value, after: way.slice(0, at) } })),
});

export const signedMessagesScenario: AnyScenario = scenario({
  id: "byzantine/signed-messages",
  title: "Byzantine generals with signatures: three tolerate one traitor",
  about:
    "A traitor cannot deny or change a signed order. Three generals then tolerate one traitor, if messages arrive in time and orders are relayed in one round more than there are traitors.",
  model: { network: "reliable", nodes: "byzantine", timing: "synchronous" },
  labels: byzantineLabels,
  parameters: {
    ...councilParameters,
    n: { ...councilParameters.n, default: 3 },
    outOfTurn: toggle("whether traitors also speak when their protocol is silent", true),
  },
  setup: ({ n, f, m, outOfTurn }, _model, rules: Partial<SignedMessagesRules>, settings) => {
    const passings = m < 0 ? f : m;
    const council = { commander, m: passings, roundMs: roundMs * slowdownOf(settings), fallback: "retreat" };
    const general = stack(signedMessages<string>(council, { rules }), { links: network() });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ name: `g${node + 1}`, stack: general })),
      workload: oneOrder,
      properties: generalsProperties(commander),
      f,
      faults: { traitorsSpeak: outOfTurn ? "at every step" : "in turn" },
      windowMs: 200,
      patienceMs: 500,
      roundOf: null,
      vocabulary: waysOf(n, passings).flatMap((way) => orders.map((value) => ({ body: orderAlong(value, way) }))),
    };
  },
  counterexamples: [
    {
      change: "the last round is dropped, with one traitor: its orders are not relayed",
      parameters: { m: 0 },
      violates: "IC1",
      eventsMax: 12,
    },
    {
      change: "the last round is dropped, with two traitors: they hold an order back until it is too late to relay it",
      parameters: { n: 4, f: 2, m: 1 },
      violates: "IC1",
      eventsMax: 12,
    },
    {
      change: "messages may be late: signatures do not replace synchrony",
      model: { timing: "eventually-synchronous" },
      violates: "IC1",
    },
    {
      name: "skip-signature-check",
      change: "signatures are not checked",
      rules: { believes: () => true },
      violates: "IC2",
      eventsMax: 12,
    },
  ],
});
