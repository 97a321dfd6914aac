import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { issueCertificates, readCredentials } from "../../../src/service/host/index.ts";
import { type LocalCluster, makeLocalCluster, renewLocalCertificates } from "../../../src/service/server/index.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-renewal-"));
afterAll(() => rmSync(folder, { recursive: true }));

const clusterIn = (name: string): Promise<LocalCluster> =>
  makeLocalCluster({ directory: join(folder, name), cluster: "orders", replicas: 1 });

/** Replaces a cluster's certificates with ones that are valid for `days`. */
const issueFor = (cluster: LocalCluster, days: number) =>
  issueCertificates({
    directory: join(cluster.directory, "certificates"),
    cluster: "orders",
    members: [0],
    clients: ["client"],
    hosts: ["db-0.example", "10.0.0.1"],
    days,
  });

describe("the certificates of a cluster on this machine", () => {
  it("expired certificates are renewed with the same hosts", async () => {
    const cluster = await clusterIn("expired");
    const files = (await issueFor(cluster, -1)).members.get(0)!;
    const command = `npx quorate certs ${join(cluster.directory, "certificates")} --cluster orders --members 0`;
    await expect(readCredentials({ kind: "tls", ...files }, "orders", 0)).rejects.toThrow(
      `renew it with \`${command}\``,
    );
    expect(await renewLocalCertificates(cluster)).toBe(true);
    await readCredentials({ kind: "tls", ...files }, "orders", 0);
    const { subjectAltName } = new X509Certificate(readFileSync(files.certificateFile));
    expect(subjectAltName).toBe("URI:quorate://orders/member/0, DNS:db-0.example, IP Address:10.0.0.1");
  });

  it("certificates are not renewed if they are valid for more than 30 days or the CA's key is missing", async () => {
    const cluster = await clusterIn("valid");
    await issueFor(cluster, 31);
    expect(await renewLocalCertificates(cluster)).toBe(false);
    await issueFor(cluster, 29);
    expect(await renewLocalCertificates(cluster)).toBe(true);
    const { authorityKeyFile } = await issueFor(cluster, 29);
    rmSync(authorityKeyFile);
    expect(await renewLocalCertificates(cluster)).toBe(false);
  });
});
