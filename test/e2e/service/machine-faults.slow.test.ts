import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { testCluster } from "../../../src/entries/testing.ts";
import { hashPlain53 } from "../../../src/model/index.ts";
import { ServiceConnection } from "../../../src/service/client/index.ts";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import {
  replicatedService,
  type Slicing,
  type StateMachine,
  withFiles,
} from "../../../src/service/replication/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { logText } from "../../../src/service/server/replica/event-text.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { fillingFiles } from "../../chaos/harness/filling-files.ts";
import { executedByAll } from "../../support/executed.ts";
import { until } from "../../support/until.ts";
import { quorateHere } from "../cli/command.ts";
import { faultyMachine as untyped } from "./faulty-machine.mjs";
import { LocalReplicas } from "./local-replicas.ts";

type State = { count: number; value: number; holds?: Map<number, number> };
type Machine = StateMachine<State, string, number, null, unknown>;

const inTransactions = untyped as unknown as Machine;
const faultyMachine = executedByAll(inTransactions);

const start = async (machine: Machine, { replicas = 1, ...more }: Parameters<typeof LocalReplicas.start>[0] = {}) => {
  const lines: (string | null)[] = [];
  const local = await LocalReplicas.start({
    replicas,
    service: replicatedService(machine, { hashEvery: 8, replica: { snapshotEvery: 10 } }),
    raft: { entriesKept: 2 },
    onEvent: (event) => lines.push(logText(event)),
    ...more,
  });
  const { clusterFile } = local.cluster;
  const client = await ServiceConnection.open<string, number, null, { count: number; failures: number }>({
    cluster: clusterFile,
    timeoutMs: 60_000,
  });
  return {
    local,
    client,
    lines,
    status: (id = 0) => local.servers.get(id)!.status(),
    async send(count: number) {
      for (let sent = 0; sent < count; sent++) await client.execute("count");
    },
    async restart(id = 0) {
      await local.stopOne(id);
      await local.startOne(id);
    },
    async [Symbol.asyncDispose]() {
      await client.close();
      await local[Symbol.asyncDispose]();
      expect(local.failures).toEqual([]);
    },
  };
};

const inOneChunk: Slicing<State> = {
  view: (state) => ({ ...state }),
  slice: (view) => ({ chunk: view, next: null }),
  restore: (_state, chunk) => ({ ...(chunk as State) }),
};
const hashed = { ...faultyMachine, hash: ({ count }: State) => count };

