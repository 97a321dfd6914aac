import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { commandWorkMax, newMeter } from "../../replication/apply/work.ts";
import { coordinationFeature } from "../../replication/entry.ts";
import { keysIn, sortable } from "../backend/table.ts";
import type { StoreCommand } from "../index.ts";
import { storeMachine } from "../kv/key-value-machine.ts";
import type { KeyValueOperation, RangeRequest } from "../kv/key-value-types.ts";
import { prefixKeys } from "../kv/prefix-keys.ts";
import { queueCandidates } from "./queue-index.ts";

const storeOf = (limits: Parameters<typeof storeMachine>[0] = {}) => {
  const machine = storeMachine(limits);
  const state = machine.init();
  machine.enable!(state, coordinationFeature);
  const apply = (command: StoreCommand): string => {
    const answer = machine.apply(state, command, { index: 0, place: 0, timeMs: 0, meter: newMeter(commandWorkMax) });
    return answer.kind === "refused" ? answer.why : answer.kind;
  };
  const read = (request: RangeRequest) => {
    const result = machine.query(state, request);
    return result.kind === "done" ? result.response : expect.unreachable();
  };
  return { state, apply, read };
};

const put = (key: string, lease = 0, value = ""): KeyValueOperation => ({ kind: "put", key, value, lease });
const all = (success: readonly KeyValueOperation[]): KeyValueOperation => ({
  kind: "transaction",
  compare: [],
  success,
  failure: [],
});

const queues = ["_locks/a/", "_locks/b/", "_locks//", "_elections/a/"];
/** Keys in the queues, at their bounds, and around them. */
const keys = [
  ...queues.flatMap((queue) => ["", "1", "2", "3", "4/5"].map((name) => queue + name)),
  ...["A", "_", "_elections/", "_elections0", "_locks/", "_locks/a", "_locks/a0", "_locks0", "_other/a/1", "a/a/1"],
];

const drawWrite = (draw: Draw): KeyValueOperation => {
  const key = () => draw.pick("key", keys);
  if (draw.chance("deletes", 0.25))
    return { kind: "delete", key: key(), ...draw.pick("end", [{}, { end: key() }, { end: key() }, { end: "\0" }]) };
  return all([...new Set(Array.from({ length: draw.pick("puts", [1, 1, 4, 12]) }, key))].map((one) => put(one)));
};

/** A read that the index serves, or one that differs from such a read in a single field. */
const drawRead = (draw: Draw, revision: number): RangeRequest => {
  const past = () => draw.between("revision", 1, revision);
  const bound = () => draw.pick("bound", [0, past()]);
  const sort = { by: "create", descending: draw.chance("descending", 0.5) } as const;
  const queue = prefixKeys(draw.pick("queue", queues));
  const served = { ...queue, sort, createRevisionMin: bound(), createRevisionMax: bound() };
  if (draw.chance("served", 0.4)) return served;
  const difference = draw.pick<Partial<RangeRequest>>("difference", [
    { sort: { ...sort, by: draw.pick("order", ["key", "version", "mod", "value"] as const) } },
    prefixKeys(draw.pick("prefix", ["_locks/", `${queue.key}4`])),
    { end: draw.pick("end", [`${queue.key}3`, "\0"]) },
    { revision: past() },
    { modRevisionMin: past() },
    { modRevisionMax: past() },
  ]);
  return { ...served, ...difference };
};

it("the index has exactly the keys of the queues, and a read through it equals one that sorts the queue", () => {
  forSeeds(40, (draw) => {
    const { state, apply, read } = storeOf();
    for (let step = 0; step < 40; step++) {
      apply(drawWrite(draw));
      const rows = read(prefixKeys("")).entries.flatMap(({ key, createRevision }) => {
        const [, queue, name] = /^(_(?:locks|elections)\/[^/]*\/)(.*)/.exec(key) ?? [];
        return queue === undefined ? [] : queue + sortable(createRevision) + name;
      });
      ensureEqual(keysIn(state.queues, "", null), rows.sort(), "the index");
      for (let reads = 0; reads < 3; reads++) {
        const request = drawRead(draw, state.revision);
        const limit = draw.between("limit", 1, 3);
        const sorted = read(request).entries;
        const first = read({ ...request, limit });
        ensureEqual([first.entries, first.more], [sorted.slice(0, limit), sorted.length > limit], "a read");
      }
    }
  });
});

it("a read with a limit visits few keys of a long queue, and is correct however many it needs", () => {
  const { state, apply, read } = storeOf();
  for (let number = 0; number < 300; number++) apply(put(`_locks/a/${number}`));
  const request = { ...prefixKeys("_locks/a/"), sort: { by: "create", descending: true } } as const;
  expect(queueCandidates(state.queues, { ...request, limit: 2 })).toHaveLength(3);
  const { entries } = read(request);
  for (const limit of [254, 255, 256, 257, 299]) {
    const { entries: first, more } = read({ ...request, limit });
    ensure(more, "more keys follow");
    ensureEqual(first, entries.slice(0, limit), "a read");
  }
});

it("a full store accepts only leased keys of queues, up to 10,000 of 4,096 bytes", () => {
  const { apply } = storeOf({ storeBytesMax: 1 });
  apply({ kind: "grant", ttlMs: 1_000 });
  const sized = (bytes: number) => put("_locks/a/x", 1, "x".repeat(bytes - "_locks/a/x".length));
  const refused = [
    put("a", 1),
    put("_locks/a", 1),
    put("_locks/a/1"),
    sized(4_097),
    all([put("_locks/a/1", 1), put("a", 1)]),
  ];
  expect(refused.map(apply)).toEqual(refused.map(() => "no space"));
  expect(apply(sized(4_096))).toBe("done");
  const joining = (from: number, count: number) =>
    all(Array.from({ length: count }, (_, at) => put(`_locks/b/${from + at}`, 1)));
  for (let from = 1; from < 9_900; from += 100) apply(joining(from, 100));
  expect([joining(9_901, 100), joining(9_901, 99), joining(10_000, 1)].map(apply)).toEqual([
    "no space",
    "done",
    "no space",
  ]);
});

it("a lease may last more than a day, unless it was granted before the first epoch", () => {
  const grant = { kind: "grant", ttlMs: 86_460_000 } as const;
  const { state, apply } = storeOf();
  expect(apply(grant)).toBe("lease");
  expect(storeMachine().apply(state, grant, { index: 0, place: 0, timeMs: 0 })).toMatchObject({ why: "malformed" });
});
