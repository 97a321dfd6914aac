import { once } from "node:events";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { connect as connectPlain } from "node:net";
import { join } from "node:path";
import { type ConnectionOptions, connect } from "node:tls";
import { describe, expect, it } from "vitest";
import { issueCertificates } from "../../../../src/service/host/index.ts";
import { eventText, readReplicaConfiguration } from "../../../../src/service/server/index.ts";
import { freePorts } from "../../../../src/service/server/local-cluster/free-ports.ts";
import { configureReplica } from "../../../../src/service/server/local-cluster/local-cluster.ts";
import { configureEtcd } from "../../../../src/service/server/local-cluster/local-etcd.ts";
import {
  type Issued,
  issue as issueBy,
  keyOf,
  pemOf,
  revocationListOf,
  serverAuth,
  writeFiles,
} from "../../../support/company-certificates.ts";
import { EtcdClient, etcdUrlIn, tlsOptionsOf } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const put = async (url: string, tls: ConnectionOptions): Promise<boolean> => {
  using client = new EtcdClient(url, tls);
  return await client.call("Put", { key: Buffer.from("a") }).then(
    () => true,
    () => false,
  );
};

/** A replica with the cluster's certificates that has not started yet. */
const prepare = async () => {
  const log: string[] = [];
  const local = await LocalReplicas.start({
    replicas: 1,
    only: [],
    open: false,
    etcd: "tls",
    clientLimits: { helloMsMax: 1_000, connectionsMax: 8 },
    onEvent: (event) => log.push(eventText(event) ?? ""),
  });
  const url = etcdUrlIn(local.cluster);
  const { host: address, port } = new URL(url);
  const file = local.cluster.replicaFiles.get(0)!;
  return {
    local,
    log,
    url,
    file,
    port: Number(port),
    configure: (fields: object) => configureReplica(file, { etcd: { address, ...fields } }),
    issue: (folder: string, cluster: string, days = 365) =>
      issueCertificates({
        directory: join(local.cluster.directory, folder),
        cluster,
        members: [0],
        clients: ["a"],
        days,
      }),
    [Symbol.asyncDispose]: () => local[Symbol.asyncDispose](),
  };
};

