import { expect, it } from "vitest";
import type { Loose } from "../../../../test/support/loose.ts";
import { encodeCompact } from "../../../model/index.ts";
import { PlayedLog } from "../test-support/played-log.ts";

const jobs = {
  name: "jobs",
  version: 1,
  init: () => new Map(Array.from({ length: 2_000 }, (_, id) => [id, id])),
  apply(state: Loose, id: Loose) {
    if (!state.delete(id)) throw new Error("no such job");
    return state.size;
  },
  query: (state: Loose) => state.size,
};

/** A leader that has logged its base and a first decision, and has one session. */
const leader = () => {
  const log = new PlayedLog(jobs, { host: { isOneRelease: true } });
  const receive = (message: object): void => log.node.request("receive", 1, message);
  const commitAll = (): void => {
    for (log.node.machine.settle(); log.committed < log.entries.length; log.node.machine.settle()) log.commit();
  };
  const replies = (): Loose[] => log.take<[number, unknown]>("reply").map(([, message]) => message);
  log.elect(0);
  receive({ kind: "open", token: 1 });
  commitAll();
  const [{ session }] = replies();
  const execute = (first: number, ids: readonly number[]): void => {
    const run = { session, doneBelow: 0, first, count: ids.length, commands: encodeCompact(ids) };
    receive({ kind: "execute", run });
    log.node.machine.settle();
  };
  const kinds = (): unknown[] => log.entries.flatMap(({ entry }) => entry?.kind ?? []);
  return { log, receive, commitAll, replies, execute, kinds };
};

const answer = (size: number) => ({ kind: "answer", answer: size });

it("a new leader freezes the state before its epoch, and has one decision in flight", () => {
  const { execute, kinds, commitAll, replies } = leader();
  expect(kinds()).toEqual(["freeze", "epoch", "open", "base", "decision"]);
  for (const id of [0, 1, 2]) execute(id, [id]);
  expect(kinds()).toHaveLength(6);
  commitAll();
  expect(kinds()).toHaveLength(7);
  expect(replies().flatMap(({ ends }) => ends)).toEqual([1_999, 1_998, 1_997].map(answer));
});

it("a decision that an epoch has overtaken has no effect, and its commands are decided again", () => {
  const { log, execute, commitAll, replies, kinds } = leader();
  log.node.request("operate", 1, { kind: "restore", restore: { after: 0, floor: 9 } });
  execute(0, [0]);
  commitAll();
  expect(kinds().slice(5)).toEqual(["epoch", "decision", "decision"]);
  expect(replies()).toMatchObject([{ first: 0, ends: [answer(1_999)] }]);
});

it("a batch with many failures takes several decisions, and gets one reply", () => {
  const { execute, commitAll, replies, kinds } = leader();
  execute(0, [0, ...new Array(40).fill(-1), 1]);
  commitAll();
  expect(kinds().slice(5)).toEqual(["decision", "decision"]);
  const failures = new Array(40).fill({ kind: "machine failed", error: "no such job" });
  expect(replies()).toMatchObject([{ first: 0, ends: [answer(1_999), ...failures, answer(1_998)] }]);
});

it("if the leader steps down between those decisions, it refuses only the commands that had no effect", () => {
  const { log, execute, replies } = leader();
  execute(0, [0, ...new Array(40).fill(-1), 1]);
  log.refusal = "not leader";
  log.commit();
  log.node.machine.settle();
  const [{ first, ends }] = replies();
  expect([first, ends[0], ends.at(-1), ends.length]).toEqual([
    0,
    answer(1_999),
    { kind: "refused", why: "overloaded" },
    42,
  ]);
});

it("a query waits for a decision that deletes from a large Map", () => {
  const { execute, receive, commitAll, replies } = leader();
  execute(0, [0]);
  receive({ kind: "query", consistency: "serializable", ids: [7], queries: [null] });
  expect(replies()).toEqual([]);
  commitAll();
  expect(replies()).toContainEqual(expect.objectContaining({ ids: [7], results: [1_999] }));
});
