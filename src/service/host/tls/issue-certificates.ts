import { createPrivateKey, webcrypto, X509Certificate } from "node:crypto";
import { join } from "node:path";
import { aDirectory, aList, aText, checkFields, optional } from "../../../model/arguments/check-argument.ts";
import type { NodeId } from "../../../model/index.ts";
import { CertificateError } from "../errors.ts";
import { nodeFiles } from "../files/node-files.ts";
import { authorityNamePrefix, hostsIn, localHosts, readCertificate } from "./certificate-folder.ts";
import { type CertificateName, uriOf } from "./member-name.ts";

/** The certificates to issue. */
export interface CertificatePlan {
  readonly cluster: string;
  /**
   * The folder for the files; created if it does not exist. If it has a CA already, that one issues the certificates.
   */
  readonly directory: string;
  readonly members: readonly NodeId[];
  /** Names of the clients. */
  readonly clients?: readonly string[];
  /**
   * Host names and addresses of a member, for tools that verify the host. By default a replaced certificate keeps its
   * own, and a new one gets those of this machine.
   */
  readonly hosts?: readonly string[];
  /** Validity in days, 365 by default. The CA is valid ten times as long. */
  readonly days?: number;
}

/** Paths of the PEM files of one member or client. */
export interface CertificateFiles {
  readonly authorityFile: string;
  readonly certificateFile: string;
  readonly keyFile: string;
}

/** Paths of all issued files. */
export interface IssuedCertificates {
  readonly authorityFile: string;
  /** Anyone who can read this file can create members. Keep it away from replicas. */
  readonly authorityKeyFile: string;
  readonly members: ReadonlyMap<NodeId, CertificateFiles>;
  readonly clients: ReadonlyMap<string, CertificateFiles>;
}

type Library = typeof import("@peculiar/x509");
type Generated = import("@peculiar/x509").X509Certificate;

interface Authority {
  readonly certificate: Generated;
  readonly key: webcrypto.CryptoKey;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const dayMs = 86_400_000;
const daysByDefault = 365;
/** Tolerance for the clocks of other machines. */
const backdatedMs = 3_600_000;
/** Names that are valid file names on every system. */
const clientName = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/;

// Loaded on demand: servers that only use certificates do not need this library.
const load = async (): Promise<Library> => {
  await import("reflect-metadata");
  return import("@peculiar/x509");
};

const makeKeys = (): Promise<webcrypto.CryptoKeyPair> =>
  webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]) as Promise<webcrypto.CryptoKeyPair>;

const writeText = (path: string, text: string): Promise<void> =>
  nodeFiles.writeSmall(path, new TextEncoder().encode(text.endsWith("\n") ? text : `${text}\n`));

const writeKey = async (path: string, key: webcrypto.CryptoKey): Promise<void> => {
  const bytes = Buffer.from(await webcrypto.subtle.exportKey("pkcs8", key));
  await writeText(
    path,
    createPrivateKey({ key: bytes, format: "der", type: "pkcs8" }).export({ format: "pem", type: "pkcs8" }) as string,
  );
};

const serialNumber = (): string => {
  const bytes = webcrypto.getRandomValues(new Uint8Array(16));
  // A serial number must be positive, and without leading zeros.
  bytes[0] = (bytes[0]! & 0x3f) | 0x40;
  return Buffer.from(bytes).toString("hex");
};

const validity = (days: number): { readonly notBefore: Date; readonly notAfter: Date } => ({
  notBefore: new Date(Date.now() - backdatedMs),
  notAfter: new Date(Date.now() + days * dayMs),
});

const isAddress = (host: string): boolean => /^[\d.]+$|:/.test(host);

/** The hosts in a certificate; by default those of this machine. */
const hostsOf = async (certificateFile: string): Promise<readonly string[]> => {
  const certificate = await readCertificate(certificateFile);
  const hosts = certificate === null ? [] : hostsIn(certificate);
  return hosts.length > 0 ? hosts : localHosts;
};

const readAuthority = async (
  library: Library,
  files: { readonly certificate: string; readonly key: string },
): Promise<Authority | null> => {
  const [certificate, key] = await Promise.all([
    nodeFiles.readSmall(files.certificate),
    nodeFiles.readSmall(files.key),
  ]);
  if (certificate === null && key === null) return null;
  if (certificate === null || key === null)
    throw new CertificateError(
      `${files.certificate} and ${files.key} belong together, but one of them is missing: name the folder that has both`,
    );
  try {
    const pem = Buffer.from(certificate);
    const secret = createPrivateKey(Buffer.from(key));
    if (!new X509Certificate(pem).checkPrivateKey(secret)) throw new Error("they do not belong together");
    const der = secret.export({ format: "der", type: "pkcs8" });
    return {
      certificate: new library.X509Certificate(pem.toString("latin1")),
      key: await webcrypto.subtle.importKey("pkcs8", der, algorithm, false, ["sign"]),
    };
  } catch {
    // Without `cause`, which could quote the content of the key.
    throw new CertificateError(`${files.certificate} and ${files.key} are not a CA certificate with its key`);
  }
};

