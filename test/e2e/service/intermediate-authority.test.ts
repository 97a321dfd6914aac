import { once } from "node:events";
import { writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type ConnectionOptions, connect, createServer } from "node:tls";
import { describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import type { CertificateFiles } from "../../../src/service/host/index.ts";
import { authoritiesIn, trustAnchorsIn } from "../../../src/service/host/tls/authorities.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { configureReplica } from "../../../src/service/server/local-cluster/local-cluster.ts";
import { ClientTrust } from "../../../src/service/server/pbft/client-trust.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import {
  clientAuth,
  type Issued,
  issue,
  keyOf,
  pemOf,
  serverAuth,
  writeFiles,
} from "../../support/company-certificates.ts";
import { EtcdClient, etcdUrlIn } from "../../support/etcd-client.ts";
import { quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";

const root = await issue("company");
const [own, sibling] = [await issue("own", { issuer: root }), await issue("sibling", { issuer: root })];

const clientOf = (issuer: Issued): Promise<Issued> =>
  issue("app", { issuer, owner: { kind: "client", cluster: "test", client: "app" } });
const memberOf = (issuer: Issued, member = 0): Promise<Issued> =>
  issue("server", { issuer, owner: { kind: "member", cluster: "test", member } });
const fileOf = (authorities: readonly Issued[]): Buffer => Buffer.from(authorities.map(pemOf).join(""));

/** A client that sends its whole chain, and accepts the test's server without a check. */
const presenting = (client: Issued): ConnectionOptions => ({
  cert: client.chain,
  key: keyOf(client),
  rejectUnauthorized: false,
});

/** Whether each side of a handshake trusts the other. */
const handshake = async (authorities: readonly Issued[], holder: Issued, options: ConnectionOptions) => {
  const ca = trustAnchorsIn(fileOf(authorities));
  const server = createServer({
    ca,
    cert: pemOf(holder),
    key: keyOf(holder),
    requestCert: true,
    rejectUnauthorized: false,
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const client = connect({ ...options, host: "127.0.0.1", port: (server.address() as AddressInfo).port });
  const [[accepted]] = await Promise.all([once(server, "secureConnection"), once(client, "secureConnect")]);
  const trusted = { client: accepted.authorized as boolean, server: client.authorized };
  for (const socket of [client, accepted]) socket.destroy();
  server.close();
  return trusted;
};

describe("an authority file", async () => {
  const expiredRoot = await issue("expired root", { days: -1 });
  const survivor = await issue("survivor", { issuer: expiredRoot });
  const expired = await issue("expired", { issuer: root, days: -1 });
  const forServers = await issue("for servers", { issuer: root, usages: [serverAuth] });
  const forClients = await issue("for clients", { issuer: root, usages: [clientAuth] });
  const below = await issue("below", { issuer: own });
  const leaf = await clientOf(own);

  it.each([
    ["its intermediate", [own], own, true],
    ["an authority below its intermediate", [own], below, true],
    ["its second certificate", [forServers, own], own, true],
    ["an intermediate whose root in the file has expired", [expiredRoot, survivor], survivor, true],
    ["an intermediate for clients", [forClients], forClients, true],
    ["a sibling of its intermediate", [own], sibling, false],
    ["the root of its intermediate", [own], root, false],
    ["an expired intermediate", [expired], expired, false],
    ["an intermediate for servers", [forServers], forServers, false],
    ["a certificate that is not an authority", [leaf], leaf, false],
  ])("decides on a client of %s", async (_what, authorities, issuer, isTrusted) => {
    const trusted = await handshake(authorities, await memberOf(own), presenting(await clientOf(issuer)));
    expect(trusted.client).toBe(isTrusted);
  });

  it("completes the server's chain for a client that knows only the root", async () => {
    const options = { ca: pemOf(root), rejectUnauthorized: false };
    expect((await handshake([root, own, below], await memberOf(below), options)).server).toBe(true);
  });

  it("anchors the signatures of PBFT's clients at an intermediate", async () => {
    const authorities = authoritiesIn(fileOf([own, leaf]));
    const trust = new ClientTrust(
      "test",
      () => authorities,
      () => undefined,
    );
    const signers = authoritiesIn(fileOf(await Promise.all([own, sibling, leaf].map(clientOf))));
    expect(signers.map((signer) => trust.isValid(signer))).toEqual([true, false, false]);
  });
});

it("replicas and their clients connect under an intermediate authority, also after a reload", async () => {
  await using local = await LocalReplicas.start({ replicas: 2, open: false, only: [] });
  const { replicaFiles, clusterFile } = local.cluster;
  const distribute = async (authority: Issued): Promise<void> => {
    for (const [id, file] of replicaFiles)
      writeFiles(readReplicaConfiguration(file).security as CertificateFiles, authority, await memberOf(authority, id));
    writeFiles(readClusterFile(clusterFile).security as CertificateFiles, authority, await clientOf(authority));
  };
  const put = async (): Promise<unknown> => {
    await using client = await KeyValueClient.open({ cluster: clusterFile });
    return await client.put("a", "1");
  };
  await distribute(own);
  for (const id of [0, 1]) await local.startOne(id);
  await expect(put()).resolves.toBe(2);
  await distribute(sibling);
  await local.stopOne(1);
  await local.servers.get(0)!.reloadCertificates();
  await local.startOne(1);
  await expect(put()).resolves.toBe(3);
});

it("the etcd listener and from-etcd trust an intermediate authority, and not its sibling", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  const { directory, replicaFiles } = local.cluster;
  const filesOf = (name: string): CertificateFiles => ({
    authorityFile: join(directory, `${name}-ca.crt`),
    certificateFile: join(directory, `${name}.crt`),
    keyFile: join(directory, `${name}.key`),
  });
  const {
    authorityFile: authority,
    certificateFile: certificate,
    keyFile: key,
  } = writeFiles(filesOf("etcd"), own, await memberOf(own));
  const address = new URL(etcdUrlIn(local.cluster)).host;
  await configureReplica(replicaFiles.get(0)!, {
    etcd: { address, security: { kind: "tls", authority, certificate, key } },
  });
  const server = await local.startOne(0);
  const url = etcdUrlIn(local.cluster);
  const serves = async (issuer: Issued): Promise<boolean> => {
    using client = new EtcdClient(url, presenting(await clientOf(issuer)));
    return await client.call("Put", { key: Buffer.from("a") }).then(Boolean, () => false);
  };
  const copy = async (trusted: Issued): Promise<number | null> => {
    const { authorityFile, certificateFile, keyFile } = writeFiles(filesOf("app"), trusted, await clientOf(own));
    const flags = ["--endpoints", url, "--cacert", authorityFile, "--cert", certificateFile, "--key", keyFile];
    return (await quorateHere(["snapshot", "from-etcd", join(directory, "copy"), ...flags])).status;
  };
  expect([await serves(own), await serves(sibling), await copy(sibling), await copy(own)]).toEqual([
    true,
    false,
    64,
    0,
  ]);
  writeFileSync(authority, pemOf(sibling));
  await server.reloadCertificates();
  expect([await serves(own), await serves(sibling)]).toEqual([false, true]);
});
