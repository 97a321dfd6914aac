import { network, stack } from "../../../model/index.ts";
import { type AnyScenario, scenario } from "../../../tools/simulator/index.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { commander, councilParameters, oneOrder, orders, roundMs, waysOf } from "./council.setup.ts";
import { heToldMeToRetreat } from "./he-told-me-to-retreat.story.ts";
import { hexagonRuns } from "./hexagon.story.ts";
import { byzantineLabels } from "./labels.setup.ts";
import { oralMessages } from "./oral-messages.ts";
import { generalsProperties } from "./properties.ts";

export const oralMessagesScenario: AnyScenario = scenario({
  id: "byzantine/oral-messages",
  title: "Byzantine generals: four can outvote one traitor, three cannot",
  about:
    "With three generals, a lieutenant receives “attack” from the commander and “he told me to retreat” from the other lieutenant. It cannot know which of them lies. With four generals the majority decides.",
  model: { network: "reliable", nodes: "byzantine", timing: "synchronous" },
  labels: byzantineLabels,
  parameters: councilParameters,
  setup: ({ n, f, m }, _model, { bug }: { readonly bug?: "relay-not-checked" }, settings) => {
    const passings = m < 0 ? f : m;
    const council = { commander, m: passings, roundMs: roundMs * slowdownOf(settings), fallback: "retreat" };
    const general = stack(oralMessages<string>(council, bug), { links: network() });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ name: `g${node + 1}`, stack: general })),
      workload: oneOrder,
      properties: generalsProperties(commander),
      f,
      faults: { traitorsSpeak: "in turn" },
      windowMs: 200,
      patienceMs: 500,
      roundOf: null,
      vocabulary: waysOf(n, passings).flatMap((path) => orders.map((value) => ({ body: { path, value } }))),
    };
  },
  tellingRun: heToldMeToRetreat,
  moreTellingRuns: hexagonRuns,
  counterexamples: [
    {
      change: "three generals, one traitor",
      parameters: { n: 3 },
      violates: "IC2",
      eventsMax: 12,
      search: "exhaustive",
    },
    {
      change: "three generals, one traitor, found by random runs",
      parameters: { n: 3 },
      violates: "IC2",
      eventsMax: 12,
    },
    {
      change: "orders are not passed on: a lying commander is not found out",
      parameters: { m: 0 },
      violates: "IC1",
      eventsMax: 12,
    },
    {
      change: "messages may be late: silence no longer proves a traitor",
      model: { timing: "asynchronous" },
      violates: "IC2",
    },
    {
      name: "relay-not-checked",
      change: "a lieutenant does not check who relays an order, so a traitor speaks for a loyal general",
      rules: { bug: "relay-not-checked" },
      violates: "IC2",
    },
  ],
});