describe("the etcd listener", () => {
  it("serves the cluster's clients with TLS 1.2 or 1.3, and no others", async () => {
    await using replica = await prepare();
    const { local, log, url, issue } = replica;
    await local.startOne(0);
    const own = tlsOptionsOf((await issue("certificates", "test")).clients.get("a")!);
    const sibling = tlsOptionsOf((await issue("certificates", "other")).clients.get("a")!);
    await issue("certificates", "test");
    const foreign = tlsOptionsOf((await issue("foreign", "test")).clients.get("a")!);
    expect(await put(url, own)).toBe(true);
    expect(await put(url, { ...own, maxVersion: "TLSv1.2" })).toBe(true);
    for (const tls of [{ ca: own.ca }, sibling, { ...foreign, ca: own.ca }]) expect(await put(url, tls)).toBe(false);
    expect(await put(url.replace("https", "http"), {})).toBe(false);
    const target = { host: "127.0.0.1", port: Number(new URL(url).port), ALPNProtocols: ["h2"] };
    const renegotiating = connect({ ...target, ...own, maxVersion: "TLSv1.2" }).on("error", () => undefined);
    await once(renegotiating, "data");
    const outcome = new Promise((resolve) => {
      renegotiating.once("close", () => resolve("closed")).renegotiate({}, (error) => error ?? resolve("renegotiated"));
    });
    expect(await outcome).toBe("closed");
    expect(log.join()).toContain(
      "client refused: on the etcd address: its certificate does not name a client of cluster test (from 127.0.0.1:",
    );
    expect(log.join()).toMatch(/the connection was closed: .*renegotiation.* \(from 127/);
    await expect
      .poll(() => log.join())
      .toContain("client refused: on the etcd address: its certificate was issued by another CA (from 127.0.0.1:");
  });

  it("uses the certificates of another authority, warns of their expiry, and reloads them", async () => {
    await using replica = await prepare();
    const { local, log, url, issue, configure } = replica;
    const [first, second, clients] = [await issue("1", "x", 9), await issue("2", "x"), await issue("3", "y")];
    const { certificateFile: certificate, keyFile: key } = first.members.get(0)!;
    const security = { kind: "tls", authority: clients.authorityFile, certificate, key };
    await configure({ security, clientCertificates: "optional" });
    const server = await local.startOne(0);
    expect(log.join("\n")).toMatch(/the certificate expires at .*: renew .*member-0.crt or .*etcd listener/);
    const ca = readFileSync(first.authorityFile);
    expect(await put(url, { ca })).toBe(true);
    expect(await put(url, { ...tlsOptionsOf(clients.clients.get("a")!), ca })).toBe(true);
    expect(await put(url, { ...tlsOptionsOf(second.clients.get("a")!), ca })).toBe(false);

    copyFileSync(second.members.get(0)!.keyFile, key);
    await expect(server.reloadCertificates()).rejects.toThrow("does not belong to the certificate");
    expect(await put(url, { ca })).toBe(true);
    copyFileSync(second.members.get(0)!.certificateFile, certificate);
    await server.reloadCertificates();
    expect(await put(url, { ca: readFileSync(second.authorityFile) })).toBe(true);
  });

  it("refuses the certificates and intermediate CAs of a revocation list, and reloads it", async () => {
    await using replica = await prepare();
    const { local, log, url, port, configure } = replica;
    const root = await issueBy("root");
    const team = await issueBy("team", { issuer: root });
    const owner = { kind: "client", cluster: "x", client: "a" } as const;
    const [own, alice, bob, carol] = await Promise.all([
      issueBy("server", { issuer: root, owner, usages: [serverAuth] }),
      issueBy("alice", { issuer: root, owner }),
      issueBy("bob", { issuer: root, owner }),
      issueBy("carol", { issuer: team, owner }),
    ]);
    const [authority = "", certificate = "", key = "", list = ""] = ["ca", "crt", "key", "crl"].map((name) =>
      join(local.cluster.directory, name),
    );
    writeFiles({ authorityFile: authority, certificateFile: certificate, keyFile: key }, root, own);
    await configure({ security: { kind: "tls", authority, certificate, key }, revocationList: "crl" });
    await expect(local.startOne(0)).rejects.toThrow(`cannot read the revocation list ${list}: ENOENT`);
    // A list of the intermediate CA that has the CA's own serial number means another certificate.
    writeFileSync(list, Buffer.concat([await revocationListOf(root, [alice]), await revocationListOf(team, [team])]));
    const server = await local.startOne(0);
    const tlsOf = (client: Issued) => ({ ca: pemOf(root), cert: client.chain, key: keyOf(client) });
    const admitted = () => Promise.all([alice, bob, carol].map((client) => put(url, tlsOf(client))));
    expect(await admitted()).toEqual([false, true, false]);
    expect(log.join()).toContain("its CA, CN=team, cannot be checked against the revocation list: append");
    writeFileSync(authority, team.chain);
    await server.reloadCertificates();
    expect(await admitted()).toEqual([false, true, true]);
    expect(log.join()).toMatch(/its certificate, with the serial number [0-9A-F]+, is revoked in /);

    const open = connect({ port, host: "127.0.0.1", ...tlsOf(carol) }).resume();
    const [session] = await once(open, "session");
    const closed = once(open, "close");
    writeFileSync(list, await revocationListOf(root, [alice, team]));
    await server.reloadCertificates();
    await closed;
    expect(log.join()).toMatch(/the connection was closed: the certificate of its CA, .* is revoked in .* \(from 127/);
    expect(await put(url, { ...tlsOf(carol), session })).toBe(false);
    writeFileSync(list, pemOf(root));
    await expect(server.reloadCertificates()).rejects.toThrow("it is not a certificate revocation list");
    expect(await admitted()).toEqual([false, true, false]);

    expect(await put(url, tlsOf(own))).toBe(false);
    await expect.poll(() => log.join()).toContain("a client needs the extended key usage clientAuth");
  });

  it("listens on several addresses, with one limit of connections", async () => {
    await using replica = await prepare();
    const { local, log, port, configure } = replica;
    const [other] = await freePorts(1);
    await configure({ address: [`127.0.0.1:${port}`, `127.0.0.1:${other}`], security: { kind: "open" } });
    await local.startOne(0);
    for (const each of [port, other]) expect(await put(`http://127.0.0.1:${each}`, {})).toBe(true);
    const silent = Array.from({ length: 10 }, (_, at) => connectPlain(at % 2 ? port : other!, "127.0.0.1").resume());
    await expect
      .poll(() => log.join())
      .toContain("client refused: on the etcd address: limit of 8 connections reached");
    for (const socket of silent) socket.destroy();
  });

  it.each(["tls", "plain"] as const)("with %s, closes silent and surplus connections", async (mode) => {
    await using replica = await prepare();
    const { local, log, port } = replica;
    await configureEtcd(local.cluster, mode);
    await local.startOne(0);
    const silent = Array.from({ length: 9 }, () => connectPlain(port, "127.0.0.1").resume());
    await Promise.all(silent.map((socket) => once(socket, "close")));
    expect(log.join()).toContain("client refused: on the etcd address: limit of 8 connections reached");
    expect(log.join()).toMatch(mode === "tls" ? /handshake timeout/ : /the client sent no request within 1000 ms/);
    using client = EtcdClient.of(local.cluster);
    await client.call("Put", { key: Buffer.from("a") });
  });

  it("in plain text, logs why a client with TLS fails", async () => {
    await using replica = await prepare();
    await configureEtcd(replica.local.cluster, "plain");
    await replica.local.startOne(0);
    await expect(once(connect(replica.port, "127.0.0.1"), "secureConnect")).rejects.toThrow();
    expect(replica.log.join("\n")).toContain("it uses TLS, but the listener serves plain text");
  });

  it("refuses configurations that are unsafe or meaningless", async () => {
    await using replica = await prepare();
    const { file, configure, local } = replica;
    const read = async (fields: object) => configure(fields).then(() => readReplicaConfiguration(file));
    const security = { kind: "open" };
    await expect(read({ security, address: "0.0.0.0:2379" })).rejects.toThrow("set etcd.allowRemotePlaintext");
    await read({ security, address: "0.0.0.0:2379", allowRemotePlaintext: true });
    expect(etcdUrlIn(local.cluster)).toBeUndefined();
    await expect(read({ security, clientCertificates: "required" })).rejects.toThrow("needs TLS");
    await expect(read({ security, revocationList: "crl" })).rejects.toThrow("etcd.revocationList needs TLS");
    const address = ["127.0.0.1:2379", "10.0.0.1:2379"];
    await expect(read({ security, address })).rejects.toThrow("etcd.address is 10.0.0.1:2379, but");
    await read({ address });
    expect(etcdUrlIn(local.cluster)).toBe("https://10.0.0.1:2379");
    for (const wrong of [[], ["2379"]]) await expect(read({ address: wrong })).rejects.toThrow("or a list of at least");
    for (const host of ["10.0.0.1", "localhost", "0.0.0.0", "[::]"])
      await expect(read({ address: [...address, `${host}:2379`] })).rejects.toThrow("twice");
    await expect(read({ progressMs: 99 })).rejects.toThrow("etcd.progressMs must be a whole number from 100");
    await expect(read({ url: "10.0.0.1:2379" })).rejects.toThrow("etcd.url must be a URL");
    await expect(read({ adress: "" })).rejects.toThrow("unknown field etcd.adress");
    const { client } = (await read({})).members[0]!;
    await expect(read({ address: `${client.host}:${client.port}` })).rejects.toThrow("twice");
    await configureReplica(file, { machine: "bank.ts" });
    await expect(read({})).rejects.toThrow("a custom state machine cannot serve etcd's API");
  });
});
