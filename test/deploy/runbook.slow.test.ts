// Executes the commands of docs/store/operations.md. docs/reference/deployment.md lists what stands in for the machines.
import { X509Certificate } from "node:crypto";
import { expect, it } from "vitest";
import { Operator } from "./runbook-operator.ts";
import { commandIn, cures, sections } from "./runbook-page.ts";

const rebuild = "Rebuild from a survivor";
const [saveRunningSurvivor, saveStoppedSurvivor, restoreSurvivor] = sections.get(rebuild)!;
const cluster = "--cluster orders/cluster.json";

/** The etcd listener of another cluster stands in for etcd. */
const startEtcd = `new_machine etcd1
  quorate setup create etcd etcd1 --etcd
  install_package etcd1
  send_folder etcd/hosts/etcd1 etcd1 /etc/quorate
  ssh root@etcd1 'cp /etc/quorate/quorate.service /etc/systemd/system; systemctl start quorate'
  quorate kv put origin etcd --timeout 300 --cluster etcd/cluster.json
  cp etcd/certificates/authority.crt etcd/ca.crt
  cp etcd/certificates/client-operator.crt etcd/client.crt
  cp etcd/certificates/client-operator.key etcd/client.key`;

/** Issues certificates that expire after some seconds, from a process whose clock is a year behind. */
const issueExpiring = (subjects: string, seconds: number): string => {
  const clock = `const behindMs = 365 * 86400e3 - ${seconds}e3;
    const Real = Date;
    globalThis.Date = class extends Real {
      constructor(...given) { super(...(given.length > 0 ? given : [Date.now()])); }
      static now() { return Real.now() - behindMs; }
    };`;
  return `echo '${clock}' >clock.cjs
    NODE_OPTIONS='--require ./clock.cjs' quorate certs orders/certificates --cluster orders ${subjects}
    quorate setup update orders`;
};

const expiryOf = async (operator: Operator, owner: string): Promise<number> =>
  Date.parse(new X509Certificate(await operator.run(`cat orders/certificates/${owner}.crt`)).validTo);

const replaceMachines = (hosts: string): string =>
  `for host in ${hosts}; do lose_machine $host; new_machine $host; done`;

const expectHealthy = async (operator: Operator, greeting = "hello"): Promise<void> => {
  await operator.run(`await_cluster; quorate kv put health good ${cluster}`);
  expect(await operator.asClient("kv get greeting")).toBe(greeting);
};

const expectNoWrites = async (operator: Operator): Promise<void> => {
  expect((await operator.attempt(`quorate kv put refused yes --timeout 1 ${cluster}`)).code).toBe(75);
};

it("the runbook's commands set up a cluster, and take it through every procedure", async () => {
  await using operator = await Operator.withCluster();
  expect(await operator.run("on db1 'ip route'")).toMatch(/^10\.0\.0\.0\/24 .*$/);
  expect(await operator.asClient("kv get greeting")).toBe("hello");
  expect(await operator.etcdctlGet("db2", "greeting")).toBe("hello");

  await operator.run(startEtcd);
  await operator.follow("Move from etcd");
  await operator.run("lose_machine etcd1");
  expect(await operator.asClient("kv get origin")).toBe("etcd");

  expect(await operator.follow("Monitor, and read the log")).toContain("replica 2 of orders serves clients");

  expect(await operator.follow("Schedule backups")).toMatch(/^orders-\w+\.snapshot$/m);
  expect(await operator.metricOf("db1", "quorate_backup_verified_seconds")).toBeGreaterThan(0);

  await operator.run("lose_machine db2; new_machine db4");
  await operator.follow("Replace a replica");
  expect((await operator.asClient("member list")).match(/^\d\t\w+/gm)).toEqual(["0\tvoter", "2\tvoter", "3\tvoter"]);
  expect(await operator.etcdctlGet("db4", "origin")).toBe("etcd");

  const expiry = () => operator.metricOf("db1", "quorate_certificate_expires_seconds");
  const expiryBefore = await expiry();
  await operator.run(issueExpiring("--clients operator,backup,web", -1));
  await operator.follow("Renew certificates");
  await expect.poll(expiry, { interval: 200 }).toBe((await expiryOf(operator, "member-0")) / 1_000);
  expect(await expiry()).toBeGreaterThan(expiryBefore);

  await operator.asClient("kv put order saved");
  await operator.follow("Upgrade");
  expect((await operator.run("on backup1 'ls /var/lib/quorate-backup'")).split("\n")).toHaveLength(2);

  await operator.asClient("kv put order mistake");
  await expect(operator.run("restore_cluster etcd.snapshot --revison 5")).rejects.toThrow("unknown option");
  expect(await operator.run(`quorate status --strict ${cluster}`)).toContain("leads");
  // A backup that is kept under another name is not the newest.
  await operator.run("scp etcd.snapshot root@backup1:/var/lib/quorate-backup/pre-move.snapshot");
  await operator.follow("Restore a backup");
  expect(await operator.asClient("kv get order")).toBe("saved");
  expect(await operator.etcdctlGet("db4", "order")).toBe("saved");

  expect([...operator.followed, rebuild]).toEqual([...sections.keys()]);
});

