import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { Signed } from "../../../src/model/index.ts";
import { connect } from "../../../src/service/client/index.ts";
import { ClientAuthenticator } from "../../../src/service/client/pbft/client-authenticator.ts";
import { type CertificateFiles, issueCertificates } from "../../../src/service/host/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { openServer } from "../../../src/service/server/frontends/socket-server.ts";
import {
  type AnyService,
  makeLocalCluster,
  ReplicaServer,
  readReplicaConfiguration,
} from "../../../src/service/server/index.ts";
import { ClientTrust } from "../../../src/service/server/pbft/client-trust.ts";
import { ReplicaAuthenticator } from "../../../src/service/server/pbft/replica-authenticator.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";

const cluster = "trust";
const members = [0, 1, 2, 3];

/** Creates a cluster's files, and returns the steps that rotate its CA. */
const clusterFiles = async () => {
  const root = mkdtempSync(join(tmpdir(), "quorate-trust-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const local = await makeLocalCluster({ directory: join(root, "data"), cluster, replicas: 4, consensus: "pbft" });
  const configurations = [...local.replicaFiles.values()].map((file) => readReplicaConfiguration(file));
  const { authorityFile } = configurations[0]!.security as CertificateFiles;
  const issue = (directory: string) => issueCertificates({ cluster, directory, members, clients: ["client"] });
  const [before, next] = [await issue(dirname(authorityFile)), await issue(join(root, "next"))];
  const authorities = [before, next].map((one) => readFileSync(one.authorityFile, "utf8"));
  const steps = [
    () => writeFileSync(authorityFile, authorities.join("\n")),
    () =>
      cpSync(join(root, "next"), dirname(authorityFile), {
        recursive: true,
        filter: (file) => file !== next.authorityFile,
      }),
    () => writeFileSync(authorityFile, authorities[1]!),
  ];
  return { clusterFile: local.clusterFile, configurations, before, next, steps };
};

it("serves running and new PBFT clients while the authority is replaced, and after they reconnect", async () => {
  const { clusterFile, configurations, steps } = await clusterFiles();
  const service = replicatedService(keyValueMachine()) as AnyService;
  const onFailure = (error: Error) => expect.unreachable(error.message);
  const start = () =>
    Promise.all(configurations.map((configuration) => ReplicaServer.start({ configuration, service, onFailure })));
  let servers = await start();
  const stop = async () => void (await Promise.all(servers.map((server) => server.close())));
  onTestFinished(stop);
  const options = { cluster: clusterFile, timeoutMs: 60_000 };
  await using running = await connect(options);
  let revision = await running.put("key", "first");
  for (const step of steps) {
    step();
    for (const server of servers) await server.reloadCertificates();
    await using fresh = await connect(options);
    for (const client of [running, fresh]) expect(await client.put("key", "value")).toBe(++revision);
  }
  await stop();
  servers = await start();
  expect(await running.put("key", "last")).toBe(++revision);
  // The restart has made replica 1 the primary. The old certificate must suffice to replace it.
  await servers.splice(1, 1)[0]!.close();
  expect(await running.put("key", "failover")).toBe(++revision);
});

describe("a PBFT request", () => {
  afterEach(() => void vi.useRealTimers());

  const replica = async () => {
    const files = await clusterFiles();
    const configuration = files.configurations[0]!;
    const { authorities, reload } = await openServer(configuration.security, cluster, 0);
    const refusals: string[] = [];
    const trust = new ClientTrust(cluster, authorities!, ({ message }) => refusals.push(message));
    const authenticator = new ReplicaAuthenticator(configuration, trust);
    /** Returns a function that counts how many of three proofs the replica accepts: a hello, a signature and a MAC. */
    const proofsOf = async (pair: CertificateFiles | undefined): Promise<() => number> => {
      const client = await ClientAuthenticator.open({ kind: "tls", ...pair! }, cluster, members);
      const proofs = [{ to: 0 }, { timestamp: 1 }, { timestamp: 2 }].map((body) =>
        client.sign({ client: client.self, ...body }),
      );
      return () => proofs.filter((proof) => authenticator.verify(proof)).length;
    };
    const greet = (connection: number, hello: Signed<unknown>): void => {
      trust.opened(connection, { kind: "client", cluster, client: "client" });
      trust.received(connection, { kind: "hello", hello });
      authenticator.verify(hello);
    };
    return { ...files, reload, refusals, proofsOf, trust, authenticator, greet };
  };

  const messagesOf = async (pair: CertificateFiles | undefined) => {
    const client = await ClientAuthenticator.open({ kind: "tls", ...pair! }, cluster, members);
    const sign = (body: object) => client.sign({ client: client.self, ...body });
    return { helloTo: (to: number) => sign({ to }), request: sign({ timestamp: 1 }) };
  };

  it("a request with an untrusted certificate is accepted only while its client has a verified connection open", async () => {
    const { next, trust, authenticator, greet } = await replica();
    const { helloTo, request } = await messagesOf(next.clients.get("client"));
    const steps = [
      () => greet(1, { ...helloTo(0), proof: new Uint8Array([1]) }),
      () => greet(2, helloTo(1)),
      () => greet(3, helloTo(0)),
      () => greet(4, helloTo(0)),
      ...[1, 4, 3].map((connection) => () => trust.closed(connection)),
    ];
    const seen = steps.map((step) => {
      step();
      return authenticator.verify(request);
    });
    expect(seen).toEqual([false, false, true, true, true, true, false]);
  });

  it("a connected client's request is transferable only with a trusted certificate, and refused with a member's", async () => {
    const { before, next, authenticator, greet } = await replica();
    const seen: string[] = [];
    for (const pair of [before.clients.get("client"), next.clients.get("client"), before.members.get(1)]) {
      const { helloTo, request } = await messagesOf(pair);
      greet(seen.length, helloTo(0));
      seen.push([authenticator.verify(request), authenticator.isTransferable(request)].join());
    }
    expect(seen).toEqual(["true,true", "true,false", "false,false"]);
  });

  it("a request from a client that is not connected is accepted exactly while its CA is trusted", async () => {
    const { before, next, steps, reload, refusals, proofsOf } = await replica();
    const counts = await Promise.all([before, next].map(({ clients }) => proofsOf(clients.get("client"))));
    const seen = [];
    for (const step of [() => undefined, ...steps]) {
      step();
      await reload();
      seen.push(counts.map((count) => count()).join());
    }
    expect(seen).toEqual(["3,0", "3,3", "3,3", "0,3"]);
    expect(refusals.at(-1)).toContain("trust/client/client was not issued by an authority that this replica trusts");
  });

  it("a request is refused once its certificate has expired", async () => {
    const { before, refusals, proofsOf } = await replica();
    const count = await proofsOf(before.clients.get("client"));
    expect(count()).toBe(3);
    vi.setSystemTime(Date.now() + 400 * 86_400_000);
    expect(count()).toBe(0);
    expect(refusals.at(-1)).toContain("renew it");
  });

  it("a request signed with a member's certificate is refused", async () => {
    const { before, refusals, proofsOf } = await replica();
    expect((await proofsOf(before.members.get(1)))()).toBe(0);
    expect(refusals.at(-1)).toContain("requests need a client certificate");
  });
});
