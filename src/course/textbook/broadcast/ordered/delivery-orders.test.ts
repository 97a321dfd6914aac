import { describe, expect, it } from "vitest";
import { type Bound, type Module, network, type Port, stack } from "../../../../model/index.ts";
import { prepare, runOnce, scenario } from "../../../../tools/simulator/index.ts";
import type { Broadcast } from "../broadcast.ts";
import { processes } from "../broadcasting.setup.ts";
import { bestEffortBroadcast } from "../reliable/best-effort-broadcast.ts";
import { fifoBroadcast } from "./fifo-broadcast.ts";
import { waitingCausalBroadcast } from "./waiting-causal-broadcast.ts";

interface Conversation extends Port {
  readonly requests: { readonly begin: () => void };
  readonly indications: { readonly deliver: (message: string) => void };
}

/** A sends 1, then 3. B sends 2 after delivering 1. */
const conversation = (): Module<{
  provides: Conversation;
  uses: { broadcast: Broadcast<string> };
  state: Record<never, never>;
}> => ({
  name: "conversation",
  source: "Kleppmann, Distributed Systems, lecture 4",
  init: () => ({}),
  upon: {
    request: {
      begin(_s, io) {
        io.broadcast.broadcast("1");
        io.broadcast.broadcast("3");
      },
    },
    broadcast: {
      deliver(_s, io, _origin, message) {
        io.up.deliver(message);
        if (message === "1" && io.self === 1) io.broadcast.broadcast("2");
      },
    },
  },
});

const seeds = 2_000;

/** Every order in which some process delivered the three messages, over all runs. */
const ordersOver = (broadcast: Bound<Broadcast<string>>): readonly string[] => {
  const orders = new Set<string>();
  const prepared = prepare(
    scenario({
      id: "broadcast/conversation",
      title: "A says 1 and 3, B answers 2",
      model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
      parameters: {},
      setup: () => ({
        processes: processes(3, stack(conversation(), { broadcast })),
        workload: () => [{ node: 0, calls: [{ request: "begin", args: [] }] }],
        properties: [],
        patienceMs: 30_000,
      }),
    }),
  );
  for (let seed = 1; seed <= seeds; seed++) {
    const { trace } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, cover: "outside" });
    const answers = (trace?.events ?? []).filter(({ kind }) => kind === "answer");
    const heard = [0, 1, 2].map((process) =>
      answers.map(({ node, data }) => (node === process ? String((data as readonly unknown[])[0]) : "")).join(""),
    );
    for (const order of heard) if (order.length === 3) orders.add(order);
  }
  return [...orders].sort();
};

describe("the delivery orders when A sends 1 and 3, and B sends 2 in reply to 1", () => {
  const below = <M>(): Bound<Broadcast<M>> => stack(bestEffortBroadcast<M>(), { links: network() });

  it("reliable broadcast allows all six delivery orders of three messages", () => {
    expect(ordersOver(below())).toEqual(["123", "132", "213", "231", "312", "321"]);
  });

  it("FIFO broadcast delivers message 1 before message 3 of the same sender", () => {
    expect(ordersOver(stack(fifoBroadcast(), { reliable: below() }))).toEqual(["123", "132", "213"]);
  });

  it("causal broadcast delivers a message before the reply to it, and before its sender's next message", () => {
    expect(ordersOver(stack(waitingCausalBroadcast(), { reliable: below() }))).toEqual(["123", "132"]);
  });
});
