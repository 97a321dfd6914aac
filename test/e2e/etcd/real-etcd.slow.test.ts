import { join } from "node:path";
import { expect, it } from "vitest";
import { start, terminate } from "../../../bench/service/processes.ts";
import type { CertificateFiles } from "../../../src/service/host/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { newestEtcdctl } from "../../judges/programs.ts";
import { EtcdClient, etcdUrlIn } from "../../support/etcd-client.ts";
import { quorateHere } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { EtcdProcess } from "./etcd-process.ts";
import { bytes, contentOf, expectMoved, expectProtected, fill, moveIn, protect } from "./moving-in.ts";
import type { Plain } from "./server-pair.ts";

it("three replicas take over from an etcd with TLS and users, whose large values follow many small ones", async () => {
  await using target = await LocalReplicas.start({ open: false, etcd: "tls", only: [] });
  const server = readReplicaConfiguration(target.cluster.replicaFiles.get(0)!).security as CertificateFiles;
  const files = readClusterFile(target.cluster.clusterFile).security as CertificateFiles;
  await using etcd = await EtcdProcess.start({ server, client: files });
  using client = etcd.connect();
  await fill(client, 10_000);
  // Together they exceed the limit of one response.
  for (let at = 0; at < 70; at++) await client.call("Put", { key: bytes(`l/${at}`), value: new Uint8Array(1_000_000) });
  const before = await contentOf(client);
  await protect(client, "se:cret");
  const tls = ["--cacert", files.authorityFile, "--cert", files.certificateFile, "--key", files.keyFile];
  const flags = ["--endpoints", etcd.url, ...tls];
  const copy = (...args: string[]) =>
    quorateHere(["snapshot", "from-etcd", join(target.cluster.directory, "x"), ...args]);
  const refused = (status: number, text: string) => ({ status, stderr: expect.stringContaining(text) });
  expect(await copy(...flags)).toMatchObject(refused(64, "give one with the role root"));
  expect(await copy(...flags, "--user", "root:wrong")).toMatchObject(refused(64, "authentication failed"));
  expect(await copy("--endpoints", etcd.url)).toMatchObject(refused(64, "check --cacert"));
  expect(await moveIn(target, [...flags, "--user", "root:se:cret"])).toMatch(/need a new one.*: app\n/s);
  using moved = EtcdClient.of(target.cluster);
  await expect.poll(() => contentOf(moved).catch(String)).toContain("permission denied");
  const { token } = await moved.call("Authenticate", { name: "root", password: "se:cret" });
  await moved.call("AuthDisable", {}, { token });
  await expectMoved(target, before);
  await moved.call("AuthEnable", {});
  await expectProtected(
    moved,
    await moved.call("Authenticate", { name: "root", password: "se:cret" }).then(({ token }) => ({ token })),
  );
});

it("etcdctl make-mirror copies the keys back to etcd, and follows changes", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using etcd = await EtcdProcess.start();
  using ours = EtcdClient.of(local.cluster);
  using theirs = etcd.connect();
  await fill(ours, 1_500);
  const pairsOf = async (client: EtcdClient): Promise<string> =>
    JSON.stringify((await contentOf(client)).kvs.map(({ key, value }: Plain) => [key, value]));
  const mirrors = async (): Promise<boolean> => (await pairsOf(theirs)) === (await pairsOf(ours));
  const mirror = start(await newestEtcdctl(), ["--endpoints", etcdUrlIn(local.cluster), "make-mirror", etcd.url]);
  try {
    await eventually("etcd has the keys", mirrors);
    await ours.call("Put", { key: bytes("new"), value: bytes("1") });
    await ours.call("LeaseRevoke", { ID: 12 });
    await ours.call("DeleteRange", { key: bytes("k/2"), range_end: bytes("k/3") });
    await eventually("etcd has the changes", mirrors);
  } finally {
    await terminate(mirror);
  }
});
