import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";

const digits = /warning: new revisions have 16 digits.*Lua/;
const fencing = /warning: .*fencing tokens repeat/;

const put = async ({ cluster }: LocalReplicas): Promise<number> => {
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile });
  return await client.put("a", "1");
};

const run = ({ cluster }: LocalReplicas, ...args: string[]) => quorateHere([...args, "--data", cluster.directory]);

it("a restore takes any revision above the snapshot's, and says what each choice risks", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  const file = join(local.cluster.directory, "saved");
  expect([await put(local), await put(local)]).toEqual([2, 3]);
  await run(local, "snapshot", "save", file);
  await local.stopOne(0);
  const restore = (...flags: string[]) => {
    rmSync(join(local.cluster.directory, "replica-0"), { recursive: true });
    return run(local, "snapshot", "restore", file, ...flags);
  };
  expect(await restore()).toMatchObject({ status: 0, stderr: expect.stringMatching(digits) });
  expect(await restore("--revision", "3")).toMatchObject({ status: 64, stderr: expect.stringContaining("from 4 to") });
  const { stderr } = await restore("--revision", "4");
  expect([fencing.test(stderr), digits.test(stderr)]).toEqual([true, false]);
  await local.startOne(0);
  expect(await put(local)).toBe(5);

  await local.stopOne(0);
  expect((await run(local, "mark-restored")).stderr).toMatch(digits);
  expect((await run(local, "mark-restored", "--revision", "100")).stderr).toMatch(fencing);
  await local.startOne(0);
  expect(await put(local)).toBe(101);
  await local.stopOne(0);
  expect((await quorateHere(["recover", "--config", local.cluster.replicaFiles.get(0)!])).stderr).toMatch(digits);
});

it("a second import does not restore a successor again, however low its revision", async () => {
  await using old = await LocalReplicas.start({ replicas: 1 });
  await using successor = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  const file = join(old.cluster.directory, "export");
  await put(old);
  await run(old, "kv", "export", "--out", file);
  expect((await run(successor, "kv", "import", file, "--revision", "50")).stderr).toMatch(fencing);
  const revision = await put(successor);
  expect(await run(successor, "kv", "import", file, "--overwrite")).toMatchObject({ status: 0 });
  expect(await put(successor)).toBe(revision + 2);
  expect((await run(successor, "kv", "import", file, "--overwrite", "--restore")).stderr).toMatch(digits);
});