const makeAuthority = async (
  library: Library,
  cluster: string,
  days: number,
  files: { readonly certificate: string; readonly key: string },
): Promise<Authority> => {
  const keys = await makeKeys();
  const certificate = await library.X509CertificateGenerator.createSelfSigned({
    serialNumber: serialNumber(),
    name: [{ CN: [`${authorityNamePrefix}${cluster}`] }],
    ...validity(days),
    signingAlgorithm: algorithm,
    keys,
    extensions: [
      new library.BasicConstraintsExtension(true, 0, true),
      new library.KeyUsagesExtension(library.KeyUsageFlags.keyCertSign | library.KeyUsageFlags.cRLSign, true),
      await library.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  await writeKey(files.key, keys.privateKey);
  await writeText(files.certificate, certificate.toString("pem"));
  return { certificate, key: keys.privateKey };
};

const issue = async (
  library: Library,
  authority: Authority,
  name: CertificateName,
  hosts: readonly string[],
  days: number,
  files: CertificateFiles,
): Promise<void> => {
  const keys = await makeKeys();
  const isMember = name.kind === "member";
  const { serverAuth, clientAuth } = library.ExtendedKeyUsage;
  const certificate = await library.X509CertificateGenerator.create({
    serialNumber: serialNumber(),
    subject: [{ CN: [isMember ? `member ${name.member}` : name.client] }],
    issuer: authority.certificate.subjectName,
    ...validity(days),
    signingAlgorithm: algorithm,
    publicKey: keys.publicKey,
    signingKey: authority.key,
    extensions: [
      new library.BasicConstraintsExtension(false, undefined, true),
      new library.KeyUsagesExtension(library.KeyUsageFlags.digitalSignature, true),
      // A client must not be able to act as a server.
      new library.ExtendedKeyUsageExtension(isMember ? [serverAuth, clientAuth] : [clientAuth], true),
      new library.SubjectAlternativeNameExtension([
        { type: "url", value: uriOf(name) },
        ...(isMember
          ? hosts.map((value) => ({ type: isAddress(value) ? ("ip" as const) : ("dns" as const), value }))
          : []),
      ]),
      await library.AuthorityKeyIdentifierExtension.create(authority.certificate.publicKey),
    ],
  });
  await writeKey(files.keyFile, keys.privateKey);
  await writeText(files.certificateFile, certificate.toString("pem"));
};

/**
 * Creates a certificate and a key for each member and client, and first a local CA if there is none. A certificate
 * names its cluster and owner as a URI, `quorate://CLUSTER/member/ID`. Only the owner of the files can read them.
 * Existing certificates are replaced.
 *
 * @throws CertificateError if a name is not a valid file name, or the CA is damaged.
 */
export const issueCertificates = async (plan: CertificatePlan): Promise<IssuedCertificates> => {
  checkFields(
    "issueCertificates",
    plan,
    { cluster: aText, directory: aDirectory, members: aList, clients: optional(aList), hosts: optional(aList) },
    'issueCertificates({ cluster: "shop", directory: "certificates", members: [0, 1, 2] })',
  );
  const { cluster, directory, clients = [], hosts, days = daysByDefault } = plan;
  const odd = clients.find((client) => !clientName.test(client));
  if (odd !== undefined)
    throw new CertificateError(
      `${JSON.stringify(odd)} is not a valid client name: use letters, digits, dots, hyphens and underscores, at most 63`,
    );
  const library = await load();
  await nodeFiles.makeDirectory(directory);
  const authorityFiles = { certificate: join(directory, "authority.crt"), key: join(directory, "authority.key") };
  const authority =
    (await readAuthority(library, authorityFiles)) ??
    (await makeAuthority(library, cluster, 10 * days, authorityFiles));
  const filesOf = (bearer: string): CertificateFiles => ({
    authorityFile: authorityFiles.certificate,
    certificateFile: join(directory, `${bearer}.crt`),
    keyFile: join(directory, `${bearer}.key`),
  });
  const members = new Map(plan.members.map((member) => [member, filesOf(`member-${member}`)]));
  const clientFiles = new Map(clients.map((client) => [client, filesOf(`client-${client}`)]));
  for (const [member, files] of members)
    await issue(
      library,
      authority,
      { kind: "member", cluster, member },
      hosts ?? (await hostsOf(files.certificateFile)),
      days,
      files,
    );
  for (const [client, files] of clientFiles)
    await issue(library, authority, { kind: "client", cluster, client }, [], days, files);
  return {
    authorityFile: authorityFiles.certificate,
    authorityKeyFile: authorityFiles.key,
    members,
    clients: clientFiles,
  };
};
