import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { connect, type TLSSocket } from "node:tls";
import { describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { type CertificateFiles, issueCertificates } from "../../../src/service/host/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { eventually, ReplicaProcesses } from "./replica-processes.ts";

const tls = ({ authorityFile, certificateFile, keyFile }: CertificateFiles) => ({
  kind: "tls" as const,
  authorityFile,
  certificateFile,
  keyFile,
});

const inFile = ({ authorityFile, certificateFile, keyFile }: CertificateFiles): object => ({
  security: { kind: "tls", authority: authorityFile, certificate: certificateFile, key: keyFile },
});

const open = (port: number, { authorityFile, certificateFile, keyFile }: CertificateFiles): TLSSocket =>
  connect({
    host: "127.0.0.1",
    port,
    ca: readFileSync(authorityFile),
    cert: readFileSync(certificateFile),
    key: readFileSync(keyFile),
    servername: "",
    checkServerIdentity: () => undefined,
  });

/** The serial number of the certificate that a replica presents. */
const serialOf = async (port: number, files: CertificateFiles): Promise<string> => {
  const socket = open(port, files);
  await once(socket, "secureConnect");
  const { serialNumber } = socket.getPeerCertificate();
  socket.destroy();
  return serialNumber;
};

/** Connects without the client's own certificate check, and waits until the replica closes the connection. */
const untilRefused = async (port: number, files: CertificateFiles): Promise<void> => {
  const socket = open(port, files);
  await once(socket, "close");
};

describe("certificates of replica processes and their clients", () => {
  it("certificates are refused with a reason if they have the wrong cluster, member or CA, or have expired", async () => {
    await using processes = await ReplicaProcesses.start();
    const { clusterFile, directory } = processes.cluster;
    const cluster = readClusterFile(clusterFile);
    await using client = await processes.client();
    await client.put("a", "1");
    const own = join(directory, "certificates");
    const issue = (folder: string, name: string, days = 1) =>
      issueCertificates({ directory: folder, cluster: name, members: [2], clients: ["caller"], days });
    // A separate folder gives a different CA, and leaves the running replicas' files alone.
    const foreign = await issue(join(processes.folder, "foreign"), "test");
    const whyOf = async (files: CertificateFiles): Promise<string> => {
      try {
        const connection = { cluster: { ...cluster, security: tls(files) }, timeoutMs: 500 };
        await using stranger = await KeyValueClient.open(connection);
        await stranger.get("a");
        return "it was answered";
      } catch (error) {
        const { code, message } = error as Error & { readonly code?: string };
        return `${code}: ${message}`;
      }
    };
    expect(await whyOf(foreign.clients.get("caller")!)).toMatch(/^QUERY: .*certificate/);

    await processes.end(2, "SIGTERM");
    const refusalWith = async (files: CertificateFiles): Promise<string> => {
      processes.change(2, inFile(files));
      const { code, output: said } = await processes.refusal(processes.fileOf(2));
      expect(code).toBe(64);
      return said;
    };
    const fileOf = (name: string): string => join(own, name);
    const memberOne: CertificateFiles = {
      authorityFile: fileOf("authority.crt"),
      certificateFile: fileOf("member-1.crt"),
      keyFile: fileOf("member-1.key"),
    };
    expect(await refusalWith(memberOne)).toContain("not member 2");
    const another = await issue(own, "another");
    // If the client skips its own check, the replica closes the connection and logs the reason.
    await untilRefused(cluster.members[0]!.client.port, another.clients.get("caller")!);
    await eventually("a replica refuses it", () => processes.outputOf(0).includes("for cluster another, not test"));
    expect(await whyOf(another.clients.get("caller")!)).toMatch(/^CERTIFICATE: .* not a client of "test"/);
    expect(await refusalWith(another.members.get(2)!)).toContain('not member 2 of "test"');
    const expired = await issue(own, "test", -0.01);
    expect(await whyOf(expired.clients.get("caller")!)).toMatch(/^CERTIFICATE: .*so it has expired/);
    expect(await refusalWith(expired.members.get(2)!)).toContain("so it has expired");

    // A replica with a foreign CA starts, but the others refuse its connections.
    processes.change(2, inFile(foreign.members.get(2)!));
    await processes.startOne(2);
    await eventually("a replica that runs refuses it", () =>
      /connection refused: .*certificate/i.test(processes.outputOf(0)),
    );
    expect((await client.connection.status()).get(2)).toBeNull();

    // With a valid certificate it rejoins. A running replica loads its renewed certificate on SIGHUP.
    await processes.end(2, "SIGTERM");
    const renewed = await issueCertificates({ directory: own, cluster: "test", members: [0, 2], clients: ["caller"] });
    processes.change(2, inFile(renewed.members.get(2)!));
    await processes.startOne(2);
    const caller = renewed.clients.get("caller")!;
    const fresh = await serialOf(cluster.members[2]!.client.port, caller);
    const before = await serialOf(cluster.members[0]!.client.port, caller);
    await issueCertificates({ directory: own, cluster: "test", members: [0] });
    process.kill(processes.pidOf(0), "SIGHUP");
    await eventually("the new certificate is shown", async () => {
      const shown = await serialOf(cluster.members[0]!.client.port, caller);
      return shown !== before && shown !== fresh;
    });
    await eventually(
      "all three take part",
      async () => ![...(await client.connection.status()).values()].includes(null),
    );
    await client.put("a", "2");
    expect(await processes.end(0, "SIGTERM")).toMatchObject({ code: 0 });
  });
});
