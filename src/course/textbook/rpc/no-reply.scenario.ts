import { type Bound, network, stack } from "../../../model/index.ts";
import { type AnyProperty, properties, property } from "../../../tools/checkers/index.ts";
import { type AnyScenario, choice, type Fault, integer, scenario } from "../../../tools/simulator/index.ts";
import { slowdownOf, timeoutOf } from "../slow-network.setup.ts";
import { type AtMostOnceClientOptions, atMostOnceClient } from "./at-most-once-client.ts";
import { atMostOnceServer } from "./at-most-once-server.ts";
import type { Serving } from "./calls.ts";
import { server, serverAndClients } from "./clients.setup.ts";
import { rpcLabels } from "./labels.setup.ts";
import { everyCallEnds } from "./properties.ts";
import { type Likes, likes } from "./services.setup.ts";
import { type Stub, stub } from "./stub.ts";

/** The three causes of a missing reply, and the case without a fault. */
export const troubles: readonly ["none", "request lost", "server down", "reply lost"] = [
  "none",
  "request lost",
  "server down",
  "reply lost",
];

const client = 1;
/** After the client has found its server, and before it calls. */
const troubleAtMs = 50;
const callAtMs = 60;
const endMs = 1_000;
const deadlineMsUsual = 80;

/** The fault that causes the trouble. */
const faultOf = (trouble: string): readonly Fault[] => {
  const cut = { kind: "partition", at: troubleAtMs, until: endMs, form: "one-way" } as const;
  if (trouble === "request lost") return [{ ...cut, left: [client], right: [server] }];
  if (trouble === "reply lost") return [{ ...cut, left: [server], right: [client] }];
  if (trouble === "server down") return [{ kind: "crash", at: troubleAtMs, node: server }];
  return [];
};

/** A common false belief of callers: no answer means not executed. The run with the lost reply refutes it. */
const noAnswerMeansNotExecuted: AnyProperty = property<Record<"executed" | "failed", Map<string, number>>>({
  id: "no-answer-not-executed",
  kind: "safety",
  text: "A call that fails was not executed, and is not executed later.",
  init: () => ({ executed: new Map(), failed: new Map() }),
  on(s, { kind, node, event, name, args }, report) {
    if (kind === "request") report.premise();
    if (kind !== "indication" || (name !== "executed" && name !== "failed")) return;
    const [caller, call] = (name === "executed" ? args : [node, args[0]]).map(String);
    const key = `${caller}:${call}`;
    s[name].set(key, event);
    const executed = s.executed.get(key);
    const failed = s.failed.get(key);
    if (executed !== undefined && failed !== undefined)
      report.violated(
        `call ${call} of process ${caller} failed, but it was executed`,
        Math.min(executed, failed),
        event,
      );
  },
});

export const noReplyScenario: AnyScenario = scenario({
  id: "rpc/no-reply",
  title: "No reply: was it the request, the server or the reply?",
  about:
    "The client sends a request, gets no reply and gives up. Either the request was lost, the server crashed, or the reply was lost. All three look the same to the client, but in the last one the request was executed. quorate measure no-reply shows the three runs side by side.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: rpcLabels,
  parameters: {
    trouble: choice("why no reply comes", troubles),
    deadlineMs: integer("time that the caller waits; the default follows the delays", deadlineMsUsual, 60, 60_000),
    retryMs: integer("time after which the caller sends its request again", 50, 10, 60_000),
  },
  setup: ({ trouble, retryMs, ...values }, _model, { bug }: Pick<AtMostOnceClientOptions, "bug">, settings) => {
    const deadlineMs = timeoutOf(values.deadlineMs, deadlineMsUsual, slowdownOf(settings));
    const counting: Bound<Serving> = stack(atMostOnceServer(likes(12_300)), { links: network("rpc") });
    const calling: Bound<Stub<Likes>> = stack(stub<Likes>("like", "likeAs"), {
      calls: stack(atMostOnceClient({ server, deadlineMs, retryMs, bug }), { links: network("rpc") }),
    });
    return {
      processes: serverAndClients(1, counting, calling),
      workload: () => [
        {
          node: client,
          calls: [
            { request: "like", args: [1], until: ["like", "failed"] },
            { request: "like", args: [2], until: ["like", "failed"], afterMs: trouble === "none" ? 0 : callAtMs },
          ],
        },
      ],
      properties: properties(noAnswerMeansNotExecuted, everyCallEnds("RPC4")),
      plan: faultOf(trouble),
      f: trouble === "server down" ? 1 : 0,
      faults: { crashes: 0 },
      windowMs: 300,
      patienceMs: 3_000,
    };
  },
  counterexamples: [
    {
      change: "messages may be lost, so the reply may be lost",
      model: { network: "fair-loss" },
      violates: "no-answer-not-executed",
      eventsMax: 12,
    },
    {
      change: "messages may be late, so the reply may be late",
      model: { timing: "asynchronous" },
      violates: "no-answer-not-executed",
      eventsMax: 12,
    },
    {
      name: "ignores-its-deadline",
      change: "the client waits for a reply forever, because the server may only be slow",
      rules: { bug: "ignores-its-deadline" },
      model: { network: "fair-loss" },
      violates: "RPC4",
    },
  ],
});
