// The listener of another cluster stands in for a protected etcd.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { EtcdSource } from "../../../src/cli/commands/operate/snapshot/from-etcd/etcd-source.ts";
import { fromEtcd } from "../../../src/cli/commands/operate/snapshot/from-etcd/from-etcd.ts";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { type CertificateFiles, issueCertificates } from "../../../src/service/host/index.ts";
import { EtcdClient, etcdUrlIn } from "../../support/etcd-client.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "../service/local-replicas.ts";
import { bytes, contentOf, expectProtected, protect } from "./moving-in.ts";

const certificateOfRoot = async ({ cluster }: LocalReplicas): Promise<CertificateFiles> => {
  const directory = join(cluster.directory, "certificates");
  return (await issueCertificates({ directory, cluster: "test", members: [], clients: ["root"] })).clients.get("root")!;
};

let source: LocalReplicas;
let asRoot: readonly string[];

beforeAll(async () => {
  source = await LocalReplicas.start({ replicas: 1, open: false, etcd: "tls" });
  using client = EtcdClient.of(source.cluster);
  await client.call("Put", { key: bytes("k/1"), value: bytes("secret") });
  await protect(client, "example");
  const { authorityFile, certificateFile, keyFile } = await certificateOfRoot(source);
  asRoot = [
    "--endpoints",
    etcdUrlIn(source.cluster),
    "--cacert",
    authorityFile,
    "--cert",
    certificateFile,
    "--key",
    keyFile,
  ];
});
afterAll(() => source[Symbol.asyncDispose]());

const copyTo = async ({ cluster: { directory } }: LocalReplicas, ...flags: string[]) => {
  const file = join(directory, "copy");
  const copied = await quorateHere(["snapshot", "from-etcd", file, ...asRoot, ...flags]);
  expect(copied).toMatchObject({ status: 0 });
  const restored = await quorateHere(["snapshot", "restore", file, "--data", directory]);
  rmSync(file);
  return { copied: copied.stdout, restored };
};

it("a copy keeps users, rights and the operator's password, and refuses others from its first moment", async () => {
  await using target = await LocalReplicas.start({ replicas: 2, etcd: "plain", only: [] });
  const { copied } = await copyTo(target, "--user", "root:example", "--json");
  expect(JSON.parse(copied)).toMatchObject({ accessControl: true, users: 2, roles: 1, usersWithoutPassword: ["app"] });
  expect(JSON.parse(copied)).toMatchObject({ source: "etcd", login: "root", entries: 1, leases: 0, latestRevision: 2 });
  await target.startOne(0);
  await using native = await KeyValueClient.open({ cluster: target.cluster.clusterFile, timeoutMs: 500 });
  await expect(native.get("k/1", "serializable")).rejects.toThrow("no replica responded");
  await target.startOne(1);
  using client = EtcdClient.of(target.cluster);
  await expect.poll(() => contentOf(client).catch(String)).toContain("user name is empty");
  const { token } = await client.call("Authenticate", { name: "root", password: "example" });
  await expectProtected(client, { token });
});

it("a copy without any password is entered with a certificate of root", async () => {
  await using target = await LocalReplicas.start({ replicas: 1, open: false, etcd: "tls", only: [] });
  expect((await copyTo(target)).copied).toMatch(/certificate of the user root.*need a new one.*: app, root\n/s);
  await target.startOne(0);
  using client = EtcdClient.of(target.cluster, 0, await certificateOfRoot(target));
  await expectProtected(client, {});
});

it("a copy that no client could enter is not restored, and only --no-users opens it", async () => {
  await using target = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  expect((await copyTo(target)).restored).toMatchObject({ status: 64, stderr: expect.stringContaining("--no-users") });
  expect((await copyTo(target, "--no-users")).copied).toContain("will serve every client");
  await target.startOne(0);
  using client = EtcdClient.of(target.cluster);
  expect((await contentOf(client)).kvs).toHaveLength(1);
});

it("a copy names the passwords and the writes that it lacks, and its cluster repeats no revision", async () => {
  await using changing = await LocalReplicas.start({ replicas: 1, open: false, etcd: "tls" });
  await using target = await LocalReplicas.start({ replicas: 1, open: false, etcd: "tls", only: [] });
  const [from, to] = [await certificateOfRoot(changing), await certificateOfRoot(target)];
  using writer = EtcdClient.of(changing.cluster, 0, from);
  await protect(writer, "example");
  const { call } = EtcdSource.prototype;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(EtcdSource.prototype, "call").mockImplementation(async function (this: EtcdSource, method, request) {
    if (method === "LeaseLeases") for (const key of "abc") await writer.call("Put", { key: bytes(key) });
    return call.call(this, method, request);
  });
  const { directory } = target.cluster;
  const tls = { cacert: from.authorityFile, cert: from.certificateFile, key: from.keyFile };
  const stdout = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const flags = { ...tls, endpoints: etcdUrlIn(changing.cluster), user: "root:example", timeout: 60 };
  await fromEtcd(join(directory, "copy"), flags);
  const said = stdout.mock.calls.map(([text]) => text).join("");
  stdout.mockRestore();
  expect(said.replace(/\s+/g, " ")).toMatch(
    /0 leases, 2 users and 1 role .* root keeps its password.* certificates: app etcd is at revision 4 by now\./,
  );
  await quorateHere(["snapshot", "restore", join(directory, "copy"), "--data", directory]);
  await target.startOne(0);
  using client = EtcdClient.of(target.cluster, 0, to);
  await expect.poll(() => contentOf(client).then(({ header }) => +header.revision)).toBe(5);
});
