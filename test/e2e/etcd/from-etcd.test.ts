// `quorate snapshot from-etcd`, with the listener of another cluster in place of etcd.
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createServer } from "node:tls";
import Long from "long";
import { expect, it } from "vitest";
import { freePort } from "../../../bench/service/processes.ts";
import { chunksOfEtcd, currentState } from "../../../src/cli/commands/operate/snapshot/from-etcd/copy-etcd.ts";
import { etcdOptionsOf } from "../../../src/cli/commands/operate/snapshot/from-etcd/etcd-options.ts";
import { EtcdSource } from "../../../src/cli/commands/operate/snapshot/from-etcd/etcd-source.ts";
import type { CertificateFiles } from "../../../src/service/host/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { keyValueLimits } from "../../../src/service/store/index.ts";
import { HostedStore } from "../../../src/service/store/test-support/hosted-store.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { EtcdClient, etcdUrlIn, tlsOptionsOf } from "../../support/etcd-client.ts";
import { quorateHere, scratchFolder } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { bytes, contentOf, expectMoved, fill, moveIn } from "./moving-in.ts";

it("copies keys and leases over TLS, past a dead endpoint; only the first restore keeps the leases", async () => {
  await using source = await LocalReplicas.start({ replicas: 1, open: false, etcd: "tls" });
  await using target = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  using client = EtcdClient.of(source.cluster);
  await fill(client, 300);
  const { authorityFile, certificateFile, keyFile } = readClusterFile(source.cluster.clusterFile)
    .security as CertificateFiles;
  const endpoints = `127.0.0.1:${await freePort()},${etcdUrlIn(source.cluster)}`;
  const flags = ["--endpoints", endpoints, "--cacert", authorityFile, "--cert", certificateFile];
  const { cluster_id } = (await client.call("Status", {})).header!;
  const said = (await moveIn(target, flags, { ETCDCTL_KEY: keyFile }))
    .replace(join(target.cluster.directory, "etcd.snapshot"), "FILE")
    .replace(cluster_id.toString(16), "ID")
    .replace(/(?<=(saved at|size|sha256) {2,})\S+/g, "*");
  await expect(said).toMatchFileSnapshot("../service/golden/from-etcd.golden.txt");
  await expectMoved(target, await contentOf(client));

  const { directory, replicaFiles } = target.cluster;
  const run = (action: string) => quorateHere(["snapshot", action, join(directory, "saved"), "--data", directory]);
  expect(await run("save")).toMatchObject({ status: 0 });
  await target.stopOne(0);
  rmSync(readReplicaConfiguration(replicaFiles.get(0)!).directory, { recursive: true });
  expect(await run("restore")).toMatchObject({ status: 0 });
  await target.startOne(0);
  using restored = EtcdClient.of(target.cluster);
  await eventually("the cluster serves", () => contentOf(restored).then(Boolean, () => false));
  expect((await restored.call("LeaseLeases", {})).leases).toEqual([]);
});

it("copies one revision while the source changes, and fails if that is compacted", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  await client.call("LeaseGrant", { ID: 1, TTL: 60 });
  await client.call("Put", { key: bytes("leased"), lease: 1 });
  using source = new EtcdSource(etcdOptionsOf({ endpoints: etcdUrlIn(local.cluster), timeout: 60 }));
  const { revision } = await currentState(source);
  await client.call("LeaseRevoke", { ID: 1 });
  await client.call("Put", { key: bytes("later") });
  const store = new HostedStore();
  const copy = async (): Promise<void> => {
    for await (const chunk of chunksOfEtcd(source, revision)) store.machine.slicing.restore(store.state, chunk, 2);
  };
  await copy();
  const all = { key: "\0", end: "\0" };
  expect(store.query(all)).toMatchObject({ revision, response: { entries: [{ key: "leased", lease: 1 }] } });
  store.passTime(1_000);
  expect(store.query(all)).toMatchObject({ response: { entries: [] } });
  await client.call("Compact", { revision: revision + 1 });
  await expect(copy()).rejects.toThrow("etcd has compacted the revision");
});

