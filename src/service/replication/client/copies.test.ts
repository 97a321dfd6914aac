import { expect, it } from "vitest";
import type { LeaderHint } from "../service-messages.ts";
import { PlayedServers, servers, tickMs } from "../test-support/played-servers.ts";
import { runBytesMax } from "./client-state.ts";

const resendTicks = 30;
const all = [0, 1, 2, 3];

/** A client that has sent four large commands to server 1. */
const loaded = () => {
  const client = new PlayedServers({ resendMs: resendTicks * tickMs });
  for (const server of servers) client.connect(server);
  for (const call of all) client.node.request("execute", call, new Uint8Array(runBytesMax));
  /** The server and the sequence number of each command that was sent since the last call. */
  const sent = () => {
    client.node.machine.settle();
    return client.requests
      .splice(0)
      .flatMap(({ to, message }) => (message.kind === "execute" ? [[to, message.run.first] as const] : []));
  };
  const tick = () => {
    client.node.fireNext(Number.MAX_VALUE);
    return sent();
  };
  const refuse = (from: number, first: number, hint: LeaderHint) =>
    client.reply(from, { kind: "commands refused", session: 1, first, count: 1, why: "not leader", ...hint });
  /** A tick in which a server has answered a query. */
  const busyTick = (server: number) => {
    client.reply(server, { kind: "results", index: 1, ids: [], results: [] });
    return tick();
  };
  sent();
  client.reply(1, { kind: "opened", token: 1, session: 1, commandsMax: 8 });
  expect(sent()).toEqual(allTo(1));
  return { client, sent, tick, busyTick, refuse };
};

/** The same client after server 1 was silent. Server 2 has received only the first command. */
const probing = () => {
  const run = loaded();
  expect([run.tick(), run.tick()]).toEqual([[], [[2, 0]]]);
  return run;
};

const allTo = (server: number) => all.map((sequence) => [server, sequence]);

it("a slow leader gets no second copy before `resendMs`, and a follower gets one command at a time", () => {
  const { sent, tick, refuse } = loaded();
  const resentAt: number[] = [];
  for (let ticks = 1; ticks <= resendTicks + 2; ticks++) {
    const requests = tick();
    expect(requests.filter(([to]) => to !== 1).length).toBeLessThanOrEqual(1);
    for (const [to, sequence] of requests) if (to !== 1) refuse(to, sequence, { leader: 1 });
    if ([...requests, ...sent()].some(([to]) => to === 1)) resentAt.push(ticks);
  }
  expect(resentAt.length).toBeGreaterThan(0);
  expect(resentAt[0]).toBeGreaterThanOrEqual(resendTicks);
});

it("a new leader that answers the probe gets the other commands at once, before newer ones", () => {
  const { client, sent } = probing();
  client.node.request("execute", 4, null);
  expect(sent()).toEqual([]);
  client.reply(2, { kind: "executed", session: 1, first: 0, ends: [{ kind: "answer", answer: null }] });
  expect(sent()).toEqual([1, 2, 3, 4].map((sequence) => [2, sequence]));
});

it("a new leader that a follower names gets all commands at once", () => {
  const { sent, refuse } = probing();
  refuse(2, 0, { leader: 3 });
  expect(sent()).toEqual(allTo(3));
});

it("a leader that stepped down and was elected again gets all commands again", () => {
  const { client, sent } = loaded();
  client.reply(1, { kind: "redirect", leader: 1 });
  expect(sent()).toEqual(allTo(1));
});

it("a new connection gets all commands again", () => {
  const { client, sent, refuse } = loaded();
  client.connect(1, false);
  expect(sent()).toEqual(allTo(2));
  client.connect(1);
  refuse(2, 0, { leader: 1 });
  expect(sent()).toEqual(allTo(1));
});

it("a follower that is asked to forward gets all commands again, once", () => {
  const { client, sent, busyTick, refuse } = loaded();
  client.connect(1, false);
  sent();
  for (const sequence of all) refuse(2, sequence, { leader: 1, forwards: true });
  expect([sent(), busyTick(2)]).toEqual([allTo(2), []]);
});

it("a follower that rejects the copy for forwarding too gets it again at the next tick", () => {
  const { sent, busyTick, refuse, client } = loaded();
  client.connect(2, false);
  refuse(1, 0, { leader: 2, forwards: true });
  sent();
  refuse(1, 0, { leader: 2, forwards: true });
  expect(busyTick(1)).toEqual([[1, 0]]);
});

it("a server that answers queries and does not reject the probe gets the other commands, once", () => {
  const { client, busyTick } = probing();
  client.node.request("execute", 4, null);
  expect([busyTick(2), busyTick(2)]).toEqual([[1, 2, 3, 4].map((sequence) => [2, sequence]), []]);
});

it("a probe ends with the last pending command", () => {
  const { client, sent } = probing();
  for (const call of all) client.node.request("cancel", call);
  client.node.request("execute", 4, null);
  expect(sent()).toEqual([[2, 4]]);
  client.node.request("execute", 5, null);
  expect(sent()).toEqual([[2, 5]]);
});

it("an overloaded leader gets a rejected command again, although the old leader has a copy", () => {
  const { client, tick } = probing();
  client.reply(2, { kind: "commands refused", session: 1, first: 0, count: 1, why: "overloaded", leader: null });
  expect(tick()).toEqual(allTo(2));
});

it("a client leaves a server that knows no leader, although it answers queries", () => {
  const { busyTick, refuse } = probing();
  refuse(2, 0, { leader: null });
  expect(busyTick(2)).toEqual([[3, 0]]);
});

it("a server that keeps replying gets unanswered commands again after `resendMs`, one in each tick", () => {
  const { busyTick } = loaded();
  for (let ticks = 1; ticks < resendTicks; ticks++) expect(busyTick(1)).toEqual([]);
  for (const sequence of all) expect(busyTick(1)).toEqual([[1, sequence]]);
  expect(busyTick(1)).toEqual([]);
});
