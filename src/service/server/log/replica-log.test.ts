import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { configurationOf } from "../../consensus/raft/configuration.ts";
import { raft } from "../../consensus/raft/raft.ts";
import { RemoteError } from "../../host/transport/remote-address.ts";
import { eventLevel, logText } from "../replica/event-text.ts";
import { ClusterLog, tickMs } from "./cluster-log.ts";
import { markLines } from "./raft-observer.ts";
import { ReplicaLog } from "./replica-log.ts";

beforeEach(() => void vi.useFakeTimers({ now: 0, toFake: ["Date", "performance", "setInterval", "clearInterval"] }));
afterEach(() => void vi.useRealTimers());

const configuration = configurationOf([0, 1, 2]);

/** Replica 0, which follows replica 1. */
const following = () => {
  const lines: string[] = [];
  const log = new ReplicaLog((event) => lines.push(`${eventLevel(event)} ${logText(event)}`));
  const cluster = new ClusterLog(0, log);
  const connect = (peer: number) => cluster.onEvent({ kind: "session opened", peer, session: 1, features: [] });
  const run = (ms: number): void => {
    for (let passedMs = 0; passedMs < ms; passedMs += tickMs) {
      vi.advanceTimersByTime(tickMs);
      cluster.tick();
    }
  };
  for (const peer of [1, 2]) connect(peer);
  cluster.onView({ term: 1, leader: 1, configuration });
  run(10_000);
  lines.length = 0;
  return { lines, log, cluster, connect, run };
};

it("an hour without a majority takes a few lines, which say who was missing and for how long", () => {
  const { lines, cluster, connect, run } = following();
  cluster.onEvent({ kind: "session ended", peer: 1, session: 1 });
  cluster.onEvent({ kind: "session ended", peer: 2, session: 1, silentMs: 6_000 });
  cluster.onView({ term: 1, leader: null, configuration });
  run(3_600_000);
  connect(2);
  cluster.onView({ term: 2, leader: 0, configuration });
  expect(lines).toEqual([
    "warn lost the connection to replica 1: it was closed",
    "warn lost the connection to replica 2: nothing arrived for 6.0 s",
    "warn lost its leader, replica 1",
    "error has had no leader for 5 s, and no majority: it is not connected to voters 1, 2",
    "info connected to replica 2 again, after 60 min",
    "info is the leader in term 2, after 60 min without a leader",
  ]);
});

it("an outage is blamed on missing voters once their silent connections end, and otherwise after 10 s", () => {
  const { lines, cluster, connect, run } = following();
  cluster.onView({ term: 1, leader: null, configuration });
  run(7_000);
  for (const peer of [1, 2]) cluster.onEvent({ kind: "session ended", peer, session: 1, silentMs: 8_000 });
  run(3_000);
  connect(1);
  run(60_000);
  expect(lines.filter((line) => line.startsWith("error"))).toEqual([
    "error has had no leader for 8 s, and no majority: it is not connected to voters 1, 2",
    "error has had no leader for 20 s, although it is connected to a majority",
  ]);
});

it.each([
  ["a restarted replica logs", 3, ["connected to replica 1"]],
  ["a replica of a new cluster leaves out", 0, []],
])("%s the connections that precede its first leader", (_, term, expected) => {
  const lines: string[] = [];
  const cluster = new ClusterLog(0, new ReplicaLog((event) => lines.push(`${logText(event)}`)));
  cluster.onView({ term, leader: null, configuration });
  cluster.onEvent({ kind: "session opened", peer: 1, session: 1, features: [] });
  expect(lines.filter((line) => line.startsWith("connected"))).toEqual(expected);
});

it("a change of voters that can't finish is logged once", () => {
  const { lines, cluster, run } = following();
  cluster.onView({ term: 1, leader: 1, configuration: { voters: [0, 2], votersOutgoing: [0, 1, 2], learners: [] } });
  run(60_000);
  expect(lines).toEqual([
    "warn the change from voters 0, 1, 2 to voters 0, 2 is unfinished: writes need a majority of both",
  ]);
});

it("a process that was suspended says so once, before the consequences", () => {
  const { lines, cluster, run } = following();
  vi.advanceTimersByTime(20_000);
  cluster.onView({ term: 2, leader: 2, configuration });
  run(3_000);
  expect(lines).toEqual([
    "warn this process did not run for up to 20.0 s: it was suspended, blocked or short of CPU",
    "info follows replica 2, the leader in term 2",
  ]);
});

it("refusals from many ports are one summary, and don't hide an election", () => {
  const { lines, log, cluster } = following();
  for (let port = 1; port <= 1_000; port++)
    log.emit({ kind: "client refused", error: new RemoteError("WHY", `[::1]:${port}`) });
  cluster.onView({ term: 2, leader: 0, configuration });
  log.flush();
  const at = "1970-01-01T00:00:10.000Z";
  expect(lines.slice(5)).toEqual([
    "info is the leader in term 2",
    `warn client refused: WHY (from [::1]:1000) [the last of 995 like it, from ${at} to ${at}]`,
  ]);
});

it("a summary of a state machine's errors counts the others as `untold`", () => {
  const counts: unknown[] = [];
  const log = new ReplicaLog((event) => counts.push(event.kind === "machine failed" && event.untold));
  for (let count = 0; count < 9; count++) log.emit({ kind: "machine failed", error: new Error("same"), untold: 0 });
  log.flush();
  expect(counts).toEqual([0, 0, 0, 0, 0, 3]);
});

it("a client's text can't begin a line, control a terminal, or push its address out of the line", () => {
  const { lines, log } = following();
  const forged = `a\r\n\u001b[2J\u0085\u2028\u202e\u2066${"😀".repeat(5_000)}`;
  log.emit({ kind: "client refused", error: new Error(`${forged} (from 10.0.0.1:5)`) });
  expect(lines[0]).toContain(String.raw`a\u000d\n\u001b[2J\u0085\u2028\u202e\u2066😀`);
  expect(lines[0]).toMatch(/^[ -~😀]{0,2020}\(from 10\.0\.0\.1:5\)$/u);
  expect(lines[0]!.length).toBeLessThan(2_020);
});

it("Raft declares every mark that has a line", () => {
  expect(raft({ repairs: "announced" }).marks).toEqual(
    expect.arrayContaining([...markLines.keys(), "sends a snapshot"]),
  );
});