describe.concurrent("a state that can't be saved", () => {
  it.for<[string, Machine, string]>([
    ["NaN", faultyMachine, "state.value: NaN is not plain data"],
    ["Date", faultyMachine, "state.value: an instance of Date"],
    ["an integer key", faultyMachine, 'state.value["7"]: an integer-like key'],
    ["a cycle", faultyMachine, "or a cycle"],
    ["a list of 98", faultyMachine, "deeper than 100 levels"],
    ["NaN", hashed, "state.value: NaN"],
    ["NaN", { ...faultyMachine, slicing: inOneChunk }, "chunk.value: NaN"],
    ["Date", withFiles(() => ({ ...hashed, slicing: inOneChunk, checkpointing: inOneChunk })), "chunk.value: an inst"],
    [
      "Date",
      { ...hashed, slicing: { ...inOneChunk, view: (state) => ({ ...state, text: state.value.toFixed(1) }) } },
      'the machine "faulty" fails in a snapshot: state.value.toFixed is not a function',
    ],
    ["a sparse array", faultyMachine, "state.value[0]: a hole"],
    ["a revoked proxy", faultyMachine, "has been revoked"],
  ])("%s raises the alarm, also after a restart, until a command repairs it (%#)", async ([value, machine, cause]) => {
    await using cluster = await start(machine);
    await cluster.client.execute(value);
    await cluster.send(25);
    await cluster.restart();
    await cluster.send(1);
    expect(await until(() => cluster.status().stateFault)).toContain(cause);
    expect(cluster.status().snapshot).toBe(0);
    await cluster.client.execute("repair");
    await until(() => cluster.status().snapshot > 0);
    expect(cluster.status().stateFault).toBeNull();
    await cluster.restart();
    expect(await cluster.client.query(null)).toMatchObject({ count: 28 });
  });

  it("the log and the metrics show the alarm before any snapshot is due, and the log shows its end", async () => {
    await using cluster = await start(faultyMachine);
    await cluster.client.execute("NaN");
    await until(() => cluster.lines.some((line) => /^ALARM: .* state\.value: NaN/.test(line ?? "")));
    const { host, port } = readReplicaConfiguration(cluster.local.cluster.replicaFiles.get(0)!).admin!;
    expect(await (await fetch(`http://${host}:${port}/metrics`)).text()).toContain("\nquorate_state_fault 1\n");
    expect(cluster.status().stateHash).toBe(hashPlain53({ count: 1, value: Number.NaN, dueMs: null, failures: 0 }));
    await cluster.client.execute("repair");
    await until(() => cluster.lines.includes("the alarm of the state machine has ended"));
  });

  it("a follower that lags catches up from the last snapshot and the uncut log", async () => {
    await using cluster = await start(faultyMachine, { replicas: 3 });
    // The deepest state that raises no alarm must fit into the log's records and the messages.
    await cluster.client.execute("a list of 92");
    const lagging = [0, 1, 2].find((id) => cluster.status(id).role !== "leader")!;
    await cluster.local.stopOne(lagging);
    await cluster.send(30);
    await cluster.client.execute("Date");
    await cluster.send(30);
    await cluster.local.startOne(lagging);
    expect(await until(() => cluster.status(lagging).stateFault)).toContain("Date");
    const { snapshot } = cluster.status(lagging);
    expect(cluster.lines.join("\n")).toContain("has received a snapshot");
    await cluster.client.execute("repair");
    for (const id of [0, 1, 2]) await until(() => cluster.status(id).snapshot > snapshot + 30);
    await until(() => new Set([0, 1, 2].map((id) => cluster.status(id).stateHash)).size === 1);
  });

  it("if the uncut log fills the disk, the replica serves reads, and takes a repair that may use the reserve", async () => {
    const disk = fillingFiles(nodeFiles, DiskFullError);
    await using cluster = await start(faultyMachine, { storage: { files: disk.files, segmentBytes: 64 * 1024 } });
    await cluster.client.execute("NaN");
    await cluster.send(20);
    await sleep(1_500);
    disk.setSpace("full");
    const write = () => cluster.client.execute("x".repeat(10_000)).catch((error) => error.why);
    await until(async () => (await write()) === "disk full");
    expect(cluster.status()).toMatchObject({ snapshot: 0, stateFault: expect.stringContaining("NaN") });
    const { count } = await cluster.client.query(null);
    expect(await cluster.client.execute("repair")).toBe(count + 1);
    await until(() => cluster.status().snapshot > 0);
    await cluster.restart();
    expect(await cluster.client.query(null)).toMatchObject({ count: count + 1 });
  });

  it.for<[(state: State) => number, string]>([
    [({ value }) => value, "hash: NaN is not plain data"],
    [({ value }) => Number(BigInt(value)), "cannot hash its state: The number NaN cannot be converted"],
    [() => Promise.reject(new Error("late")) as never, "hash returns a promise"],
    [() => new Uint8Array(1) as never, "hash must return a number"],
  ])("a custom hash that fails raises the alarm, and the status has no hash (%#)", async ([hash, cause]) => {
    const slicing = { ...inOneChunk, view: (state: State) => ({ ...state, value: 0 }) };
    await using cluster = await start({ ...faultyMachine, hash, slicing });
    await cluster.client.execute("NaN");
    await cluster.send(20);
    expect(cluster.status()).toMatchObject({ stateHash: null, stateFault: expect.stringContaining(cause) });
  });

  it.for(["view", "slice"])("an async %s raises the alarm, and an async size is left out", async (member) => {
    const fail = () => Promise.reject(new Error("late")) as never;
    await using cluster = await start({ ...faultyMachine, slicing: { ...inOneChunk, [member]: fail }, size: fail });
    await cluster.send(12);
    expect(await until(() => cluster.status().stateFault)).toContain(`slicing.${member} returns a promise`);
  });

  it("an answer fails if it is nested too deeply for a message or a snapshot", async () => {
    const apply = (_state: State, depth: string) =>
      Array.from({ length: Number(depth) }).reduce((next) => ({ next }), null) as number;
    await using cluster = await start({ ...faultyMachine, apply }, { replicas: 3 });
    await expect(cluster.client.execute("94")).rejects.toMatchObject({ why: "machine failed" });
    await until(async () => (await cluster.client.execute("93")) && cluster.status().snapshot > 0);
  });

  it("a query in parts fails if the state has no view", async () => {
    const parts = { part: () => ({ result: 1, next: 1 }), join: () => 1 };
    await using cluster = await start({ ...faultyMachine, parts });
    await cluster.client.execute("NaN");
    await expect(cluster.client.query(null)).rejects.toMatchObject({ why: "machine failed" });
  });

  it("a test cluster that ends with the alarm fails its test", async () => {
    const cluster = await testCluster(replicatedService(faultyMachine), { replicas: 1 });
    await cluster.client.execute("NaN");
    await expect(cluster.close()).rejects.toThrow("state.value: NaN");
  });
});

