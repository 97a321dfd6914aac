import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { quorateHere } from "../cli/command.ts";
import { prepareMember } from "../processes/prepare-member.ts";
import { eventually, quorate, ReplicaProcesses, reportsAtOneIndex } from "../processes/replica-processes.ts";
import { flipAt } from "./damaged-cluster.ts";

const pageOf = async (processes: ReplicaProcesses, id: number, path: string) => {
  const response = await fetch(`http://${JSON.parse(readFileSync(processes.fileOf(id), "utf8")).admin}${path}`);
  return { status: response.status, text: await response.text() };
};

it("the command, the status, readiness and the metrics show damage, and then its repair", async () => {
  await using processes = await ReplicaProcesses.start();
  const { directory } = processes.cluster;
  await using client = await processes.client(60_000);
  await client.put("key", "a value to damage");
  await reportsAtOneIndex(client);
  const verify = (...more: readonly string[]) => quorate("directory", "verify", processes.fileOf(0), ...more);
  expect(verify().output).toContain("is in use");
  for (const id of [0, 1]) await processes.end(id);
  expect(verify()).toMatchObject({ status: 0, stdout: expect.stringContaining("no damage") });
  const segment = flipAt(join(directory, "replica-0", "log"), "a value to damage");
  expect(verify()).toMatchObject({ status: 74, stdout: expect.stringContaining(segment) });
  expect(JSON.parse(verify("--json").stdout).damage).toHaveLength(1);

  // The third replica must not vouch for the damaged one as its last leader.
  await processes.end(2);
  await Promise.all([processes.startOne(0), processes.startOne(2)]);
  expect(processes.outputOf(0)).toContain(`DAMAGE: ${segment}`);
  expect(await pageOf(processes, 0, "/health/ready")).toMatchObject({
    status: 503,
    text: expect.stringContaining("has lost synced"),
  });
  expect((await pageOf(processes, 0, "/metrics")).text).toMatch(
    /^quorate_damage_found_total 1$.*^quorate_repairing 1$/ms,
  );
  const dump = await quorateHere(["log", "dump", join(directory, "replica-0", "damaged")]);
  expect(dump).toMatchObject({ status: 74, stdout: expect.stringMatching(/^ {4}append /m) });
  const stuck = quorate("status", "--data", directory);
  expect(stuck).toMatchObject({ status: 75, stdout: expect.stringMatching(/^0 .* repairing /m) });
  expect(stuck.output).toContain("Replica 0 has lost synced log entries");

  await processes.startOne(1);
  await eventually("it is ready", async () => (await pageOf(processes, 0, "/health/ready")).status === 200);
  expect((await pageOf(processes, 0, "/metrics")).text).toMatch(/^quorate_repairing 0$/m);
  expect(quorate("status", "--strict", "--data", directory).status).toBe(0);
});

it("a replica reloads its certificates at SIGHUP, and exits with 74 for damage that it can't repair", async () => {
  await using processes = await ReplicaProcesses.start({ snapshotEvery: 10 }, 1);
  await using client = await processes.client(60_000);
  const keyFile = join(processes.cluster.directory, "certificates", "member-0.key");
  const key = readFileSync(keyFile);
  writeFileSync(keyFile, "half a key");
  process.kill(processes.pidOf(0), "SIGHUP");
  // The replica also notices changed files by itself, but reports that in other words.
  await expect.poll(() => processes.outputOf(0)).toMatch(/ERROR quorate: .*member-0\.key/);
  writeFileSync(keyFile, key);
  await client.put("key", "a value to damage".repeat(10_000));
  while ((await client.connection.status()).get(0)!.snapshot < 5) await client.put("filler", "x".repeat(100_000));
  expect(await processes.end(0, "SIGTERM")).toMatchObject({
    code: 0,
    output: expect.stringMatching(/stopping, as requested\n.*stopped\n$/s),
  });
  const path = flipAt(join(processes.cluster.directory, "replica-0", "files"), "a value to damage");
  expect(await quorateHere(["directory", "verify", processes.fileOf(0)])).toMatchObject({
    status: 74,
    stdout: expect.stringContaining(path),
  });
  const ended = processes.refusal(processes.fileOf(0));
  // After its first finding, the replica restarts itself, and serves until a read hits the damage again.
  const reading = async (): Promise<void> => {
    for (;;) await client.get("key");
  };
  reading().catch(() => undefined);
  const { code, output } = await ended;
  expect([code, output]).toEqual([74, expect.stringContaining("ERROR replica 0: has failed, and exits with code 74")]);
  expect(output).toContain(`DAMAGE: ${path}`);
});

it("a founder that has lost its log is repaired by members that joined later", async () => {
  await using processes = await ReplicaProcesses.start({}, 1);
  const { directory } = processes.cluster;
  const member = (...args: readonly string[]) => expect(quorate("member", ...args, "--data", directory).status).toBe(0);
  await using client = await processes.client(60_000);
  for (const id of [1, 2]) {
    // Enough entries that the log arrives in several messages.
    for (let count = 0; count < 40; count++) await client.put("filler", "x".repeat(100_000));
    const addresses = await prepareMember(processes, id);
    member("add", `${id}`, "--peer", addresses.peer, "--client", addresses.client);
    await processes.startOne(id);
    member("promote", `${id}`);
  }
  await client.put("key", "value");
  await processes.end(0, "SIGTERM");
  rmSync(join(directory, "replica-0", "log"), { recursive: true });
  writeFileSync(join(directory, "replica-0", "members.json"), "");
  await processes.startOne(0);
  await eventually("the repair", () => processes.outputOf(0).includes("the repair is complete"));
  await processes.end(1);
  expect(Buffer.from((await client.get("key"))!.value).toString()).toBe("value");
  expect(processes.outputOf(2)).not.toContain("removed");
});
