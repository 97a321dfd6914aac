import { expect, it } from "vitest";
import {
  bytesOf,
  type ChangesRequest,
  type KeyValueOperation,
  type StoreCommand,
  type StoreEvent,
} from "../../../src/store/index.ts";
import { RandomStore } from "../../support/store-requests.ts";
import { EtcdGateway } from "./etcd-gateway.ts";
import { answerOfEtcd, eventsOfEtcd, leaseOfEtcd } from "./translation.ts";

const rounds = 400;
const operationsPerRound = 250;

/** Sends a command to both stores and compares the responses. Returns its kind and outcome. */
const compareAnswers = async (etcd: EtcdGateway, store: RandomStore, command: StoreCommand): Promise<string> => {
  const theirs = await answerOfEtcd(etcd, command, store.state.coordination!.lastLease + 1);
  const { kind, ...fields } = command;
  const ours = kind === "range" ? store.read(fields as typeof command) : store.apply(command);
  expect(ours.kind === "refused" ? { kind: ours.kind, why: ours.why } : ours, JSON.stringify(command)).toEqual(theirs);
  return `${kind}: ${ours.kind === "refused" ? ours.why : "done"}`;
};

const eventsOfStore = ({ machine, state }: RandomStore, request: ChangesRequest): unknown => {
  const events: StoreEvent[] = [];
  for (let { after } = request; after < state.revision; ) {
    const result = machine.query(state, { ...request, after });
    if (result.kind !== "changes") return result.kind === "refused" && result.oldest;
    events.push(...result.events);
    after = result.until;
  }
  return JSON.parse(JSON.stringify(events, (_name, value) => (value instanceof Uint8Array ? bytesOf(value) : value)));
};

const compareWatches = async (etcd: EtcdGateway, store: RandomStore): Promise<string> => {
  const keys = store.oneIn(2) ? { key: "\x01", end: "\0" } : store.boundedKeys();
  const only = store.random.pick([undefined, undefined, "put", "delete"] as const);
  const from = store.revision();
  // etcd 3.4 drops the deletions and previous values at exactly the compacted revision.
  const after = from === store.state.coordination!.compacted ? from : from - 1;
  const request: ChangesRequest = { kind: "changes", keys, after, previous: store.oneIn(2), ...(only && { only }) };
  // etcd's stream doesn't end, so one of these two events marks where to stop reading.
  await compareAnswers(etcd, store, { kind: "put", key: keys.key, value: "" });
  await compareAnswers(etcd, store, { kind: "delete", key: keys.key });
  const theirs = await eventsOfEtcd(etcd, request, store.state.revision - (only === "put" ? 1 : 0));
  expect(eventsOfStore(store, request), JSON.stringify(request)).toEqual(theirs);
  return `watch: ${typeof theirs === "number" ? "compacted" : "done"}`;
};

it("100,000 random operations have the same responses as in etcd, field by field", async () => {
  await using etcd = await EtcdGateway.start();
  const store = new RandomStore(1, { partEntriesMax: 2, eventsMax: 5, changesMax: 5_000 });
  const outcomes = new Set<string>();
  for (let round = 0; round < rounds; round++) {
    for (let at = 0; at < operationsPerRound; at++)
      outcomes.add(
        await compareAnswers(etcd, store, store.oneIn(4) ? { kind: "range", ...store.range() } : store.command()),
      );
    store.state = store.restored();
    outcomes.add(await compareWatches(etcd, store));
    const lease = store.lease();
    const ours = store.machine.query(store.state, { kind: "lease", lease });
    expect(ours.kind === "lease" ? { ttlMs: ours.ttlMs, keys: ours.keys } : null).toEqual(
      await leaseOfEtcd(etcd, lease),
    );
  }
  const expected = {
    done: ["put", "delete", "range", "transaction", "grant", "renew", "revoke", "compact", "watch"],
    compacted: ["range", "transaction", "compact", "watch"],
    "future revision": ["range", "transaction", "compact"],
    "lease ended": ["put", "transaction", "renew", "revoke"],
    "duplicate key": ["transaction"],
    "empty key": ["put"],
  };
  expect(outcomes).toEqual(
    new Set(Object.entries(expected).flatMap(([outcome, kinds]) => kinds.map((kind) => `${kind}: ${outcome}`))),
  );
});

it("transactions differ from those of etcd as the manual says", async () => {
  await using etcd = await EtcdGateway.start();
  const store = new RandomStore(1);
  const afterPut = (next: KeyValueOperation): KeyValueOperation => ({
    kind: "transaction",
    compare: [],
    success: [{ kind: "put", key: "a", value: "" }, next],
    failure: [],
  });
  const nested = afterPut({
    kind: "transaction",
    compare: [{ key: "a", target: "version", relation: "=", value: 1 }],
    success: [],
    failure: [],
  });
  expect(store.apply(nested)).toMatchObject({ response: { responses: [{}, { succeeded: true }] } });
  expect(await answerOfEtcd(etcd, nested)).toMatchObject({ response: { responses: [{}, { succeeded: false }] } });
  const endless = afterPut({ kind: "delete", key: "a", end: "\0" });
  expect(store.apply(endless)).toMatchObject({ why: "duplicate key" });
  expect(await answerOfEtcd(etcd, endless)).toMatchObject({ kind: "done" });
});