it.each([
  [
    { TTL: 20, grantedTTL: 60 },
    { ttlMs: 60_000, remainingMs: 21_000 },
  ],
  [
    { TTL: 60, grantedTTL: 60 },
    { ttlMs: 60_000, remainingMs: 60_000 },
  ],
])("copies a lease with %j so that it does not end early", async ({ TTL, grantedTTL }, times) => {
  const lease = { TTL: Long.fromNumber(TTL), grantedTTL: Long.fromNumber(grantedTTL) };
  const response = { ...lease, leases: [{ ID: Long.fromNumber(7) }], kvs: [], more: false, count: Long.ZERO };
  const copied = [];
  for await (const { imported } of chunksOfEtcd({ call: async () => response } as never, 1))
    copied.push(...imported.leases);
  expect(copied).toEqual([{ lease: 7, ...times }]);
});

it("reads endpoints, the login and the timeout as etcdctl does", () => {
  expect(etcdOptionsOf({ endpoints: "localhost:1, https://localhost:2/", user: "root:a:b", timeout: 3 })).toEqual({
    urls: ["http://localhost:1", "https://localhost:2"],
    tls: {},
    login: { name: "root", password: "a:b" },
    timeoutMs: 3_000,
  });
  const { login } = etcdOptionsOf({ endpoints: "localhost:1", user: "a:b", password: "c", timeout: 3 });
  expect(login).toEqual({ name: "a:b", password: "c" });
});

it("refuses a value that could not be written again", async () => {
  const { valueBytesMax } = keyValueLimits;
  const numbers = { create_revision: Long.ONE, mod_revision: Long.ONE, version: Long.ONE, lease: Long.ZERO };
  const copy = async (valueBytes: number): Promise<void> => {
    const kvs = [{ ...numbers, key: bytes("large"), value: new Uint8Array(valueBytes) }];
    const source = { call: async () => ({ leases: [], kvs, more: false, count: Long.ONE }) } as unknown as EtcdSource;
    for await (const chunk of chunksOfEtcd(source, 1)) expect(chunk.imported.revision).toBe(1);
  };
  await copy(valueBytesMax);
  await expect(copy(valueBytesMax + 1)).rejects.toThrow('the value of the key that begins with "large" has 1,572,865');
});

it("names a missing client certificate, an unknown authority and a file of etcd as errors of usage", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, open: false, only: [] });
  const { directory, replicaFiles } = local.cluster;
  const files = readReplicaConfiguration(replicaFiles.get(0)!).security as CertificateFiles;
  const { ca, cert, key } = tlsOptionsOf(files);
  const server = createServer({ ca, cert, key, requestCert: true, ALPNProtocols: ["h2"] });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const tls = { ca, checkServerIdentity: () => undefined };
  using source = new EtcdSource({ urls: [url], tls, login: null, timeoutMs: 10_000 });
  const missing = await currentState(source).catch((error: unknown) => error);
  const file = join(directory, "db");
  const unknown = await quorateHere(["snapshot", "from-etcd", file, "--endpoints", url]);
  server.close();
  expect(() => etcdOptionsOf({ endpoints: "http://127.0.0.1:1", cacert: files.authorityFile, timeout: 1 })).toThrow(
    "has no TLS",
  );
  expect(missing).toMatchObject({ exitCode: 64, message: expect.stringContaining("requires a client certificate") });
  expect(unknown).toMatchObject({ status: 64, stderr: expect.stringContaining("check --cacert") });
  writeFileSync(file, Buffer.from("00000000000000000400000000000000edda0ced02000000", "hex"));
  expect((await quorateHere(["snapshot", "restore", file, "--data", directory])).stderr).toContain(
    "snapshot from-etcd",
  );
});

it.each<[flags: readonly string[], status: number, error: RegExp]>([
  [[], 75, /does not respond: .*Check that etcd runs there/],
  [["--user", "root"], 64, /needs a password/],
  [["--password", "secret"], 64, /needs --user/],
  [["--cert", "package.json"], 64, /both --cert and --key/],
  [["--cert", "package.json", "--key", "package.json"], 64, /in PEM/],
  [["--cacert", "missing.pem"], 64, /missing.pem cannot be read/],
  [["--cacert", "package.json"], 64, /--cacert takes the certificates/],
  [["--endpoints", "unix:///etcd"], 64, /takes addresses/],
])("with %j and no server, it exits with %i and leaves no file", async (flags, status, error) => {
  const folder = scratchFolder();
  const endpoint = `http://127.0.0.1:${await freePort()}`;
  const ended = await quorateHere(["snapshot", "from-etcd", join(folder, "file"), "--endpoints", endpoint, ...flags]);
  const left = readdirSync(folder);
  rmSync(folder, { recursive: true });
  expect({ ...ended, left }).toMatchObject({ status, stderr: expect.stringMatching(error), left: [] });
});