/** Rows of the table "Failures" that name no command of their own. */
const withoutCommands = ["A disk is damaged", "Leaders change often", "The states of replicas differ"];
const tested = new Set<string>();

/** Tests a row of the table "Failures" on a new cluster. `command` finds a command of that row by its first word. */
const itCures = (
  failure: string,
  detail: string,
  test: (operator: Operator, command: (word: string) => string) => Promise<void>,
): void => {
  tested.add(failure);
  it(`the runbook cures "${failure}": ${detail}`, async () => {
    await using operator = await Operator.withCluster();
    await test(operator, (word) => commandIn(failure, word));
  });
};

itCures("A replica stopped, its disk is intact", "after an exit with 64", async (operator, command) => {
  await operator.run("on db2 'systemctl kill quorate; mv /etc/quorate/member-1.key .; systemctl start quorate'");
  expect(await operator.exitCodeOn("db2")).toBe(64);
  expect(await operator.follow("Monitor, and read the log")).toContain("member-1.key");
  await operator.run(`ssh root@db2 'mv member-1.key /etc/quorate; ${command("systemctl")}'`);
  await expectHealthy(operator);
});

itCures("One disk or machine of three is lost", "the leader, on a new machine with its name", async (operator) => {
  await operator.follow("Schedule backups");
  await operator.run(`quorate member lead 1 ${cluster}; ${replaceMachines("db2")}`);
  await operator.run(sections.get("Replace a replica")![0]!.replaceAll("db4", "db2"));
  await expectHealthy(operator);
  expect(await operator.etcdctlGet("db2", "greeting")).toBe("hello");
});

itCures("The quorum is lost: a majority is down, disks intact", "one disk moves", async (operator, command) => {
  await operator.run(`on db3 'systemctl kill quorate'
    on db2 'systemctl kill quorate; cp -a /var/lib/quorate /run/disk'
    ${replaceMachines("db2")}`);
  await expectNoWrites(operator);
  await operator.run(`on db2 'mkdir /var/lib/quorate; mount -n --bind /run/disk /var/lib/quorate'
    ${command("start_replica")} db2
    quorate kv put greeting again --timeout 300 ${cluster}
    ssh root@db3 systemctl start quorate`);
  await expectHealthy(operator, "again");
});

itCures("A majority of disks is lost", "the survivor runs", async (operator) => {
  await operator.run(`quorate member lead 0 ${cluster}; quorate kv put greeting last ${cluster}`);
  await operator.run(replaceMachines("db2 db3"));
  await expectNoWrites(operator);
  await operator.run(`${saveRunningSurvivor}${restoreSurvivor}`);
  await expectHealthy(operator, "last");
});

itCures("A majority of disks is lost", "the survivor has restarted", async (operator) => {
  await operator.run(`quorate member lead 0 ${cluster}; quorate kv put greeting last ${cluster}`);
  await operator.run(`${replaceMachines("db2 db3")}; on db1 'systemctl kill quorate; systemctl start quorate'`);
  await expectNoWrites(operator);
  await operator.run(`${saveStoppedSurvivor}${restoreSurvivor}`);
  await expectHealthy(operator, "last");
});

itCures("All disks are lost", "from the last backup", async (operator, command) => {
  await operator.follow("Schedule backups");
  await operator.run(replaceMachines("db1 db2 db3"));
  await operator.run(`for host in db1 db2 db3; do ${command("start_replica")} $host; done`);
  await operator.follow("Restore a backup");
  await expectHealthy(operator);
});

