import { expect, it } from "vitest";
import type { NodeHostMetrics } from "../../host/index.ts";
import type { ReplicaStatus } from "../../replication/index.ts";
import { metricsText } from "./metrics.ts";
import { HostSeries } from "./metrics-host.ts";

const status: ReplicaStatus = {
  role: "leader",
  term: 3,
  leader: 0,
  applied: 7,
  commit: 8,
  stateHash: 1,
  hashedAt: 7,
  stateFault: null,
  configuration: { voters: [0], votersOutgoing: [], learners: [] },
  snapshot: 0,
  waiting: 0,
  divergedAt: null,
  stateSize: {
    entries: 2,
    bytes: 800,
    bytesMax: 1_000,
    counts: { oldestRevision: 4, openOrders: 6, bytes: 1, "a b": 1 },
  },
};

it("metrics have a help text, a type and a value each, and show how full disk and store are", () => {
  const host = { frames: 5, syncMsMax: 2_000, diskFreeBytes: 4_096 } as NodeHostMetrics;
  const service = { clients: 1, clientMessages: 2, clientsRefused: 0, spaceLow: 1 };
  const text = metricsText(host, service, status, { series: new HostSeries(), requests: "" }).replace(
    /^.*quorate_(sync_duration|peer_round_trip)_seconds.*\n/gm,
    "",
  );
  const values = new Map<string, string>();
  for (const [, name = "", type, sample = "", value = ""] of text.matchAll(
    /^# HELP (\S+) .+\.\n# TYPE \1 (\S+)\n(\w+)\S* ([\d.]+)\n/gm,
  )) {
    expect(sample).toBe(name);
    expect(type).toBe(name.endsWith("_total") ? "counter" : "gauge");
    values.set(name, value);
  }
  expect(values.size).toBe(text.trim().split("\n").length / 3);
  expect(Object.fromEntries(values)).toMatchObject({
    quorate_frames_total: "5",
    quorate_sync_max_seconds: "2",
    quorate_is_leader: "1",
    quorate_space_low: "1",
    quorate_disk_free_bytes: "4096",
    quorate_store_entries: "2",
    quorate_store_bytes: "800",
    quorate_store_quota_bytes: "1000",
    quorate_store_oldest_revision: "4",
    quorate_store_open_orders: "6",
    nodejs_heap_size_used_bytes: expect.stringMatching(/^[1-9]/),
    process_cpu_seconds_total: expect.stringMatching(/[1-9]/),
    quorate_build_info: "1",
  });
  expect(text).toMatch(/^quorate_build_info\{version="\d+\.\d+\.\d+",node_version="[\d.]+"\} 1$/m);
  expect(text).toMatch(/^process_resident_memory_bytes [1-9]\d+$/m);
});

it("each metric shows its own source, also under etcd's names", async () => {
  const series = new HostSeries();
  series.onSync(250);
  series.onRoundTrip(1, 500);
  series.onSendFailed(2);
  const host = { bytesReceived: 11, bytesSent: 12 } as NodeHostMetrics;
  const memberIdOf = (member: number) => `m${member}`;
  const etcd = { calls: "calls\n", proposalsFailed: 13, bytesReceived: 14, bytesSent: 15, memberIdOf };
  const service = { clients: 16, clientMessages: 17, clientsRefused: 18, spaceLow: 0, etcd };
  const samplesOf = (more: Partial<ReplicaStatus>): string[] =>
    metricsText(host, service, { ...status, ...more }, { series, requests: "requests\n" })
      .split("\n")
      .filter((line) => !/^(#|nodejs_|process_|quorate_build_info)|_bucket\{/.test(line));
  const counts = { snapshot: 5, waiting: 19, watches: 20, leaderChanges: 21 };
  const healthy = samplesOf(counts);
  await expect(healthy.join("\n")).toMatchFileSnapshot("golden/metrics.golden.txt");
  const changedBy = (more: Partial<ReplicaStatus>) =>
    samplesOf({ ...counts, ...more }).filter((line) => !healthy.includes(line));
  expect(changedBy({ role: "follower" })).toEqual(["quorate_role 0", "quorate_is_leader 0", "etcd_server_is_leader 0"]);
  expect(changedBy({ leader: null })).toEqual(["quorate_has_leader 0", "etcd_server_has_leader 0"]);
  expect(changedBy({ stateFault: "NaN" })).toEqual(["quorate_state_fault 1"]);
  expect(changedBy({ divergedAt: 0 })).toEqual(["quorate_diverged 1"]);
  expect(changedBy({ repair: "log" })).toEqual(["quorate_repairing 1"]);
  expect(changedBy({ refusesWrites: true })).toEqual(["quorate_writes_refused 1"]);
  expect(changedBy({ behindForSpace: true })).toEqual(["quorate_behind_for_space 1"]);
});
