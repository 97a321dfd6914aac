import { setImmediate as turn } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { stack } from "../../model/index.ts";
import { serviceClient } from "../replication/index.ts";
import { ClientHost, sessionsOfClient } from "./connection/client-host.ts";

/** A client of replica 0, on a fake connection that records what is sent. */
const client = () => {
  const sent: { readonly kind: string; readonly token?: number }[] = [];
  const ended: (readonly unknown[])[] = [];
  const host = new ClientHost({
    stack: stack(serviceClient<string, string, string, string>({ servers: [0], timeoutMs: 60_000, retryMs: 60_000 }), {
      servers: sessionsOfClient<never>() as never,
    }),
    self: 9,
    servers: [0],
    carrier: { send: (_to, message) => void sent.push(message as { kind: string }), flush: () => undefined },
    on: {
      outcome: (...args) => ended.push(["outcome", ...args]),
      result: (...args) => ended.push(["result", ...args]),
    },
    onFailure: (error) => {
      throw error;
    },
  });
  const open = async (): Promise<void> => {
    host.sessionChanged({ kind: "opened", peer: 0, session: 1 });
    await turn();
    const { token } = sent.find(({ kind }) => kind === "open")!;
    host.deliver(0, { kind: "opened", token, session: 5, commandsMax: 16 });
    await turn();
  };
  return { host, sent, ended, open };
};

describe("a call that is cancelled", () => {
  it("a call cancelled before it is sent fails with happened: no, and is never sent", async () => {
    const { host, sent, ended, open } = client();
    host.requests.execute(1, "never");
    host.requests.cancel(1);
    expect(ended).toEqual([["outcome", 1, { kind: "failed", why: "cancelled", happened: "no" }]]);
    host.requests.execute(2, "kept");
    await turn();
    await open();
    expect(sent.filter(({ kind }) => kind === "execute")).toMatchObject([{ run: { count: 1 } }]);
    host.stop();
  });

  it("a call cancelled after it is sent fails with happened: maybe, and its late response affects no other call", async () => {
    const { host, sent, ended, open } = client();
    host.requests.execute(1, "sent");
    host.requests.execute(2, "too");
    await turn();
    await open();
    host.requests.cancel(1);
    host.requests.cancel(1);
    const ends = ["one", "two"].map((answer) => ({ kind: "answer", answer }));
    host.deliver(0, { kind: "executed", session: 5, first: 0, ends });
    expect(ended).toEqual([
      ["outcome", 1, { kind: "failed", why: "cancelled", happened: "maybe" }],
      ["outcome", 2, { kind: "answer", answer: "two" }],
    ]);
    host.requests.query(3, "what", "linearizable");
    host.requests.cancel(3);
    await turn();
    expect(ended.at(-1)).toEqual(["result", 3, { kind: "failed", why: "cancelled" }]);
    expect(sent.some(({ kind }) => kind === "query")).toBe(false);
    host.stop();
  });
});
