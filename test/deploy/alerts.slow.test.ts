import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { ReplicaProcesses } from "../e2e/processes/replica-processes.ts";
import { promtool } from "../judges/programs.ts";
import { run } from "../judges/run.ts";

const file = resolve("deploy/alerts.yml");
const rules = readFileSync(file, "utf8");
const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

/** The samples of each metric, one a minute: a constant, promtool's notation, or null if there are none. */
type Samples = Readonly<Record<string, number | string | null>>;
type Cluster = readonly [Samples, Samples, Samples];

const healthy: Samples = {
  up: 1,
  quorate_is_leader: 0,
  quorate_has_leader: 1,
  quorate_diverged: 0,
  quorate_state_fault: 0,
  quorate_space_low: 0,
  quorate_writes_refused: 0,
  quorate_behind_for_space: 0,
  quorate_repairing: 0,
  quorate_damage_found_total: 0,
  quorate_sessions_open: 2,
  // One election, and one stall that lies long back.
  quorate_term: "1x20 2x1500",
  quorate_event_loop_delay_max_seconds: "0.1 0.5x1500",
  quorate_commit_index: 100_100,
  quorate_applied_index: 100_000,
  quorate_commands_waiting: 100,
  'quorate_requests_total{code="ok"}': "0+100x1500",
  'quorate_requests_total{code="not leader"}': "0+100x1500",
  'quorate_requests_total{code="overloaded"}': "0+1x1500",
  'quorate_request_duration_seconds_bucket{le="0.5"}': "0+200x1500",
  'quorate_request_duration_seconds_bucket{le="1"}': "0+201x1500",
  'quorate_request_duration_seconds_bucket{le="+Inf"}': "0+201x1500",
  quorate_sync_pending_seconds: 0.01,
  quorate_disk_free_bytes: 500,
  quorate_log_bytes: 100,
  quorate_files_bytes: 100,
  quorate_store_bytes: 70,
  quorate_store_quota_bytes: 100,
  quorate_certificate_expires_seconds: 40 * 86_400,
  quorate_backup_verified_seconds: 0,
  quorate_clients_refused_total: 3,
  quorate_connections_refused_total: 3,
  'quorate_build_info{version="1"}': 1,
};
const leader = { quorate_is_leader: 1 };
const down: Samples = { ...Object.fromEntries(Object.keys(healthy).map((name) => [name, null])), up: 0 };
const alone = { quorate_sessions_open: 1 };
const follower = (samples: Samples): Cluster => [leader, samples, {}];

/** The alerts that fire for a cluster, after 30 minutes by default. */
const cases: readonly (readonly [alerts: readonly string[], cluster: Cluster, minutes?: number])[] = [
  [[], [leader, {}, {}], 1_500],
  [["NoLeader"], [{ quorate_has_leader: 0 }, {}, {}]],
  [["ReplicaCutOff"], follower({ quorate_has_leader: 0 })],
  [["StateFault"], follower({ quorate_state_fault: 1 })],
  [
    ["NoLeader", "ReplicaDown"],
    [down, down, down],
  ],
  [["ReplicaDown"], [{ ...leader, ...alone }, alone, down]],
  [["PeerUnreachable"], [leader, alone, alone]],
  [["Diverged"], follower({ quorate_diverged: 1 })],
  [["DiskFull"], follower({ quorate_space_low: 1 })],
  [["WritesRefused"], [{ ...leader, quorate_writes_refused: 1 }, {}, {}]],
  [["BehindForSpace"], follower({ quorate_behind_for_space: 1 })],
  [["DiskDamaged"], follower({ quorate_damage_found_total: 1, quorate_repairing: "0x20 1x10" })],
  [["RepairStuck"], follower({ quorate_repairing: 1 }), 40],
  [["FrequentElections"], follower({ quorate_term: "1+1x30" })],
  [["ApplyBacklog"], follower({ quorate_applied_index: 90_000 })],
  [["FollowerLags"], follower({ quorate_commit_index: 100, quorate_applied_index: 100 })],
  [["Overloaded"], follower({ quorate_commands_waiting: 2_000 })],
  [["RequestsFailing"], follower({ 'quorate_requests_total{code="overloaded"}': "0+20x30" })],
  [["RequestsSlow"], follower({ 'quorate_request_duration_seconds_bucket{le="0.5"}': "0+190x30" })],
  [["SlowDisk"], follower({ quorate_sync_pending_seconds: 2 })],
  [["EventLoopStalled"], follower({ quorate_event_loop_delay_max_seconds: "0.1x25 0.5x5" })],
  [["DiskFillingUp"], follower({ quorate_disk_free_bytes: 300 })],
  [["QuotaNearlyUsed"], follower({ quorate_store_bytes: 81 })],
  [["CertificateExpiring"], follower({ quorate_certificate_expires_seconds: 29 * 86_400 })],
  [["ConnectionsRefused"], follower({ quorate_clients_refused_total: "0+1x30" })],
  [["ConnectionsRefused"], follower({ quorate_connections_refused_total: "0+1x30" })],
  [[], follower({ 'quorate_build_info{version="2"}': 1 })],
  [["MixedVersions"], follower({ 'quorate_build_info{version="2"}': 1 }), 1_500],
];