/** Writes 40 values of a megabyte. If one is refused, stops and returns the refusal. */
const fillStore = (operator: Operator): Promise<string> =>
  operator.run(`head -c 1000000 /dev/urandom >value
    for key in {1..40}; do quorate kv put large/$key --file value ${cluster} 2>&1 >/dev/null || break; done`);

const putLarge = (operator: Operator): Promise<string> => operator.asClient("kv put large/last --file value");

const fillDisks = async (operator: Operator): Promise<void> => {
  await operator.run("for host in db1 db2 db3; do on $host 'cat /dev/zero >/var/lib/other || :'; done");
  expect(await fillStore(operator)).toMatch(/disk.* full/);
};

const deleteAndCompact = async (operator: Operator, compact: string): Promise<void> => {
  await operator.run(`quorate kv del large/ --prefix ${cluster}`);
  const [, revision] = /revision (\d+)/.exec(await operator.asClient("status"))!;
  await operator.run(`${compact} ${revision} ${cluster}`);
};

itCures("A disk is full", "on all machines, by a deletion and a compaction", async (operator) => {
  expect(await fillStore(operator)).toBe("");
  await fillDisks(operator);
  await deleteAndCompact(operator, "quorate compact");
  await expect.poll(() => putLarge(operator)).toMatch(/^revision/);
});

itCures("A disk is full", "on all machines, by freeing other space", async (operator) => {
  await fillDisks(operator);
  await operator.run("for host in db1 db2 db3; do ssh root@$host rm /var/lib/other; done");
  await expect.poll(() => putLarge(operator)).toMatch(/^revision/);
  await expectHealthy(operator);
});

itCures("The store is full", "with retention off", async (operator, command) => {
  await operator.run(`for host in db1 db2 db3; do
      sed -i '1a "quotaBytes": 3000000, "retention": "off",' orders/hosts/$host/replica.json
      send_folder orders/hosts/$host $host /etc/quorate
      ssh root@$host 'systemctl stop quorate; systemctl start quorate'
      await_cluster
    done`);
  expect(await fillStore(operator)).toContain("quota");
  await deleteAndCompact(operator, command("quorate"));
  await expect.poll(() => putLarge(operator)).toMatch(/^revision/);
});

itCures("A certificate has expired", "all at once, and one replica has stopped", async (operator, command) => {
  await operator.follow("Schedule backups");
  // A replica loads only a valid certificate, so these must last until the reload.
  await operator.run(`${issueExpiring("--members 0,1,2 --clients operator,backup,web", 8)}
    send_folder orders/clients/backup backup1 /etc/quorate-backup
    for host in db1 db2 db3; do
      send_folder orders/hosts/$host $host /etc/quorate
      ssh root@$host systemctl reload quorate
    done`);
  const expiredAtMs = (await expiryOf(operator, "client-web")) + 1_000;
  await expect.poll(Date.now).toBeGreaterThan(expiredAtMs);
  await operator.run("on db3 'systemctl kill quorate; systemctl start quorate'");
  expect(await operator.exitCodeOn("db3")).toBe(64);
  expect(await operator.asClient("kv get greeting")).toContain("expired");

  await operator.follow("Renew certificates");
  await operator.run(`ssh root@db3 ${command("systemctl")}`);
  await expectHealthy(operator);
  expect(await operator.etcdctlGet("db1", "greeting")).toBe("hello");
  await operator.run("ssh root@backup1 systemctl start quorate-backup.service");
});

itCures("A backup is missing", "its certificate has expired", async (operator, command) => {
  const backUp = "ssh root@backup1 systemctl start quorate-backup.service";
  await operator.run(issueExpiring("--clients backup", -1));
  await expect(operator.follow("Schedule backups")).rejects.toThrow();
  expect(await operator.run(`ssh root@backup1 ${command("journalctl")}`)).toContain("expired");
  await operator.follow("Renew certificates");
  expect(await operator.run(`${backUp}; on backup1 'ls /var/lib/quorate-backup'`)).toMatch(/^orders-\w+\.snapshot$/);
});

it("each failure in the runbook's table has a test, or no command", () => {
  expect([...tested, ...withoutCommands].sort()).toEqual([...cures.keys()].sort());
});
