import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";

let local: LocalReplicas;

beforeAll(async () => {
  local = await LocalReplicas.start({ replicas: 1 });
});
afterAll(() => local[Symbol.asyncDispose]());

const run = (line: string, ...more: readonly string[]) =>
  quorateHere([...line.split(" "), ...more, "--data", local.cluster.directory]);

it("kv cas sets a key only if it is absent, or has the expected value", async () => {
  expect(await run("kv cas owner ann --absent")).toMatchObject({ status: 0, stdout: "set\n" });
  for (const line of ["kv cas owner bob --absent", "kv cas owner cy bob"])
    expect(await run(line)).toMatchObject({ status: 1, stdout: expect.stringContaining("not set") });
  expect((await run("kv cas owner ann cy")).status).toBe(0);
  expect((await run("kv get owner --serializable")).stdout).toBe("cy\n");
});

it("kv del deletes one key, and kv get then exits with 1", async () => {
  for (const key of ["gone", "gone/not"]) await run(`kv put ${key} 1`);
  expect((await run("kv del gone")).status).toBe(0);
  expect((await run("kv get gone")).status).toBe(1);
  expect((await run("kv get gone/not")).status).toBe(0);
});

it("kv get --prefix lists the keys in their order, up to --limit", async () => {
  for (const key of ["c", "a", "b"]) await run(`kv put list/${key} ${key}`);
  expect((await run("kv get list/ --prefix --limit 2")).stdout).toBe("list/a\ta\nlist/b\tb\n");
});

it("kv put --file and kv get --out keep bytes that are not text", async () => {
  const [from, to] = [join(local.cluster.directory, "from"), join(local.cluster.directory, "to")];
  writeFileSync(from, Buffer.from([0, 255, 10, 128]));
  await run("kv put logo --file", from);
  await run("kv get logo --out", to);
  expect(readFileSync(to)).toEqual(readFileSync(from));
});

it("log dump lists the writes of a replica, and prints their values only with --values", async () => {
  await run("kv put confidential 1");
  const dump = async (...flags: readonly string[]) =>
    (await quorateHere(["log", "dump", local.cluster.replicaFiles.get(0)!, ...flags])).stdout;
  const [plain, withValues] = [await dump(), await dump("--values")];
  expect(plain).toMatch(/^segment \d+ .*\n {2}batch at .*\n {4}append /s);
  expect(plain).not.toContain("confidential");
  expect(withValues).toContain("confidential");
  const lines = (await dump("--json")).trim().split("\n");
  const first = (kind: string) => JSON.parse(lines.find((line) => line.includes(`"kind":"${kind}"`))!);
  const [segment, batch, append] = ["segment", "batch", "append"].map(first);
  expect(plain.split("\n")).toEqual(
    expect.arrayContaining([
      `segment ${segment.sequence}  ${segment.file}`,
      `  batch at ${batch.position}, ${batch.frames} steps, synced before: ${batch.synced}`,
      `    append ${append.path} ${append.name}[${append.index}]  ${append.bytes} bytes`,
    ]),
  );
});
