import type { Links, Module, NodeId, Port } from "../../../model/index.ts";

/** A shop with one price, which only rises. So the higher of two prices is the newer one. */
export interface Shop extends Port {
  readonly requests: { readonly ask: () => void; readonly raise: (price: number) => void };
  readonly indications: { readonly answered: (price: number) => void; readonly raised: (price: number) => void };
}

/** Every message names the call that it belongs to. A question has the price 0. */
export interface ShopMessage {
  readonly kind: "ask" | "answer" | "raise" | "raised" | "copy" | "copied";
  readonly client: NodeId;
  readonly call: number;
  readonly price: number;
}

export const initialPrice = 10;
/** The time that a server needs to answer a question. */
export const workMs = 60;
const timeoutMs = 250;
const queueMax = 20;

/** Makes one call at a time. It starts with the first of `servers`, and tries the next one after each timeout. */
export const shopClient = (
  servers: readonly NodeId[],
): Module<{
  provides: Shop;
  uses: { links: Links<ShopMessage> };
  state: { calls: number; attempts: number; pending: ShopMessage | null };
  timers: { timeout: [] };
}> => ({
  name: "shop client",
  source: "failover by timeout",
  init: () => ({ calls: 0, attempts: 0, pending: null }),
  whenever(s, io) {
    if (s.pending === null || s.attempts > 0) return;
    io.links.send(servers[s.attempts++]!, s.pending);
    io.timers.timeout.set(timeoutMs);
  },
  upon: {
    request: {
      ask(s, io) {
        s.pending = { kind: "ask", client: io.self, call: ++s.calls, price: 0 };
      },
      raise(s, io, price) {
        s.pending = { kind: "raise", client: io.self, call: ++s.calls, price };
      },
    },
    timer: {
      timeout(s, io) {
        io.links.send(servers[s.attempts++ % servers.length]!, s.pending!);
        io.timers.timeout.set(timeoutMs);
      },
    },
    links: {
      deliver(s, io, _from, { kind, call, price }) {
        if (call !== s.pending?.call) return;
        s.pending = null;
        s.attempts = 0;
        io.timers.timeout.cancel();
        if (kind === "answer") io.up.answered(price);
        else io.up.raised(price);
      },
    },
  },
});

/** Answers questions one at a time, and copies each new price to the other server, if there is one. */
export const shopServer = (
  other: NodeId | undefined,
  waitsForCopy: boolean,
): Module<{
  provides: { requests: Record<never, never>; indications: Record<never, never> };
  uses: { links: Links<ShopMessage> };
  state: { price: number; queue: ShopMessage[] };
  timers: { work: [] };
}> => ({
  name: "shop server",
  source: "synchronous and asynchronous replication",
  init: () => ({ price: initialPrice, queue: [] }),
  upon: {
    request: {},
    links: {
      deliver(s, io, from, m) {
        s.price = Math.max(s.price, m.price);
        if (m.kind === "ask" && s.queue.length < queueMax) {
          if (s.queue.length === 0) io.timers.work.set(workMs);
          s.queue.push(m);
        }
        if (m.kind === "raise" && other !== undefined) io.links.send(other, { ...m, kind: "copy" });
        if (m.kind === "copy" && waitsForCopy) io.links.send(from, { ...m, kind: "copied" });
        const isDone = m.kind === (waitsForCopy && other !== undefined ? "copied" : "raise");
        if (isDone) io.links.send(m.client, { ...m, kind: "raised" });
      },
    },
    timer: {
      work(s, io) {
        const question = s.queue.shift()!;
        io.links.send(question.client, { ...question, kind: "answer", price: s.price });
        if (s.queue.length > 0) io.timers.work.set(workMs);
      },
    },
  },
});
