import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../../src/service/client/index.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

/** Every metric in the alerts and dashboards of etcd's `contrib/mixin`, at its commit c34dc7ee0. */
const mixinNames = [
  "etcd_disk_backend_commit_duration_seconds",
  "etcd_disk_wal_fsync_duration_seconds",
  "etcd_mvcc_db_total_size_in_bytes",
  "etcd_mvcc_db_total_size_in_use_in_bytes",
  "etcd_network_client_grpc_received_bytes_total",
  "etcd_network_client_grpc_sent_bytes_total",
  "etcd_network_peer_received_bytes_total",
  "etcd_network_peer_round_trip_time_seconds",
  "etcd_network_peer_sent_bytes_total",
  "etcd_network_peer_sent_failures_total",
  "etcd_server_has_leader",
  "etcd_server_leader_changes_seen_total",
  "etcd_server_proposals_applied_total",
  "etcd_server_proposals_committed_total",
  "etcd_server_proposals_failed_total",
  "etcd_server_proposals_pending",
  "etcd_server_quota_backend_bytes",
  "grpc_server_handled_total",
  "grpc_server_handling_seconds",
  "grpc_server_started_total",
  "process_resident_memory_bytes",
];

const [served = "", absent = ""] = readFileSync("docs/reference/metrics.md", "utf8").split("### Not served");
const namesIn = (text: string): string[] => text.match(/(?<=^\| [^|]*`)(etcd|grpc|process|quorate)_\w+/gm) ?? [];
const put = 'grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"';

it("a replica serves what etcd's alerts and dashboard need, and counts the calls of all clients", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using native = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, timeoutMs: 120_000 });
  using etcd = EtcdClient.of(replicas.cluster);
  const url = etcdUrlIn(replicas.cluster);
  await native.put("a", "1");
  await native.get("a");
  await etcd.call("Put", { key: Buffer.from("b"), value: Buffer.alloc(50_000) });
  await expect(etcd.call("Put", {})).rejects.toMatchObject({ code: 3 });
  await (await fetch(`${url}/v3/kv/put`, { method: "POST", body: '{"key":"Yw=="}' })).text();
  const page = async (): Promise<string> => (await fetch(`${url}/metrics`)).text();
  await expect.poll(page).toContain(`grpc_server_handling_seconds_count{${put}} 3\n`);

  const text = await page();
  expect(text.split("\n")).toEqual(
    expect.arrayContaining([
      `grpc_server_started_total{${put}} 3`,
      `grpc_server_handled_total{grpc_code="OK",${put}} 2`,
      `grpc_server_handled_total{grpc_code="InvalidArgument",${put}} 1`,
      `grpc_server_handled_total{grpc_code="Unavailable",${put}} 0`,
      "etcd_server_has_leader 1",
      "etcd_server_leader_changes_seen_total 1",
      "etcd_server_proposals_failed_total 0",
      expect.stringMatching(/^etcd_network_client_grpc_received_bytes_total [5-9]\d{4}$/),
      expect.stringMatching(/^etcd_disk_wal_fsync_duration_seconds_count [1-9]/),
      'quorate_requests_total{code="ok",method="command"} 1',
      'quorate_request_duration_seconds_count{method="query"} 1',
    ]),
  );
  const isMissing = (name: string): boolean => !text.includes(`# TYPE ${name} `);
  expect(mixinNames.filter(isMissing)).toEqual(namesIn(absent));
  expect(namesIn(served)).toEqual(expect.arrayContaining(mixinNames.filter((name) => !isMissing(name))));
  if (process.platform === "linux") expect(namesIn(served).filter(isMissing)).toEqual([]);
});

it("counts a call that its client gives up at its deadline, and one that is refused at once", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using etcd = EtcdClient.of(replicas.cluster);
  const [patient, hurried] = [etcd.open("Put", { "grpc-timeout": "1H" }), etcd.open("Put", { "grpc-timeout": "200m" })];
  await expect(etcd.call("Put", {}, { "grpc-timeout": "soon" })).rejects.toMatchObject({ code: 3 });
  await sleep(200);
  for (const call of [patient, hurried]) call.cancel();
  const lines = async () => (await (await fetch(`${etcdUrlIn(replicas.cluster)}/metrics`)).text()).split("\n");
  const counted = ["Canceled", "DeadlineExceeded", "InvalidArgument"].map(
    (code) => `grpc_server_handled_total{grpc_code="${code}",${put}} 1`,
  );
  await expect.poll(lines).toEqual(expect.arrayContaining(counted));
});
