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
    quorate_sync_ms_max: "2000",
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
