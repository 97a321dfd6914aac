// Executes the commands of docs/store/operations.md. docs/reference/deployment.md lists what stands in for the machines.
import { randomInt, X509Certificate } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import type { CertificateFiles } from "../../src/service/host/index.ts";
import { readClusterFile } from "../../src/service/wire/index.ts";
import { packageVersion } from "../../src/service/wire/package-version.ts";
import { quorateHere, scratchFolder } from "../e2e/cli/command.ts";
import { LocalReplicas } from "../e2e/service/local-replicas.ts";
import { commandAnswer } from "../e2e/service/transcript.ts";
import { debianEtcdctl } from "../judges/programs.ts";
import { outputOf } from "../judges/run.ts";
import { etcdUrlIn } from "../support/etcd-client.ts";

/** The commands of each section that has any, by its heading. */
const sections = new Map(
  readFileSync("docs/store/operations.md", "utf8")
    .split(/^## /m)
    .map((text) => [text.split("\n")[0]!, text.match(/(?<=^```bash\n).*?(?=^```)/gms)?.join("") ?? ""] as const)
    .filter(([, commands]) => commands !== ""),
);
const prelude = "Prepare your shell";
const executed = [prelude];

const folder = scratchFolder();
const hosts = ["db1", "db2", "db3", "db4", "backup1"];
/** The ports are fixed, so runs at the same time need different addresses. */
const network = `127.${randomInt(1, 255)}.${randomInt(1, 255)}`;
const addressOf = (host: string): string => `${network}.${hosts.indexOf(host) + 1}`;
const onMachine = (host: string, ...path: string[]): string => join(folder, "machines", addressOf(host), ...path);

const kill = (host: string): void => {
  const file = onMachine(host, "pid");
  try {
    if (existsSync(file)) process.kill(Number(readFileSync(file, "utf8")), "SIGKILL");
  } catch {
    // The replica has ended by itself.
  }
  rmSync(file, { force: true });
};

afterAll(() => {
  hosts.forEach(kill);
  rmSync(folder, { recursive: true, maxRetries: 5 });
});

const bash = (commands: string): Promise<string> => {
  const script = `${sections.get(prelude)}${commands}`.replace(new RegExp(hosts.join("|"), "g"), addressOf);
  const env = {
    BASH_ENV: resolve("test/deploy/runbook-programs.bash"),
    MACHINES: join(folder, "machines"),
    NODE: process.execPath,
    QUORATE_PASSWORD: "unused without access control",
    PACKAGE: resolve("."),
  };
  // An outermost bash whose stdin is a socket would read ~/.bashrc in place of BASH_ENV.
  return outputOf("bash", ["--norc", "-e", "-o", "pipefail", "-c", script], { cwd: folder, env });
};

const execute = (heading: string, edit = (commands: string) => commands): Promise<string> => {
  executed.push(heading);
  return bash(edit(sections.get(heading)!));
};

const web = join(folder, "orders", "clients", "web");

const asClient = async (line: string): Promise<string> => {
  const { stdout, stderr } = await quorateHere([...line.split(" "), "--cluster", join(web, "cluster.json")]);
  return (stdout + stderr).trim();
};

/** etcdctl verifies that the certificate names the host. */
const etcdctlGet = async (host: string, key: string): Promise<string> => {
  const tls = ["--cacert=authority.crt", "--cert=client-web.crt", "--key=client-web.key"];
  const args = [`--endpoints=https://${addressOf(host)}:2379`, ...tls, "get", key, "--print-value-only"];
  return (await outputOf(await debianEtcdctl(), args, { cwd: web })).trim();
};

const metricOf = async (host: string, name: string): Promise<number> => {
  const metrics = await (await fetch(`http://${addressOf(host)}:7800/metrics`)).text();
  return Number(new RegExp(`^${name} (\\d+)$`, "m").exec(metrics)![1]);
};

const moveFromEtcd = async (): Promise<void> => {
  await using etcd = await LocalReplicas.start({ replicas: 1, open: false, etcd: "tls" });
  await commandAnswer(etcd, "kv put origin etcd");
  const { authorityFile, certificateFile, keyFile } = readClusterFile(etcd.cluster.clusterFile)
    .security as CertificateFiles;
  mkdirSync(join(folder, "etcd"));
  for (const [name, file] of Object.entries({
    "ca.crt": authorityFile,
    "client.crt": certificateFile,
    "client.key": keyFile,
  }))
    copyFileSync(file, join(folder, "etcd", name));
  await execute("Move from etcd", (commands) => commands.replace("https://etcd1:2379", etcdUrlIn(etcd.cluster)));
};

it("the runbook's commands set up a cluster, and take it through every procedure", async () => {
  for (const host of hosts) mkdirSync(onMachine(host, "etc", "systemd", "system"), { recursive: true });
  writeFileSync(join(folder, `quorate-${packageVersion}.tgz`), "");

  await execute("Set up three machines");
  expect([await asClient("kv get greeting"), await etcdctlGet("db2", "greeting")]).toEqual(["hello", "hello"]);

  await moveFromEtcd();
  expect(await asClient("kv get origin")).toBe("etcd");

  expect(await execute("Monitor, and read the log")).toContain("replica 2 of orders serves clients");

  expect(await execute("Schedule backups")).toMatch(/^orders-\w+\.snapshot$/m);
  expect(await metricOf("db1", "quorate_backup_verified_seconds")).toBeGreaterThan(0);

  kill("db2");
  await execute("Replace a replica");
  expect((await asClient("member list")).match(/^\d\t\w+/gm)).toEqual(["0\tvoter", "2\tvoter", "3\tvoter"]);
  expect(await etcdctlGet("db4", "origin")).toBe("etcd");

  const expiry = () => metricOf("db1", "quorate_certificate_expires_seconds");
  const expiredBefore = await expiry();
  await execute("Renew certificates");
  const { validTo } = new X509Certificate(readFileSync(join(folder, "orders", "certificates", "member-0.crt")));
  await expect.poll(expiry).toBe(Date.parse(validTo) / 1_000);
  expect(await expiry()).toBeGreaterThan(expiredBefore);

  await asClient("kv put order saved");
  await execute("Upgrade");
  expect(readdirSync(onMachine("backup1", "var", "lib", "quorate-backup"))).toHaveLength(2);

  await asClient("kv put order mistake");
  await expect(bash("restore_cluster etcd.snapshot --revison 5")).rejects.toThrow("unknown option");
  expect(await bash("quorate status --strict --cluster orders/cluster.json")).toContain("leads");
  // A backup that is kept under another name is not the newest.
  copyFileSync(
    join(folder, "etcd.snapshot"),
    onMachine("backup1", "var", "lib", "quorate-backup", "pre-move.snapshot"),
  );
  await execute("Restore a backup");
  expect([await asClient("kv get order"), await etcdctlGet("db4", "order")]).toEqual(["saved", "saved"]);

  // The table of failures: a majority of the disks is lost.
  await asClient("kv put order survived");
  for (const host of ["db3", "db4"]) {
    kill(host);
    rmSync(onMachine(host, "etc", "quorate"), { recursive: true });
  }
  const [save] = /quorate snapshot save [^`]*--serializable[^`]*/.exec(
    readFileSync("docs/store/operations.md", "utf8"),
  )!;
  await bash(`${save}; start_replica db3; start_replica db4; restore_cluster last.snapshot`);
  expect(await asClient("kv get order")).toBe("survived");

  expect(executed).toEqual([...sections.keys()]);
});