it.for([faultyMachine, { ...faultyMachine, slicing: inOneChunk }])(
  "a backup of a state that can't be saved is refused, with the path (%#)",
  async (machine) => {
    await using cluster = await start(machine);
    await cluster.client.execute("NaN");
    const { clusterFile } = cluster.local.cluster;
    const backup = join(dirname(clusterFile), "backup");
    const { status, stderr } = await quorateHere(["snapshot", "save", backup, "--cluster", clusterFile]);
    expect([status, stderr, existsSync(backup)]).toEqual([64, expect.stringContaining(".value: NaN"), false]);
  },
);

it("a command or query that is nested too deeply is refused, and the client goes on", async () => {
  await using cluster = await start(faultyMachine);
  for (let depth = 90; depth <= 101; depth++) {
    const deep = Array.from({ length: depth }).reduce((inner) => [inner], null) as never;
    const calls = await Promise.allSettled([cluster.client.execute(deep), cluster.client.query(deep)]);
    for (const call of calls)
      if (call.status === "rejected" || depth > 98) expect(call).toMatchObject({ reason: { name: "PlainDataError" } });
  }
  await cluster.send(1);
});

/** The entries that an idle service writes in a second. With a deadline that is due, it would write ten. */
const idleEntries = async (cluster: Awaited<ReturnType<typeof start>>, id = 0) => {
  const before = cluster.status(id).applied;
  await sleep(1_000);
  return cluster.status(id).applied - before;
};

describe.concurrent("timers that fail", () => {
  it("the changes of a passTime that throws stay, on all replicas and in a replay, and it causes no entries", async () => {
    await using cluster = await start(faultyMachine, { replicas: 3 });
    await cluster.client.execute("deadline");
    expect(await until(() => cluster.status().stateFault)).toContain('"faulty" fails in passTime: no such user');
    expect(await idleEntries(cluster)).toBeLessThan(3);
    await cluster.client.execute("NaN");
    await until(() => /NaN.*no such user/.test(cluster.status().stateFault!));
    await cluster.send(24);
    await cluster.client.execute("repair");
    const result = await cluster.client.query(null);
    expect(result.failures).toBeGreaterThan(26);
    await cluster.restart();
    await cluster.client.execute("count");
    const stateHash = hashPlain53({ count: 28, value: 0, dueMs: null, failures: result.failures });
    for (const id of [0, 1, 2])
      await until(() => cluster.status(id).stateHash === stateHash && cluster.status(id).stateFault === null);
    expect(cluster.lines.join("\n")).toMatch(/the state machine failed: .*no such user/);
  });

  it.for<[(state: State) => unknown, string | null]>([
    [() => undefined, null],
    [() => null, null],
    [() => Math.min(), null],
    [() => Number.NaN, "but not NaN"],
    [() => new Date(0), "but not a value of type object"],
    [({ holds }) => holds!.size, "fails in dueMs: Cannot read properties of undefined"],
  ])("nothing is due if dueMs is %s", async ([dueMs, cause]) => {
    await using cluster = await start({ ...faultyMachine, dueMs: dueMs as () => number });
    await cluster.send(1);
    expect(await idleEntries(cluster)).toBeLessThan(3);
    expect(cluster.status().stateFault).toEqual(cause && expect.stringContaining(cause));
  });

  it("an async function that throws is logged, and neither ends the process nor causes entries", async () => {
    const fail = (where: string) => () => Promise.reject(new Error(`in ${where}`)) as never;
    await using cluster = await start({
      ...faultyMachine,
      apply: fail("apply"),
      passTime: fail("passTime"),
      dueMs: () => 0,
    });
    await expect(cluster.client.execute("count")).rejects.toMatchObject({ why: "machine failed" });
    await until(() => ["in apply", "in passTime"].every((text) => cluster.lines.join().includes(text)));
    expect(cluster.status().stateFault).toContain("must not be async");
    expect(await idleEntries(cluster)).toBeLessThan(3);
  });
});

