import { network, stack } from "../../../model/index.ts";
import { at, properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Draw,
  integer,
  numbered,
  type Script,
  scenario,
} from "../../../tools/simulator/index.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { linkLabels } from "./labels.setup.ts";
import { fifoDelivery, noCreation, noDuplication, reliableDelivery } from "./properties.ts";
import { type ResumingLinkRules, resumingLink } from "./resuming-link.ts";
import { sessionLossIsAnnounced, sessionOrder } from "./session.properties.ts";
import { sessionLink } from "./session-link.ts";

const eachSendsToOthers =
  (n: number, messages: number) =>
  (draw: Draw): readonly Script[] =>
    Array.from({ length: n }, (_, node) => ({
      node,
      calls: Array.from({ length: messages }, (_, call) => ({
        request: "send",
        args: [(node + 1 + draw.below("receiver", n - 1)) % n, `m${node}.${call + 1}`],
        afterMs: draw.pause("pause", 100),
      })),
    }));

export const sessionScenario: AnyScenario = scenario({
  id: "links/session",
  title: "Session links: what TCP guarantees when a connection breaks",
  about:
    "A connection is reliable and ordered until it breaks. Then the last messages may or may not have arrived. A layer above keeps unacknowledged messages and sends them again in the next session. A layer that ignores the break loses messages silently.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
  labels: linkLabels,
  parameters: {
    n: integer("processes", 3, 2, 10),
    messages: integer("messages of each process", 4, 1, 100),
    f: integer("processes that may crash", 1, 0, 9),
    attemptsMax: integer("unacknowledged transmissions that end a session", 4, 0, 100),
  },
  setup: ({ n, messages, f, attemptsMax }, _model, rules: Partial<ResumingLinkRules>, settings) => ({
    processes: Array.from({ length: n }, (_, node) => ({
      ...numbered(node),
      stack: stack(resumingLink<string>({ rules }), {
        sessions: stack(sessionLink({ attemptsMax, resendMs: 50 * slowdownOf(settings) }), { fairLoss: network() }),
      }),
    })),
    workload: eachSendsToOthers(n, messages),
    properties: properties(
      reliableDelivery("PL1"),
      noDuplication("PL2"),
      noCreation("PL3"),
      fifoDelivery("FPL4"),
      at("sessions", sessionOrder("SES1")),
      at("sessions", sessionLossIsAnnounced("SES2")),
    ),
    f,
    windowMs: 800,
    patienceMs: 5_000,
  }),
  counterexamples: [
    {
      name: "session-end-ignored",
      change: "the layer above ignores that a session ended: the last messages are lost silently",
      rules: { resumes: (sessionsBefore) => sessionsBefore === 0 },
      violates: "PL1",
    },
    {
      name: "session-end-ignored-by-receiver",
      change: "the same bug, seen by the receiver: the next session continues after a gap",
      parameters: { n: 2 },
      rules: { resumes: (sessionsBefore) => sessionsBefore === 0 },
      violates: "FPL4",
      eventsMax: 12,
    },
  ],
});
