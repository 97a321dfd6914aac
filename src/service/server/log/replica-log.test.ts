import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { configurationOf } from "../../consensus/raft/configuration.ts";
import { raft } from "../../consensus/raft/raft.ts";
import { remoteError } from "../../host/transport/remote-address.ts";
import { eventLevel, logText } from "../replica/event-text.ts";
import { ClusterLog, tickMs } from "./cluster-log.ts";
import { logEventsOf } from "./log-line.ts";
import { markLines } from "./raft-observer.ts";
import { ReplicaLog } from "./replica-log.ts";

beforeEach(() => void vi.useFakeTimers({ now: 0, toFake: ["Date", "performance", "setInterval", "clearInterval"] }));
afterEach(() => void vi.useRealTimers());

const configuration = configurationOf([0, 1, 2]);
const whyUnreached = (peer: number) => `db${peer}:7600 (no answer)`;

/** Replica 0, which follows replica 1. */
const following = () => {
  const lines: string[] = [];
  const log = new ReplicaLog((event) => lines.push(`${eventLevel(event)} ${logText(event)}`));
  const cluster = new ClusterLog(0, log, whyUnreached);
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
    "warn cannot reach replica 1: db1:7600 (no answer)",
    "warn cannot reach replica 2: db2:7600 (no answer)",
    "error has had no leader for 5 s, and no majority: it is not connected to voters 1, 2",
    "info connected to replica 2 again, after 60 min",
    "info is the leader in term 2, after 60 min without a leader",
  ]);
});

it("a handover and a planned stop warn of nothing, however long the replica stays away", () => {
  const { lines, cluster, run } = following();
  cluster.onView({ term: 2, leader: null, configuration });
  cluster.onView({ term: 2, leader: 2, configuration });
  cluster.onEvent({ kind: "session ended", peer: 1, session: 1, isPlanned: true });
  run(60_000);
  expect(lines).toEqual([
    "info lost its leader, replica 1",
    "info follows replica 2, the leader in term 2, after 0 ms without a leader",
    "info replica 1 stops, as requested",
    "info cannot reach replica 1: db1:7600 (no answer)",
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
  const cluster = new ClusterLog(0, new ReplicaLog((event) => lines.push(`${logText(event)}`)), whyUnreached);
  cluster.onView({ term, leader: null, configuration });
  cluster.onEvent({ kind: "session opened", peer: 1, session: 1, features: [] });
  expect(lines.filter((line) => line.startsWith("connected"))).toEqual(expected);
});

it("a replica reports after 5 s the members that it has never reached", () => {
  const lines: string[] = [];
  const cluster = new ClusterLog(
    0,
    new ReplicaLog((event) => lines.push(`${eventLevel(event)} ${logText(event)}`)),
    whyUnreached,
  );
  cluster.onView({ term: 1, leader: 1, configuration });
  cluster.onEvent({ kind: "session opened", peer: 1, session: 1, features: [] });
  for (let second = 1; second <= 4; second++) cluster.tick();
  expect(lines.splice(0)).toEqual([
    "info the members are voters 0, 1, 2",
    "info follows replica 1, the leader in term 1",
    "info connected to replica 1",
  ]);
  cluster.tick();
  expect(lines.splice(0)).toEqual(["warn has not reached replica 2 yet: db2:7600 (no answer)"]);
  for (let second = 6; second <= 60; second++) cluster.tick();
  expect(lines).toEqual([]);
});

it("a replica that waits for its cluster to be founded says why it can't reach a voter", () => {
  const lines: (string | null)[] = [];
  const cluster = new ClusterLog(0, new ReplicaLog((event) => lines.push(logText(event))), whyUnreached);
  for (let second = 1; second <= 5; second++) cluster.tick([0, 1]);
  expect(lines).toEqual(["has not reached replica 1 yet: db1:7600 (no answer)"]);
});

it("a line is routine if every replica writes one like it for the same event", () => {
  const shown: unknown[] = [];
  const log = new ReplicaLog((event) => event.kind === "notice" && !event.isRoutine && shown.push(event.text));
  const cluster = new ClusterLog(0, log, whyUnreached);
  cluster.onView({ term: 1, leader: 1, configuration });
  cluster.onEvent({ kind: "session opened", peer: 1, session: 1, features: [] });
  cluster.onEvent({ kind: "session ended", peer: 1, session: 1 });
  cluster.onEvent({ kind: "session ended", peer: 2, session: 1, silentMs: 6_000 });
  cluster.onView({ term: 1, leader: null, configuration });
  cluster.onView({ term: 2, leader: 0, configuration });
  cluster.onView({ term: 2, leader: null, configuration: configurationOf([0, 1]) });
  cluster.tick();
  expect(shown).toEqual([
    "lost the connection to replica 2: nothing arrived for 6.0 s",
    "is the leader in term 2, after 0 ms without a leader",
    "is no longer the leader of term 2",
    "the members are now voters 0, 1",
  ]);
});

it("lines about the leader, about one peer and about a stalled disk are summarized after 50, but damage never", () => {
  const { lines, log, cluster } = following();
  log.flush();
  for (let term = 2; term < 100; term++) {
    cluster.onView({ term, leader: 1, configuration });
    cluster.onEvent({ kind: "session ended", peer: 2, session: term });
    log.emit({ kind: "disk stuck", forMs: term });
    log.emit({ kind: "disk damaged", finding: "FINDING", source: "copy" });
  }
  const counts = ["follows", "lost the connection", "disk stalled", "DAMAGE"].map(
    (text) => lines.filter((line) => line.includes(text)).length,
  );
  expect(counts).toEqual([50, 50, 50, 98]);
});

it.each([
  ["steps down without a quorum", "warn steps down, because no majority has answered it"],
  ["steps down because its disk is stuck", "warn steps down, because its disk has stalled"],
  ["hands over because its disk is full", "warn gives up the leadership, because its disk is full"],
  ["hands over because its files are damaged", "warn gives up the leadership, because its files are damaged"],
  ["installs a snapshot", "info has received a snapshot from the leader, and installs it"],
])("if Raft %s, the log says so", (mark, line) => {
  const [level, text] = markLines.get(mark)!;
  expect(`${level} ${text(null as never)}`).toBe(line);
});

it("a line on stderr has the time in UTC, the level, the replica and the text", () => {
  using write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  logEventsOf(2)({ kind: "notice", level: "warn", text: "TEXT", isRoutine: true });
  logEventsOf(2, true)({ kind: "notice", level: "warn", text: "left out", isRoutine: true });
  logEventsOf(2, true)({ kind: "notice", level: "error", text: "TEXT" });
  expect(write.mock.calls.map(([line]) => line)).toEqual([
    "1970-01-01T00:00:00.000Z WARN  replica 2: TEXT\n",
    "1970-01-01T00:00:00.000Z ERROR replica 2: TEXT\n",
  ]);
});

it("a change of voters that can't finish is logged once, after 5 s", () => {
  const { lines, cluster, run } = following();
  cluster.onView({ term: 1, leader: 1, configuration: { voters: [0, 2], votersOutgoing: [0, 1, 2], learners: [] } });
  run(4_000);
  expect(lines).toEqual([]);
  run(1_000);
  expect(lines).toHaveLength(1);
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
    log.emit({ kind: "client refused", error: remoteError("WHY", `[::1]:${port}`) });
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
  expect(raft({ repairs: "always" }).marks).toEqual(expect.arrayContaining([...markLines.keys(), "sends a snapshot"]));
});
