import { execFile } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { command, quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "../service/local-replicas.ts";

const expectWarningsWithoutTls = async (snapshot: string): Promise<void> => {
  const events: string[] = [];
  await using local = await LocalReplicas.start({ replicas: 1, only: [], onEvent: ({ kind }) => events.push(kind) });
  const run = (...words: string[]) => quorateHere([...words, "--data", local.cluster.directory]);
  const warned = { status: 0, stderr: expect.stringContaining("enabled, but the cluster has no TLS") };
  expect(await run("snapshot", "restore", snapshot)).toMatchObject(warned);
  await local.startOne(0);
  expect(await run("auth", "status")).toMatchObject(warned);
  await expect.poll(() => events).toContain("access control without tls");
};

it("quorate auth sets up users, whose rights survive a restore, and a certificate recovers root's password", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, open: false });
  const { directory, clusterFile, replicaFiles } = local.cluster;
  const run = (line: string, password = "") =>
    quorateHere([...line.split(" "), "--data", directory], { env: { QUORATE_PASSWORD: password } });
  const ok = async (line: string, password = ""): Promise<string> => {
    const { status, stdout, stderr } = await run(line, password);
    expect([line, status, status === 0 ? "" : stderr]).toEqual([line, 0, ""]);
    return stdout;
  };
  const refused = async (line: string, text: RegExp, password = ""): Promise<void> =>
    expect(await run(line, password)).toMatchObject({ status: 64, stderr: expect.stringMatching(text) });
  /** In a process of its own, which has a standard input. */
  const piped = (line: string, input: string): Promise<unknown> =>
    new Promise((resolve) =>
      execFile(process.execPath, [command, ...line.split(" "), "--data", directory], resolve).stdin!.end(input),
    );

  await refused("auth enable", /no user root/);
  expect(await piped("auth user add root", "first\n")).toBeNull();
  for (const line of [
    "user grant root root",
    "user add client --no-password",
    "role add shop",
    "user grant client shop",
  ])
    await ok(`auth ${line}`);
  await ok("auth role grant shop readwrite shop/ --prefix");
  await ok("auth role grant shop read a --end c");
  expect(await ok("auth role get shop")).toBe('read\tkeys from "a" to before "c"\nreadwrite\tprefix "shop/"\n');
  expect(await ok("auth role list")).toMatch(/^root\tbuilt in.*\nquorate.operator\tbuilt in.*\nshop\n$/);
  expect(await ok("auth role get quorate.operator")).toContain("save snapshots");
  await refused("auth user grant client quorate.operater", /quorate.operator are built in/);
  await refused("auth user add dave:secret", /not NAME:PASSWORD/);
  await ok("kv put other 1");
  await ok("auth role grant shop read  --prefix");
  const exported = join(directory, "exported");
  writeFileSync(exported, await ok("kv export"));
  await ok("auth enable");
  await refused(`kv import ${exported} --overwrite --no-restore`, /grant a role. To write all of them, correct that/);
  await ok("auth role revoke shop  --prefix --user root", "first");
  await refused("kv get b --user root:first", /not NAME:PASSWORD/, "first");
  expect(JSON.parse(await ok("auth status --json"))).toEqual({ enabled: true });

  const saved = join(directory, "saved");
  for (const line of ["kv put shop/a 1", "kv get shop/ --prefix --revision 2", "kv export --prefix shop/", "status"])
    await ok(line);
  for (const line of ["kv put b 1", "auth user list", "compact 2", "member remove 0", `snapshot save ${saved}`])
    await refused(line, /permission denied/);
  await refused("kv get b --user root", /password\s+is\s+wrong/, "second");
  await ok(`snapshot save ${saved} --user root`, "first");

  await local.stopOne(0);
  rmSync(readReplicaConfiguration(replicaFiles.get(0)!).directory, { recursive: true });
  await ok(`snapshot restore ${saved}`);
  await local.startOne(0);
  await refused("kv put b 1", /permission denied/);
  await ok("kv get shop/a");

  const certificates = join(directory, "certificates");
  await quorateHere(["certs", certificates, "--cluster", "test", "--clients", "root"]);
  const asRoot = `--cluster ${join(directory, "root.json")}`;
  writeFileSync(
    join(directory, "root.json"),
    readFileSync(clusterFile, "utf8").replaceAll("client-client", "client-root"),
  );
  expect(await piped(`auth user password root ${asRoot}`, "second")).toBeNull();
  await ok("kv put b 1 --user root", "second");
  await refused(`auth cert revoke ${join(certificates, "member-0.crt")} ${asRoot}`, /belongs\s+to\s+a\s+replica/);
  await refused(`auth cert revoke ${join(certificates, "authority.crt")} ${asRoot}`, /Replace the authority/);
  await ok(`auth cert revoke ${join(certificates, "client-client.crt")} ${asRoot}`);
  await refused("kv get shop/a --user root", /revoked/, "second");

  await expectWarningsWithoutTls(saved);
});
