import { anInteger, anyValue, listOf, type Shape } from "../reply-shapes.ts";
import { topologyOf } from "../topologies.ts";
import { type Call, type MakeWorkload, update, type Workload } from "./workload.ts";

export const echo: MakeWorkload = (_settings, draws) => ({
  next: () => {
    const value = `Please echo ${draws.below(128)}`;
    const request = { body: { type: "echo", echo: value }, reply: { echo: anyValue } };
    return { f: "echo", value, perform: async (client) => (await client.request(request))["echo"] };
  },
});

export const uniqueIds: MakeWorkload = () => ({
  next: () => ({
    f: "generate",
    value: null,
    perform: async (client) => (await client.request({ body: { type: "generate" }, reply: { id: anyValue } }))["id"],
  }),
});

/** A workload for replicas that converge. Half of the calls read, and at the end every client reads once more. */
const converging = (field: string, shape: Shape, isRead: () => boolean, nextUpdate: () => Call): Workload => {
  const read: Call = {
    f: "read",
    value: null,
    perform: async (client) =>
      (await client.request({ body: { type: "read" }, reply: { [field]: shape } }))[field] ?? [],
  };
  return {
    next: () => (isRead() ? read : nextUpdate()),
    finish: (perform) => perform({ ...read, isFinal: true }),
  };
};

const counting = (type: string, field: string): (() => Call) => {
  let count = 0;
  return () => update(type, count, { body: { type, [field]: count++ } });
};

export const broadcast: MakeWorkload = ({ topology, nodes }, draws) => ({
  ...converging("messages", listOf("a list"), () => draws.chance(1 / 2), counting("broadcast", "message")),
  setup: { body: { type: "topology", topology: topologyOf(topology, nodes) }, reply: {} },
});

export const growOnlySet: MakeWorkload = (_settings, draws) => ({
  ...converging("value", listOf("a list"), () => draws.chance(1 / 2), counting("add", "element")),
  ignoresErrorCodes: true,
});

const deltaMax = 4;

/** `g-counter` is `pn-counter` without its negative additions, so more of its calls are reads. */
export const counter =
  (deltaMin: number, readShare: number): MakeWorkload =>
  (_settings, draws) => {
    const add = (): Call => {
      const delta = deltaMin + draws.below(deltaMax - deltaMin + 1);
      return update("add", delta, { body: { type: "add", delta } });
    };
    return { ...converging("value", anInteger, () => draws.chance(readShare), add), ignoresErrorCodes: true };
  };

/** Short histories keep the check fast, even if many calls time out. */
const callsPerKey = 50;
const registerValues = 5;

export const linearizableKeyValue: MakeWorkload = ({ latencyMs }, draws) => {
  const timeoutMs = Math.max(10 * latencyMs, 1_000);
  let count = 0;
  return {
    next: () => {
      const key = Math.floor(count++ / callsPerKey);
      const choice = draws.below(6);
      const from = draws.below(registerValues);
      const to = draws.below(registerValues);
      if (choice === 0) return { ...update("write", to, { body: { type: "write", key, value: to }, timeoutMs }), key };
      if (choice < 3) return { ...update("cas", [from, to], { body: { type: "cas", key, from, to }, timeoutMs }), key };
      const request = { body: { type: "read", key }, reply: { value: anyValue }, timeoutMs };
      return { f: "read", key, value: null, perform: async (client) => (await client.request(request))["value"] };
    },
  };
};
