import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { connect } from "node:tls";
import { describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { issueCertificates, type Security } from "../../../src/service/host/index.ts";
import { eventText, type ReplicaEvent } from "../../../src/service/server/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { tlsOptionsOf } from "../../support/etcd-client.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

type Files = Extract<Security, { readonly kind: "tls" }>;

const filesOf = (cluster: string): Files => readClusterFile(cluster).security as Files;

/** Restarts the replica, which forces clients to make a new TLS handshake. */
const restart = async (replicas: LocalReplicas): Promise<void> => {
  await replicas.stopOne(0);
  await replicas.startOne(0);
};

describe("the certificate of a client", () => {
  it("a client rereads its certificate when it connects, and keeps the old pair if the new one is half-written", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1, open: false });
    const { clusterFile: cluster } = replicas.cluster;
    await using client = await KeyValueClient.open({ cluster, timeoutMs: 30_000 });
    await client.put("a", "1");
    const { certificateFile, authorityFile } = filesOf(cluster);
    writeFileSync(certificateFile, readFileSync(certificateFile, "utf8").slice(0, 200));
    await restart(replicas);
    await client.put("a", "2");

    // Replace all certificates and the CA, so that the client's cached ones no longer work.
    const directory = dirname(authorityFile);
    const other = `${directory}-other`;
    const names = { cluster: readClusterFile(cluster).cluster, members: [0], clients: ["client"] };
    await issueCertificates({ directory: other, ...names });
    cpSync(other, directory, { recursive: true });
    await restart(replicas);
    expect(await client.put("a", "3")).toBe(4);
  });

  it("the client and peer addresses accept TLS 1.3 only, also after the certificates were reloaded", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1, open: false });
    const server = replicas.servers.get(0)!;
    const tls = tlsOptionsOf(filesOf(replicas.cluster.clusterFile));
    const outcomes = () =>
      Promise.all(
        [server.clientAddress, server.peerAddress].map(async (address) => {
          const socket = connect({ ...address, ...tls, maxVersion: "TLSv1.2" });
          const outcome = await once(socket, "secureConnect").then(
            () => "accepted",
            ({ code }) => code,
          );
          socket.destroy();
          return outcome;
        }),
      );
    const refused = Array(2).fill("ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION");
    expect(await outcomes()).toEqual(refused);
    await issueCertificates({
      directory: join(replicas.cluster.directory, "certificates"),
      cluster: "test",
      members: [0],
    });
    await server.reloadCertificates();
    expect(await outcomes()).toEqual(refused);
  });

  it("a replica explains clients that look for another member at its address", async () => {
    const log: (string | null)[] = [];
    await using replicas = await LocalReplicas.start({
      replicas: 1,
      open: false,
      onEvent: (event) => log.push(eventText(event)),
    });
    const file = readClusterFile(replicas.cluster.clusterFile);
    const members = file.members.map((member) => ({ ...member, id: 7 }));
    await using client = await KeyValueClient.open({ cluster: { ...file, members }, timeoutMs: 500 });
    await expect(client.put("a", "1")).rejects.toThrow();
    await expect.poll(() => log.join()).toContain("it may look for another member at this address");
  });

  it("a client certificate from another CA is refused, and the replica reports the reason", async () => {
    const events: ReplicaEvent[] = [];
    const onEvent = (event: object): void => void events.push(event as ReplicaEvent);
    await using replicas = await LocalReplicas.start({ replicas: 1, open: false, onEvent });
    const file = readClusterFile(replicas.cluster.clusterFile);
    const { authorityFile } = file.security as Files;
    const directory = `${dirname(authorityFile)}-other`;
    await issueCertificates({ directory, cluster: file.cluster, members: [], clients: ["client"] });
    // The client trusts the replica's CA, but presents a certificate that the replica doesn't trust.
    const both = `${directory}/both.crt`;
    writeFileSync(both, readFileSync(`${directory}/authority.crt`, "utf8") + readFileSync(authorityFile, "utf8"));
    const pair = { certificateFile: `${directory}/client-client.crt`, keyFile: `${directory}/client-client.key` };
    const security: Security = { kind: "tls", authorityFile: both, ...pair };
    await using client = await KeyValueClient.open({ cluster: { ...file, security }, timeoutMs: 1_000 });
    await expect(client.put("a", "1")).rejects.toMatchObject({ why: "timeout", happened: "no" });
    const refused = (): string | undefined => {
      const event = events.find(({ kind }) => kind === "client refused");
      return event?.kind === "client refused" ? event.error.message : undefined;
    };
    await eventually("the replica says why", () => refused() !== undefined);
    expect(refused()).toMatch(/^its certificate was issued by another CA \(from 127\.0\.0\.1:\d+\)$/);
  });
});
