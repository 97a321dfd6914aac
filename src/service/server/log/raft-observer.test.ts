import { expect, it } from "vitest";
import { configurationOf } from "../../consensus/raft/configuration.ts";
import type { Raft } from "../../consensus/raft/index.ts";
import { RaftObserver } from "./raft-observer.ts";

/** A leader in term 3 that has started with a log below index 10, and sends a snapshot to replica 2. */
const observing = () => {
  const lines: string[] = [];
  const observer = new RaftObserver(
    (_group, level, text) => void lines.push(`${level} ${text}`),
    () => undefined,
  );
  const follower = { node: 2, matchIndex: 4, transfer: {} };
  const s = {
    role: "leader",
    currentTerm: 3,
    said: { term: 3, leader: 0 },
    configurations: [{ index: 0, configuration: configurationOf([0, 1, 2]) }],
    leading: { progress: [null, { node: 1, matchIndex: 9, transfer: null }, follower] },
  };
  const nothing = (): void => undefined;
  const raft = observer.observed({ start: nothing, settled: nothing } as unknown as Raft<unknown, unknown>);
  const io = { disk: { entries: { end: 10 } } } as never;
  raft.start!(s as never, io);
  const beginTransfer = async (): Promise<void> => {
    observer.onMark("sends a snapshot");
    raft.settled!(s as never, io);
  };
  return { lines, observer, s, follower, beginTransfer };
};

it("only the leader logs changes, and none that its start replays", () => {
  const { observer, s } = observing();
  expect([observer.isCurrent(9), observer.isCurrent(10)]).toEqual([false, true]);
  s.role = "follower";
  expect(observer.isCurrent(10)).toBe(false);
});

it("a follower that needs a snapshot is logged once, however often its transfer starts over", async () => {
  const { lines, follower, beginTransfer } = observing();
  await beginTransfer();
  await beginTransfer();
  expect(lines).toEqual(["info replica 2 can't catch up from the log, and needs a snapshot"]);
  follower.matchIndex = 8;
  await beginTransfer();
  expect(lines).toHaveLength(2);
});
