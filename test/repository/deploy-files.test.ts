// Compares the files in deploy/ with what the manual says of them. The tests in test/deploy give these files to systemd,
// Kubernetes and Prometheus, and run only in the campaign.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

/** The lines of a file, without comments and indentation. */
const linesOf = (name: string): string[] =>
  readFileSync(`deploy/${name}`, "utf8")
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => !line.startsWith("#"));

const having = (text: string): unknown => expect.stringContaining(text);

it.each<[file: string, promise: string, lines: unknown[]]>([
  [
    "quorate.service",
    "restarts a replica that failed, unless it exited with 64 or 74",
    ["Restart=on-failure", "RestartPreventExitStatus=64 74", "StartLimitIntervalSec=0"],
  ],
  [
    "quorate.service",
    "runs as the user quorate, with its data in /var/lib/quorate, and starts at boot",
    ["User=quorate", "StateDirectory=quorate", "WantedBy=multi-user.target"],
  ],
  [
    "quorate.service",
    "reloads with SIGHUP, waits for a planned stop, and has descriptors for 10,000 clients",
    ["ExecReload=/bin/kill -HUP $MAINPID", "TimeoutStopSec=30", "LimitNOFILE=65536"],
  ],
  [
    "quorate-backup.timer",
    "fires every night at 03:00 UTC",
    ["OnCalendar=*-*-* 03:00:00 UTC", "WantedBy=timers.target"],
  ],
  [
    "quorate-backup.service",
    "keeps 14 backups, which only the user quorate can read",
    [
      having("snapshot save /var/lib/quorate-backup --keep 14 "),
      "User=quorate",
      "StateDirectory=quorate-backup",
      "StateDirectoryMode=0700",
    ],
  ],
  [
    "backup-cronjob.yml",
    "saves every night at 03:00 UTC, keeps 14 backups, and retries three times",
    [
      'schedule: "0 3 * * *"',
      "timeZone: Etc/UTC",
      having('[snapshot, save, /backups, --keep, "14",'),
      "backoffLimit: 3",
    ],
  ],
  [
    "backup-cronjob.yml",
    "saves into the volume quorate-backup, with the Secret of that name",
    [
      "- { name: backups, mountPath: /backups }",
      "persistentVolumeClaim: { claimName: quorate-backup }",
      "secret: { secretName: quorate-backup }",
    ],
  ],
  [
    "Containerfile",
    "serves /etc/quorate/replica.json as the user node",
    ["USER node", 'CMD ["serve", "--config", "/etc/quorate/replica.json"]'],
  ],
  [
    "statefulset.yml",
    "starts three replicas together, on three nodes",
    ["replicas: 3", "podManagementPolicy: Parallel", "- topologyKey: kubernetes.io/hostname", "maxUnavailable: 1"],
  ],
  [
    "statefulset.yml",
    "serves native clients on port 7700, and etcd's on 2379",
    ["- { name: client, port: 7700 }", "- { name: etcd, port: 2379 }"],
  ],
])("%s %s", (file, _promise, lines) => {
  expect(linesOf(file)).toEqual(expect.arrayContaining(lines));
});

it("a failed backup of the timer is not repeated until the next night", () => {
  expect(linesOf("quorate-backup.service").filter((line) => line.startsWith("Restart"))).toEqual([]);
});

it("the StatefulSet never restarts a replica because it is not ready", () => {
  const probes = linesOf("statefulset.yml")
    .join(" ")
    .matchAll(/(\w+)Probe: httpGet: \{ path: (\S+),/g);
  expect(Array.from(probes, ([, probe, path]) => `${probe} ${path}`)).toEqual([
    "startup /health/live",
    "liveness /health/live",
    "readiness /health/ready",
  ]);
});

it("the CronJob names the cluster, the addresses and the image of the StatefulSet", () => {
  const statefulSet = linesOf("statefulset.yml").join("\n");
  const shared = linesOf("backup-cronjob.yml")
    .join("\n")
    .match(/"cluster": "\w+"|"client": "\S+"|image: \S+/g)!;
  expect([shared.length, shared.filter((text) => !statefulSet.includes(text))]).toEqual([5, []]);
});

/** The text of each rule on one line, by the name of its alert. */
const rules = new Map(
  linesOf("alerts.yml")
    .join(" ")
    .split("- alert: Quorate")
    .slice(1)
    .map((rule) => [rule.split(" ")[0]!, rule]),
);

it.each([
  ["NoLeader", 'count by (job) (up{job=~"quorate.*"}) unless on (job) (quorate_is_leader == 1)'],
  ["Diverged", "quorate_diverged == 1"],
  ["DiskFull", "quorate_space_low == 1"],
  ["WritesRefused", "quorate_writes_refused == 1"],
  ["BehindForSpace", "quorate_behind_for_space == 1"],
  ["DiskDamaged", "quorate_damage_found_total > 0"],
  ["RepairStuck", "quorate_repairing == 1 for: 30m"],
  ["DiskFillingUp", "quorate_disk_free_bytes < 2 * (quorate_log_bytes + quorate_files_bytes)"],
  ["QuotaNearlyUsed", "quorate_store_bytes > 0.8 * quorate_store_quota_bytes"],
  ["SlowDisk", "quorate_sync_pending_seconds > 1"],
  ["EventLoopStalled", "quorate_event_loop_delay_max_seconds > 0.3"],
  ["RequestsFailing", '{code!~"ok|not leader"}[5m])) > 0.05 *'],
  ["RequestsSlow", "histogram_quantile(0.99, rate(quorate_request_duration_seconds_bucket[5m])) > 0.5"],
  ["CertificateExpiring", "quorate_certificate_expires_seconds - time() < 30 * 86400"],
  ["BackupMissing", "unless on (job) max_over_time(quorate_backup_verified_seconds[26h]) > time() - 26 * 3600"],
  ["BackupMissing", "and on (job) count_over_time(up[1d] offset 26h)"],
  ["MixedVersions", "count by (job) (count by (job, version) (quorate_build_info)) > 1"],
])("the alert %s has the manual's condition: %s", (alert, condition) => {
  expect(rules.get(alert)).toContain(`${condition} `);
});

it("each row of the manual's table of alerts has a rule", () => {
  const [, table] = readFileSync("docs/reference/monitoring.md", "utf8").split(/^## (?:Alerts|Gauges)$/m);
  const metrics = table!.match(/(?<=^\| `)\w+/gm)!;
  const text = [...rules.values()].join();
  // A stall shows in `sync_pending_seconds` first, so its maximum needs no rule.
  const lacking = metrics.filter((name) => !text.includes(`quorate_${name.replace("sync_max", "sync_pending")}`));
  expect([metrics.length > 15, lacking]).toEqual([true, []]);
});
