import { setImmediate as nextIteration } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import type { ReplicaResponse } from "../../requests/request-handler.ts";
import { slowBytes } from "../client-limits.ts";
import { LocalLink } from "./local-link.ts";

const openLink = async () => {
  const seen = { requests: [] as unknown[], responses: [] as unknown[], events: [] as string[] };
  let respond!: (response: ReplicaResponse) => void;
  const link = new LocalLink(
    {
      open: (caller, responder) => {
        respond = responder;
        return { kind: "local", caller, id: 1 };
      },
      handle: (_connection, request) => seen.requests.push(request),
      setKeepsUp: (_connection, keepsUp) => seen.events.push(keepsUp ? "keeps up" : "slow"),
      close: () => seen.events.push("closed"),
    },
    { identity: { kind: "anonymous" }, frontEnd: "http" },
    {
      onOpen: () => seen.events.push("open"),
      onMessage: (message) => seen.responses.push(message),
      onEnd: () => seen.events.push("ended"),
    },
  );
  await nextIteration();
  return { link, seen, respond };
};

const done = (id: number) => ({ kind: "done" as const, id });

describe("LocalLink", () => {
  it("copies messages in both directions, and delivers responses in a later turn", async () => {
    const { link, seen, respond } = await openLink();
    const request = { kind: "status", id: 1 };
    const response = done(1);
    link.send(request);
    respond(response);
    request.id = response.id = 2;
    expect(seen.responses).toEqual([]);
    await nextIteration();
    expect(seen).toEqual({ requests: [{ kind: "status", id: 1 }], responses: [done(1)], events: ["open"] });
  });

  it("signals back-pressure while a paused client has a large backlog, and then delivers in order", async () => {
    const { link, seen, respond } = await openLink();
    link.pause();
    respond({ kind: "failed", id: 1, why: "x".repeat(slowBytes), leader: null });
    respond(done(2));
    await nextIteration();
    expect(seen).toMatchObject({ responses: [], events: ["open", "slow"] });
    link.resume();
    await nextIteration();
    expect(seen).toMatchObject({ responses: [{ id: 1 }, { id: 2 }], events: ["open", "slow", "keeps up"] });
  });

  it("reports its end once, and forwards no messages afterwards", async () => {
    const { link, seen, respond } = await openLink();
    respond(done(1));
    link.destroy();
    link.close();
    link.send({ kind: "status", id: 2 });
    await nextIteration();
    expect(seen).toEqual({ requests: [], responses: [], events: ["open", "closed", "ended"] });
  });
});
