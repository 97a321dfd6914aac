import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { ServiceConnection } from "../../src/service/index.ts";
import { readTrace } from "../../src/trace/index.ts";
import { quorateHere } from "../cli/command.ts";
import { fieldsIn } from "./json-fields.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedFile } from "./release.ts";

describe("what the release stored", () => {
  it("the client program of the release finds its keys in replicas of this build", async () => {
    await using cluster = await MixedCluster.of("key-value");
    await cluster.startAll("current");
    const { stdout, stderr } = spawnSync(process.execPath, [releasedFile("program.mjs"), cluster.cluster.clusterFile], {
      encoding: "utf8",
      timeout: 900_000,
    });
    expect(stdout + stderr).toBe("357 keys whole; put, get, list, delete, compareAndSet, errors as before\n");
    // The commands of both builds describe the same cluster.
    for (const command of ["status", "kv get new", "member list"]) {
      const [released, current] = (["released", "current"] as const).map((build) => {
        const args = [...command.split(" "), "--json", "--cluster", cluster.cluster.clusterFile];
        return fieldsIn(
          JSON.parse(execFileSync(process.execPath, [cluster.commandOf(build), ...args], { encoding: "utf8" })),
        );
      });
      expect(released!.length).toBeGreaterThan(0);
      expect(current).toEqual(expect.arrayContaining([...released!]));
    }
  });

  it("the bank has the money of each account", async () => {
    await using cluster = await MixedCluster.of("bank");
    await cluster.startAll("current");
    await using bank = await ServiceConnection.open<never, never, string, number>({
      cluster: cluster.cluster.clusterFile,
    });
    const balances = await Promise.all(["alice", "bob", "carol"].map((name) => bank.query(name)));
    expect(balances).toEqual([2, 53, 45]);
  });

  it("scripts find every field of the JSON output", async () => {
    const outputs: { readonly [command: string]: { readonly status: number; readonly fields: readonly string[] } } =
      JSON.parse(readFileSync(releasedFile("json-fields.json"), "utf8"));
    for (const [command, released] of Object.entries(outputs)) {
      const { status, stdout } = await quorateHere(command.split(" "));
      expect(status).toBe(released.status);
      expect(fieldsIn(JSON.parse(stdout))).toEqual(expect.arrayContaining([...released.fields]));
    }
  });

  it("a trace file opens and is drawn", async () => {
    const file = releasedFile("paxos.trace");
    expect(readTrace(readFileSync(file, "utf8")).events.length).toBeGreaterThan(100);
    const { status, stdout } = await quorateHere(["export", file, "--to", "svg"]);
    expect([status, stdout.length > 1_000]).toEqual([0, true]);
  });

  it("a replay string is read: its run was made by other code, which --anyway accepts", async () => {
    const string = readFileSync(releasedFile("replay.txt"), "utf8").trim();
    const refused = await quorateHere(["replay", string]);
    expect(refused).toMatchObject({ status: 64, stderr: expect.stringContaining("--anyway") });
    const { status, stdout } = await quorateHere(["replay", string, "--anyway"]);
    expect([status, stdout]).toEqual([1, expect.stringContaining("LC1-converse")]);
  });
});