describe.concurrent("with transactions", () => {
  it.for(["NaN", "Date", "an integer key", "a sparse array", "a revoked proxy"])(
    "a command that stores %s has no effect, and raises no alarm",
    async (value) => {
      await using cluster = await start(inTransactions);
      await expect(cluster.client.execute(value)).rejects.toMatchObject({ why: "machine failed", happened: "no" });
      expect(await cluster.client.execute("count")).toBe(1);
      expect(cluster.status().stateFault).toBeNull();
    },
  );

  it("a passTime that throws has no effect, raises the alarm at all replicas, and causes no entries", async () => {
    await using cluster = await start(inTransactions, { replicas: 3 });
    await cluster.client.execute("deadline");
    for (const id of [0, 1, 2]) expect(await until(() => cluster.status(id).stateFault)).toContain("fails in passTime");
    expect(await idleEntries(cluster)).toBeLessThan(3);
    await cluster.client.execute("repair");
    await cluster.send(1);
    expect(await cluster.client.query(null)).toEqual({ count: 3, failures: 0 });
    for (const id of [0, 1, 2]) await until(() => cluster.status(id).stateFault === null);
  });

  it("an initial state that is not plain data raises the alarm, and transactions begin after its repair", async () => {
    const init = () => ({ ...inTransactions.init(), value: Number.NaN });
    await using cluster = await start({ ...inTransactions, init }, { replicas: 3 });
    await cluster.send(2);
    expect(cluster.status()).not.toHaveProperty("stateVersion");
    expect(await until(() => cluster.status().stateFault)).toContain("state.value: NaN");
    await cluster.client.execute("repair");
    for (const id of [0, 1, 2]) await until(() => cluster.status(id).stateVersion === 1 && cluster.status(id).snapshot);
    expect(await cluster.client.execute("count")).toBe(4);
  });

  it("the deepest answer fits into the log and its messages", async () => {
    const apply = (_state: State, depth: string) =>
      Array.from({ length: Number(depth) }).reduce((next) => ({ next }), null) as number;
    await using cluster = await start({ ...inTransactions, apply }, { replicas: 3 });
    await expect(cluster.client.execute("91")).rejects.toMatchObject({ happened: "no" });
    await until(async () => (await cluster.client.execute("90")) && cluster.status().snapshot > 0);
  });
});

describe.concurrent("faults that stop a replica", () => {
  it.for<[string, Machine, Error]>([
    ["a storage error in passTime", faultyMachine, Object.assign(new Error("broken"), { code: "STORAGE_FAILED" })],
    ["any error in the store's passTime", keyValueMachine() as unknown as Machine, new Error("broken")],
  ])("%s", async ([_name, machine, error]) => {
    let isBroken = false;
    const passTime = () => {
      if (isBroken) throw error;
    };
    await using cluster = await start({ ...machine, passTime });
    await cluster.client.execute("count");
    isBroken = true;
    void cluster.client.execute("count").catch(() => undefined);
    expect((await until(() => cluster.local.failures.shift())).message).toContain("broken");
  });

  it("an async init", async () => {
    await expect(start({ ...faultyMachine, init: async () => ({}) } as never)).rejects.toThrow(
      "init returns a promise",
    );
  });

  it.for<[string, Slicing<State>["restore"]]>([
    ["JSON", () => JSON.parse("{")],
    ["slicing.restore returns a promise", (state) => Promise.resolve(state) as never],
  ])("an error in the restore of a snapshot: %s", async ([cause, restore]) => {
    await using cluster = await start({ ...faultyMachine, slicing: { ...inOneChunk, restore } });
    await cluster.send(12);
    await until(() => cluster.status().snapshot > 0);
    const refusal = await cluster.restart().catch((error) => error);
    expect((refusal ?? (await until(() => cluster.local.failures[0]))).message).toContain(cause);
    cluster.local.failures.length = 0;
  });
});
