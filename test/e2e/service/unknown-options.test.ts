import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import type { TestCluster } from "../../../src/entries/testing/test-cluster.ts";
import { connect, type KeyValueClient, op } from "../../../src/service/client/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { serve } from "../../../src/service/server/serve.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { LocalReplicas } from "./local-replicas.ts";

let cluster: TestCluster<KeyValueClient>;
let kv: KeyValueClient;

beforeAll(async () => {
  cluster = await testCluster({ replicas: 1 });
  kv = cluster.client;
});
afterAll(() => cluster.close());
afterEach(() => vi.restoreAllMocks());

const warningsOf = async (run: () => unknown): Promise<unknown[]> => {
  const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  await run();
  await run();
  return emit.mock.calls.map(([message]) => message);
};

const serveWith = async (options: object): Promise<void> => {
  await using local = await LocalReplicas.start({ replicas: 1, only: [] });
  const config = readReplicaConfiguration(local.cluster.replicaFiles.get(0)!);
  await (await serve(replicatedService(keyValueMachine()), { config, onEvent: () => undefined, ...options })).close();
};

it.each<[string, object, string, (options: never) => unknown]>([
  ["put", { leaseId: 1 }, '"lease"', (options) => kv.put("a", "", options)],
  ["get", { constructor: 1 }, '"signal"', (options) => kv.get("a", "linearizable", options)],
  ["range", { prefix: true }, "in place of the key", (options) => kv.range("a", options)],
  ["list", { keyOnly: true }, '"keysOnly"', (options) => kv.list("a", options)],
  ["watch", { revision: 2 }, '"fromRevision"', (options) => kv.watch("a", options).close()],
  ["lease", { ttl: 1 }, '"ttlMs"', (options) => kv.lease(options)],
  ["lock", { timeoutMs: 1 }, "AbortSignal.timeout", async (options) => (await kv.lock("a", options)).release()],
  ["op.range", { sort: "mod" }, '"sortBy"', (options) => op.range("a", options)],
  ["commit", { singal: 1 }, '"signal"', (options) => kv.transaction().commit(options)],
  [
    "connect",
    { timeout: 1 },
    '"timeoutMs"',
    async (options: object) => (await connect({ cluster: cluster.file, ...options })).close(),
  ],
  ["close", { drain: 1 }, '"drainMs"', async (options) => (await cluster.connect()).close(options)],
  [
    "testCluster",
    { replicas: 1, replica: 5 },
    '"replicas"',
    async (options: object) => (await testCluster(options)).close(),
  ],
  [
    "replicate",
    { limits: { sessionMax: 1 } },
    '"limits.sessionsMax"',
    (options) => replicatedService(keyValueMachine(), options),
  ],
  ["serve", { onEvents: 1 }, '"onEvent"', serveWith],
  ["serve", { raft: { heartbeat: 1 } }, '"raft.heartbeatMs"', serveWith],
  ["serve", { storage: { segmentSize: 1 } }, '"storage.segmentBytes"', serveWith],
])("%s accepts the unknown option %j, and warns once", async (call, options, remedy, run) => {
  expect(await warningsOf(() => run(options as never))).toEqual([expect.stringMatching(`^${call}: .*${remedy}`)]);
});

it("an option passed inside the key selector is rejected with an error that names it", async () => {
  await expect(kv.range({ prefix: "a", limit: 1 } as never)).rejects.toThrow('not an object with the field "limit"');
});

it("known options give no warning, also where calls pass them on", async () => {
  const { signal } = new AbortController();
  const run = async () => {
    await using own = await testCluster({ replicas: 1, snapshotEvery: 10 });
    await using leader = await own.client.elect("job", "a", { signal, ttlMs: 60_000 });
    await leader.proclaim("b", { signal });
    await leader.put("a", "", { signal, lease: await own.client.lease() });
    await own.client.range("a", { signal, consistency: "serializable", sortBy: "mod" });
    ["a", "b"].map(op.delete);
  };
  expect(await warningsOf(run)).toEqual([]);
});
