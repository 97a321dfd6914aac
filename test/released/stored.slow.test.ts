import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { ServiceConnection } from "../../src/client/index.ts";
import { scenarios } from "../../src/lab/index.ts";
import { runSaved } from "../../src/simulate/index.ts";
import { readTrace } from "../../src/trace/index.ts";
import { quorateHere } from "../e2e/cli/command.ts";
import { reportsAtOneIndex } from "../e2e/processes/replica-processes.ts";
import { fieldsIn } from "./json-fields.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedFile, releases } from "./release.ts";

const text = (bytes: Uint8Array | undefined) => bytes && Buffer.from(bytes).toString();

const expectReleasedFields = async (cluster: MixedCluster, commands: readonly string[]) => {
  for (const command of commands) {
    const released = fieldsIn(await cluster.json("released", ...command.split(" ")));
    expect(released.length).toBeGreaterThan(0);
    expect(fieldsIn(await cluster.json("current", ...command.split(" ")))).toEqual(
      expect.arrayContaining([...released]),
    );
  }
};

describe("data stored by 0.1.0", () => {
  it("the 0.1.0 client reads its stored keys from current replicas", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "key-value");
    await cluster.startAll("current");
    const { stdout, stderr } = spawnSync(
      process.execPath,
      [releasedFile("0.1.0", "program.mjs"), cluster.cluster.clusterFile],
      {
        encoding: "utf8",
        timeout: 900_000,
      },
    );
    expect(stdout + stderr).toBe("357 keys whole; put, get, list, delete, compareAndSet, errors as before\n");
    await expectReleasedFields(cluster, ["status", "kv get new", "member list"]);
  });

  it("a bank stored by 0.1.0 keeps the balance of each account", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "bank");
    await cluster.startAll("current");
    await using bank = await ServiceConnection.open<never, never, string, number>({
      cluster: cluster.cluster.clusterFile,
    });
    const balances = await Promise.all(["alice", "bob", "carol"].map((name) => bank.query(name)));
    expect(balances).toEqual([2, 53, 45]);
  });
});

describe("data stored by 0.2.0", () => {
  it("a store written by 0.2.0 keeps its keys, history, leases and held lock", async () => {
    await using cluster = await MixedCluster.of("0.2.0", "key-value");
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    expect(await kv.range({ prefix: "" })).toMatchObject({ count: 304, revision: 309 });
    expect(text((await kv.range("colour", { revision: 4 })).entries[0]?.value)).toBe("green");
    await expect(kv.range("colour", { revision: 2 })).rejects.toMatchObject({ oldestRevision: 3 });
    expect(await kv.leases.list()).toEqual([1, 2]);
    expect(await kv.get("leased")).toMatchObject({ lease: 1 });
    expect(await kv.tryLock("job")).toBeNull();
    await kv.leases.revoke(2);
    expect((await kv.lock("job")).token).toBeGreaterThan(309);
    await expectReleasedFields(cluster, [
      "status",
      "kv get leased",
      "kv get c --prefix",
      "kv put a b",
      "kv watch colour --from 4 --previous --limit 1",
      "lease grant 60",
      "lease renew 1",
      "lease show 1",
      "lease list",
      "member list",
    ]);
  });

  it.each([
    ["key-value", 2_483_000_621_433_002],
    ["pbft", 3_472_545_665_643_354],
  ] as const)("the log of %s replays to the hash that the release had", async (data, hash) => {
    await using cluster = await MixedCluster.of("0.2.0", data);
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    expect(text((await kv.get("text"))?.value)).toBe("ü€😀\r\n");
    expect(new Set((await reportsAtOneIndex(kv)).map(({ stateHash }) => stateHash))).toEqual(new Set([hash]));
  });

  it("a backup from 0.2.0 is imported without its leased keys", async () => {
    await using cluster = await MixedCluster.of("0.1.0", "key-value");
    await cluster.startAll("current");
    await using kv = await cluster.client("current");
    await kv.deleteRange({ prefix: "" });
    const imported = await cluster.json("current", "kv", "import", releasedFile("0.2.0", "backup.jsonl"));
    expect(imported).toMatchObject({ count: 302, skipped: 2 });
    expect(text((await kv.get("text"))?.value)).toBe("ü€😀\r\n");
    expect([...(await kv.get(new Uint8Array([255])))!.value]).toEqual([0, 255]);
  });

  it.each(["steps 1", "steps 2"])("a run that is saved as %s violates its property again", (format) => {
    // The formats differ in the names of numbered processes only, and this scenario has none.
    const steps = readFileSync(releasedFile("0.2.0", "steps.json"), "utf8").replace("steps 2", format);
    const lamport = scenarios.find(({ id }) => id === "clocks/lamport")!;
    expect(runSaved(lamport, steps)).toMatchObject([{ property: "LC1-converse" }]);
  });
});

describe.each(releases)("output of %s", (release) => {
  it("every JSON field is still printed", async () => {
    const outputs: { readonly [command: string]: { readonly status: number; readonly fields: readonly string[] } } =
      JSON.parse(readFileSync(releasedFile(release, "json-fields.json"), "utf8"));
    for (const [command, released] of Object.entries(outputs)) {
      const { status, stdout } = await quorateHere(command.split(" "));
      expect(status).toBe(released.status);
      expect(fieldsIn(JSON.parse(stdout))).toEqual(expect.arrayContaining([...released.fields]));
    }
  });

  it("a trace file of an earlier release opens and is drawn", async () => {
    const file = releasedFile(release, "paxos.trace");
    expect(readTrace(readFileSync(file, "utf8")).events.length).toBeGreaterThan(100);
    const { status, stdout } = await quorateHere(["export", file, "--to", "svg"]);
    expect([status, stdout.length > 1_000]).toEqual([0, true]);
  });

  it("a replay string of an earlier release is refused, but replays with --anyway", async () => {
    const string = readFileSync(releasedFile(release, "replay.txt"), "utf8").trim();
    const refused = await quorateHere(["replay", string]);
    expect(refused).toMatchObject({ status: 64, stderr: expect.stringContaining("--anyway") });
    const { status, stdout } = await quorateHere(["replay", string, "--anyway"]);
    expect([status, stdout]).toEqual([1, expect.stringContaining("LC1-converse")]);
  });
});
