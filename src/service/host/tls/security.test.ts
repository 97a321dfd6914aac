import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CertificateError } from "../errors.ts";
import { readCredentials } from "./credentials.ts";
import { type IssuedCertificates, issueCertificates } from "./issue-certificates.ts";
import { isClusterName, nameIn, uriOf } from "./member-name.ts";

let directory = "";
let issued: IssuedCertificates;
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorate-certificates-"));
  issued = await issueCertificates({ cluster: "a/b, c", directory, members: [0, 1], clients: ["tool"] });
});
afterAll(() => rmSync(directory, { recursive: true }));

const securityOf = (member: number, over: object = {}) => ({
  kind: "tls" as const,
  ...issued.members.get(member)!,
  ...over,
});

describe("certificates", () => {
  it("certificates name their cluster and holder, and are signed by the CA", () => {
    const authority = new X509Certificate(readFileSync(issued.authorityFile));
    for (const [member, { certificateFile }] of issued.members) {
      const certificate = new X509Certificate(readFileSync(certificateFile));
      expect(nameIn(certificate.subjectAltName)).toEqual({ kind: "member", cluster: "a/b, c", member });
      expect(certificate.verify(authority.publicKey)).toBe(true);
      expect(certificate.checkHost("localhost")).toBe("localhost");
      expect(certificate.ca).toBe(false);
    }
    const client = new X509Certificate(readFileSync(issued.clients.get("tool")!.certificateFile));
    expect(nameIn(client.subjectAltName)).toEqual({ kind: "client", cluster: "a/b, c", client: "tool" });
    expect(client.keyUsage).toEqual(["1.3.6.1.5.5.7.3.2"]);
  });

  it("private keys are readable only by their owner", () => {
    const keys = [issued.authorityKeyFile, ...[...issued.members.values()].map(({ keyFile }) => keyFile)];
    for (const key of keys) expect(statSync(key).mode & 0o777).toBe(0o600);
  });

  it("a certificate issued later reuses the existing CA", async () => {
    const before = readFileSync(issued.authorityFile);
    const more = await issueCertificates({ cluster: "a/b, c", directory, members: [2] });
    expect(readFileSync(issued.authorityFile)).toEqual(before);
    await readCredentials({ kind: "tls", ...more.members.get(2)! }, "a/b, c", 2);
  });

  it.each([
    ["another member", () => readCredentials(securityOf(0), "a/b, c", 1), "names URI:quorate://a%2Fb%2C%20c/member/0"],
    ["another cluster", () => readCredentials(securityOf(0), "other", 0), 'not member 0 of "other"'],
    [
      "another's key",
      () => readCredentials(securityOf(0, { keyFile: securityOf(1).keyFile }), "a/b, c", 0),
      "does not belong to",
    ],
    [
      "a file that is not there",
      () => readCredentials(securityOf(0, { keyFile: "/nowhere" }), "a/b, c", 0),
      "cannot read the key",
    ],
    [
      "another authority",
      () => readCredentials(securityOf(0, { authorityFile: securityOf(1).certificateFile }), "a/b, c", 0),
      "was not issued by",
    ],
    [
      "an invalid key",
      () => readCredentials(securityOf(0, { keyFile: securityOf(0).certificateFile }), "a/b, c", 0),
      "is not a PEM private key",
    ],
  ])("certificates are refused for %s, with a reason and without leaking the key", async (_, attempt, sentence) => {
    const error: unknown = await attempt().catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(CertificateError);
    expect((error as Error).message).toContain(sentence);
    expect(JSON.stringify([(error as Error).message, (error as Error).stack])).not.toContain("PRIVATE");
  });

  it("certificate files in UTF-16, as PowerShell writes them, are accepted", async () => {
    const files = securityOf(1);
    const certificateFile = join(directory, "utf16.crt");
    writeFileSync(
      certificateFile,
      `\ufeff${readFileSync(files.certificateFile, "utf8").replaceAll("\n", "\r\n")}`,
      "utf16le",
    );
    const { cert } = await readCredentials({ ...files, certificateFile }, "a/b, c", 1);
    expect(new X509Certificate(cert).subject).toBe("CN=member 1");
  });

  it("expired certificates are refused", async () => {
    const old = join(directory, "old");
    const { members } = await issueCertificates({ cluster: "old", directory: old, members: [0], days: -1 });
    await expect(readCredentials({ kind: "tls", ...members.get(0)! }, "old", 0)).rejects.toThrow("so it has expired");
  });

  it("certificates are not issued by a damaged CA, or for a name that is not a valid file name", async () => {
    await expect(issueCertificates({ cluster: "x", directory, members: [], clients: ["../up"] })).rejects.toThrow(
      "is not a valid client name",
    );
    const damaged = join(directory, "damaged");
    const { authorityKeyFile } = await issueCertificates({ cluster: "x", directory: damaged, members: [] });
    writeFileSync(authorityKeyFile, "nothing");
    await expect(issueCertificates({ cluster: "x", directory: damaged, members: [0] })).rejects.toThrow(
      "are not a CA certificate",
    );
    rmSync(authorityKeyFile);
    await expect(issueCertificates({ cluster: "x", directory: damaged, members: [0] })).rejects.toThrow(
      "one of them is missing",
    );
  });

  it("a new cluster's name must be a host name, but certificates also work for other cluster names", async () => {
    for (const name of ["orders", "orders-2", "a.b", "Shop", "7", "a--b", "x".repeat(63)])
      expect([name, isClusterName(name)]).toEqual([name, true]);
    for (const name of [
      "",
      "order service",
      "b\u00fccher",
      "a..b",
      ".a",
      "a.",
      "-a",
      "a-",
      "a_b",
      "a/b",
      "bob's",
      "x".repeat(64),
    ])
      expect([name, isClusterName(name)]).toEqual([name, false]);
    for (const cluster of ["bob's", "b\u00fccher", "a..b"]) {
      const { members } = await issueCertificates({ cluster, directory: join(directory, "odd"), members: [0] });
      await readCredentials({ kind: "tls", ...members.get(0)! }, cluster, 0);
    }
  });

  it("a certificate with two quorate URIs or a malformed one has no identity", () => {
    const uri = uriOf({ kind: "member", cluster: "c", member: 1 });
    expect(nameIn(`DNS:localhost, URI:${uri}`)).toEqual({ kind: "member", cluster: "c", member: 1 });
    for (const bad of [
      `URI:${uri}, URI:${uri}`,
      "URI:quorate://c/member/01",
      "URI:quorate://c/member/x",
      "URI:quorate://%/member/1",
      "",
      undefined,
    ])
      expect(nameIn(bad)).toBeNull();
  });
});