const seriesOf = (job: string, cluster: Cluster) =>
  cluster.flatMap((own, instance) =>
    Object.entries({ ...healthy, ...own }).flatMap(([metric, samples]) => {
      const [name, ...labels] = metric.split(/[{}]/).filter(Boolean);
      const series = `${name}{${[...labels, `job="${job}"`, `instance="${instance}"`]}}`;
      return samples === null ? [] : { series, values: typeof samples === "number" ? `${samples}+0x1500` : samples };
    }),
  );

it("promtool accepts the rules", async () => {
  expect(await run(await promtool(), ["check", "rules", "--lint-fatal", file])).toMatchObject({ code: 0 });
});

it.for(cases)("the alerts %j fire, and only for their cluster (%#)", async ([alerts, cluster, minutes = 30]) => {
  const firing = {
    expr: 'group by (alertname, job) (ALERTS{alertstate="firing"})',
    eval_time: `${minutes}m`,
    exp_samples: alerts.map((name) => ({ labels: `{alertname="Quorate${name}",job="quorate"}`, value: 1 })),
  };
  const input_series = [...seriesOf("quorate", cluster), ...seriesOf("quorate-healthy", [leader, {}, {}])];
  const tests = [{ interval: "1m", input_series, promql_expr_test: [firing] }];
  writeFileSync(join(folder, "test.yml"), JSON.stringify({ rule_files: [file], tests }));
  const { code, output } = await run(await promtool(), ["test", "rules", join(folder, "test.yml")]);
  expect(code, output).toBe(0);
});

/** A replica's `quorate_backup_verified_seconds` after each hour, if its backups and restarts are at these hours. */
const backupSamples = (backups: readonly number[], restarts: readonly number[]): readonly number[] =>
  Array.from({ length: 81 }, (_, hour) => {
    const last = (hours: readonly number[]): number => Math.max(0, ...hours.filter((one) => one <= hour));
    return last(backups) > last(restarts) ? last(backups) * 3_600 : 0;
  });

it.each<[string, backups: number[], restarts: number[], firingHours: [from: number, to: number] | []]>([
  ["nightly backups", [3, 27, 51, 75], [], []],
  ["nightly backups, and restarts of all replicas", [3, 27, 51, 75], [4, 28, 50], []],
  ["backups that never ran", [], [], [26, 80]],
  ["backups that stop", [3, 27], [], [53, 80]],
  ["backups that stop, and a restart", [3, 27], [52, 60], [53, 80]],
  ["a backup that fails once", [3, 51, 75], [], [29, 50]],
])("BackupMissing fires at the right hours for %s", async (_, backups, restarts, [from = 0, to = -1]) => {
  const everyFiveMinutes = (samples: readonly number[]): string => samples.map((value) => `${value}+0x11`).join(" ");
  const replica = (job: string, instance: number, samples: readonly number[]) => [
    { series: `up{job="${job}",instance="${instance}"}`, values: "1+0x1000" },
    {
      series: `quorate_backup_verified_seconds{job="${job}",instance="${instance}"}`,
      values: everyFiveMinutes(samples),
    },
  ];
  const input_series = [
    ...replica("quorate", 0, backupSamples(backups, restarts)),
    // This replica has missed every notification.
    ...replica("quorate", 1, backupSamples([], [])),
    ...replica("quorate-healthy", 0, backupSamples([3, 27, 51, 75], [])),
  ];
  const promql_expr_test = Array.from({ length: 81 }, (_, hour) => ({
    expr: 'group by (job) (ALERTS{alertname="QuorateBackupMissing",alertstate="firing"})',
    eval_time: `${hour}h30m`,
    exp_samples: hour >= from && hour <= to ? [{ labels: '{job="quorate"}', value: 1 }] : [],
  }));
  const tests = [{ interval: "5m", input_series, promql_expr_test }];
  writeFileSync(join(folder, "test.yml"), JSON.stringify({ rule_files: [file], evaluation_interval: "5m", tests }));
  const { code, output } = await run(await promtool(), ["test", "rules", join(folder, "test.yml")]);
  expect(code, output).toBe(0);
});

it("every alert has a case", () => {
  expect(new Set([...cases.flatMap(([alerts]) => alerts), "BackupMissing"])).toEqual(
    new Set(rules.match(/(?<=alert: Quorate)\w+/g)),
  );
});

it("a replica reports every metric that the rules use", async () => {
  await using processes = await ReplicaProcesses.start({}, 1);
  await using client = await processes.client();
  await client.put("key", "value");
  const { host, port } = readReplicaConfiguration(processes.fileOf(0)).admin!;
  const missing = async () => {
    const reported = (await (await fetch(`http://${host}:${port}/metrics`)).text()).match(/^\w+/gm)!;
    return rules.match(/\bquorate_\w+/g)!.filter((name) => !reported.includes(name));
  };
  await expect.poll(missing).toEqual([]);
});
