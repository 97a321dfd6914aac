import { type Bound, type Links, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { type AnyScenario, integer, numbered, scenario } from "../../../tools/simulator/index.ts";
import { type LoggedLinkOptions, loggedLink } from "./logged-link.ts";
import { everybodySends } from "./perfect-link.scenario.ts";
import { noCreation, noDuplication, reliableDelivery, survivesRecovery } from "./properties.ts";
import { stubbornLink } from "./stubborn-link.ts";

export const loggedLinkScenario: AnyScenario = scenario({
  id: "links/logged",
  title: "Logged links: what a process delivered survives its crash",
  about:
    "If processes recover, a message counts as delivered once it is in the log. Set writeBehindMs to deliver first and log later: after a crash in between, the process has forgotten a message that its user already acted on.",
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of each process", 3, 1, 100),
    crashes: integer("crashes", 2, 0, 9),
    writeBehindMs: integer("milliseconds that a message is delivered before it is logged", 0, 0, 1_000),
  },
  setup: ({ n, messages, crashes, writeBehindMs }, _model, { bug }: LoggedLinkOptions) => {
    const links: Bound<Links<string>> = stack(loggedLink({ writeBehindMs, bug }), {
      stubborn: stack(stubbornLink({ retransmitMs: 100 }), { fairLoss: network() }),
    });
    return {
      processes: Array.from({ length: n }, (_, node) => ({ ...numbered(node), stack: links })),
      workload: (draw) => everybodySends(n, messages)(draw).map((script) => ({ ...script, resumes: true })),
      properties: properties(
        reliableDelivery("LPL1"),
        noDuplication("LPL2", true),
        noCreation("LPL3"),
        survivesRecovery("LOG1"),
      ),
      faults: { crashes },
      windowMs: 500,
      patienceMs: 5_000,
    };
  },
  counterexamples: [
    {
      change: "a message is delivered before it is logged, and the process crashes in between",
      parameters: { writeBehindMs: 20, n: 2 },
      violates: "LOG1",
      eventsMax: 12,
    },
    {
      name: "numbers-without-incarnation",
      change: "a restarted sender reuses its numbers, and its new messages are dropped as duplicates",
      rules: { bug: "numbers-without-incarnation" },
      parameters: { n: 2 },
      violates: "LPL1",
    },
  ],
});
