import { X509Certificate } from "node:crypto";
import { join } from "node:path";
import { nodeFiles } from "../files/node-files.ts";
import { type CertificateName, nameIn } from "./member-name.ts";

/** A certificate of a member or a client. */
export interface FoundCertificate {
  readonly file: string;
  readonly name: CertificateName;
  readonly hosts: readonly string[];
  readonly expiresAtMs: number;
}

/** What `issueCertificates` has left in a folder. */
export interface CertificateFolder {
  readonly hasAuthority: boolean;
  /** The clusters that the authority and the certificates name. One authority may serve several. */
  readonly clusters: readonly string[];
  readonly certificates: readonly FoundCertificate[];
}

/** The common name of an authority is this text and the name of its cluster. */
export const authorityNamePrefix = "quorate authority of ";

/** The hosts of a new certificate by default. */
export const localHosts: readonly string[] = ["localhost", "127.0.0.1", "::1"];

/** Null if the file is missing or damaged. */
export const readCertificate = async (file: string): Promise<X509Certificate | null> => {
  const bytes = await nodeFiles.readSmall(file);
  try {
    return bytes === null ? null : new X509Certificate(bytes);
  } catch {
    return null;
  }
};

export const hostsIn = ({ subjectAltName = "" }: X509Certificate): readonly string[] =>
  [...subjectAltName.matchAll(/(?:^|, )(?:DNS|IP Address):([^,\s"]+)/g)].map(([, host]) => host!);

/** Reads a folder, which need not exist. Damaged certificates are left out. */
export const readCertificateFolder = async (directory: string): Promise<CertificateFolder> => {
  const names = await nodeFiles.list(directory);
  const certificates: FoundCertificate[] = [];
  for (const file of names
    .filter((name) => /^(member|client)-.+\.crt$/.test(name))
    .map((one) => join(directory, one))) {
    const certificate = await readCertificate(file);
    const name = nameIn(certificate?.subjectAltName);
    if (certificate !== null && name !== null)
      certificates.push({ file, name, hosts: hostsIn(certificate), expiresAtMs: Date.parse(certificate.validTo) });
  }
  const subject = (await readCertificate(join(directory, "authority.crt")))?.subject ?? "";
  const [, ...ofAuthority] = subject.split(`CN=${authorityNamePrefix}`);
  return {
    hasAuthority: names.includes("authority.crt"),
    clusters: [...new Set([...ofAuthority, ...certificates.map(({ name }) => name.cluster)])],
    certificates,
  };
};
