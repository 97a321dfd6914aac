import { readFileSync } from "node:fs";
import { KeyValueClient, ServiceConnection } from "quorate/client";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { addressText, type ReplicaReport, readClusterFile } from "../../../src/service/wire/index.ts";
import { changeFile } from "../../released/release.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { commandAnswer, expectTranscript } from "./transcript.ts";

let local: LocalReplicas;

beforeAll(async () => {
  local = await LocalReplicas.start();
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => local[Symbol.asyncDispose]());

const reportOf = (member: number) => ({
  member,
  pid: 100 + member,
  role: member === 1 ? "leader" : "follower",
  leader: 1,
  term: 3,
  commit: 8,
  applied: 8,
  hashedAt: 7,
  stateHash: 0xabc,
  divergedAt: null,
  version: "1.2.3",
  stateSize: { entries: 4, bytes: 5 },
  configuration: { voters: [0, 1, 2], votersOutgoing: [], learners: [] },
  spaceLow: false,
  damageFound: 6,
  unreached: [],
  syncPendingMs: 1_000,
  start: `start ${member}`,
});

// After "with", a request lists how the reports of replicas differ from healthy ones. Null is no report.
it("quorate status answers as in its transcript", async () => {
  const endpoints = readClusterFile(local.cluster.clusterFile).members.map(({ client }) => addressText(client));
  await expectTranscript("status", async (request) => {
    const [line = "", json = "{}"] = request.split(" with ");
    const changes = JSON.parse(json);
    const reports = [0, 1, 2].map((id) => [id, changes[id] === null ? null : { ...reportOf(id), ...changes[id] }]);
    vi.spyOn(ServiceConnection.prototype, "status").mockResolvedValue(new Map(reports as [number, ReplicaReport][]));
    const answer = (await commandAnswer(local, line)).replace(/ {2,}/g, "  ");
    // The table is shown only where it differs from the first one.
    const shown =
      request === "status"
        ? answer
        : answer.replace(
            /^(test: replica 1 leads\n\n|id {2}.*\n|\n4 items, size 5 bytes\nversion 1\.2\.3\n|.* (leader|follower) {2}3 {2}8 {2}0+abc\n)/gm,
            "",
          );
    return endpoints.reduce((text, endpoint, id) => text.replaceAll(endpoint, `ADDRESS${id}`), shown);
  });
});

it("quorate status --strict passes a cluster under load, and fails while a replica is cut off from its peers", async () => {
  await using cluster = await LocalReplicas.start();
  await using client = await KeyValueClient.open({ cluster: cluster.cluster.clusterFile, timeoutMs: 60_000 });
  let isLoading = true;
  const writers = Array.from({ length: 100 }, async () => {
    while (isLoading) await client.put("key", "value");
  });
  await expect.poll(() => commandAnswer(cluster, "status --strict")).not.toContain("quorate:");
  isLoading = false;
  await Promise.all(writers);

  const file = cluster.cluster.replicaFiles.get(2)!;
  const { members } = JSON.parse(readFileSync(file, "utf8"));
  const { peer } = members[2];
  members[2].peer = "127.0.0.1:0";
  await cluster.stopOne(2);
  changeFile(file, { members });
  await cluster.startOne(2);
  await client.put("key", "value");
  const answer = await commandAnswer(cluster, "status --strict");
  expect(answer).toMatch(/replica [01] leads.*Replica 2 does not follow the leader\..*\[exit 75\]/s);
  expect(answer).toContain(`Replica 0 cannot reach replica 2: ${peer} (connect ECONNREFUSED ${peer}).`);
});

it("quorate status --strict exits with 75 while a replica is stopped", async () => {
  await local.stopOne(2);
  await expect
    .poll(() => commandAnswer(local, "status"))
    .toMatch(/unreachable: 2\. quorate: Replica 2: 127\.0\.0\.1:\d+ \(connect ECONNREFUSED /);
  expect(await commandAnswer(local, "status --strict")).toMatch(/\[exit 75\]\n$/);
});

it("QUORATE_CLUSTER names the cluster file, unless --data or --cluster is given", async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("QUORATE_CLUSTER", local.cluster.clusterFile);
  expect((await quorateHere(["kv", "get", "", "--prefix", "--count"])).stdout).toBe("0\n");
  expect((await quorateHere(["status", "--data", "elsewhere"])).stderr).toContain("there is no cluster in elsewhere");
  expect((await quorateHere(["status", "--cluster", "other.json"])).stderr).toContain("other.json");
  vi.stubEnv("QUORATE_CLUSTER", "missing.json");
  expect(await quorateHere(["status"])).toMatchObject({
    status: 64,
    stderr: expect.stringMatching(/QUORATE_CLUSTER names missing\.json/),
  });
});
