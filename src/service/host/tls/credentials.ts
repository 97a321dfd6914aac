import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { NodeId } from "../../../model/index.ts";
import { decodeText, TextEncodingError } from "../../../model/plain/text-encoding.ts";
import { CertificateError } from "../errors.ts";
import type { Security } from "../node-host-options.ts";
import { authoritiesIn, issuerOf, trustAnchorsIn } from "./authorities.ts";
import { type CertificateName, nameIn } from "./member-name.ts";
import { renewalText } from "./renewal-text.ts";

/** Credentials for TLS. Never log them. */
export interface Credentials {
  /** Every certificate of the authority file, as a trust anchor. */
  readonly ca: Buffer;
  readonly cert: Buffer;
  readonly key: Buffer;
  /** Expiry of the first certificate to expire, in milliseconds since 1970. */
  readonly expiresAtMs: number;
}

const read = async (what: string, path: string): Promise<Buffer> => {
  try {
    return Buffer.from(decodeText(await readFile(path)));
  } catch (cause) {
    const format = cause instanceof TextEncodingError ? ", in the format PEM" : "";
    throw new CertificateError(`cannot read the ${what} ${path}: ${(cause as Error).message}${format}`, { cause });
  }
};

const parse = <T>(what: string, path: string, parser: () => T): T => {
  try {
    return parser();
  } catch (cause) {
    throw new CertificateError(`the ${what} ${path} is not a PEM certificate`, { cause });
  }
};

const parseKey = (path: string, bytes: Buffer): KeyObject => {
  try {
    return createPrivateKey(bytes);
  } catch {
    // Without `cause`, which could quote the content of the file.
    throw new CertificateError(`the key ${path} is not a PEM private key`);
  }
};

/** @throws CertificateError with an OpenSSL code in its `cause`. */
const checkValidity = (path: string, { validFrom, validTo }: X509Certificate, remedy: string): void => {
  const now = Date.now();
  const period = `${path} is valid from ${validFrom} to ${validTo}`;
  if (now < Date.parse(validFrom))
    throw new CertificateError(
      `${period}, but this machine's clock says ${new Date(now).toISOString()}: set the clock`,
      {
        cause: Object.assign(new Error("certificate is not yet valid"), { code: "CERT_NOT_YET_VALID" }),
      },
    );
  if (now > Date.parse(validTo))
    throw new CertificateError(`${period}, so it has expired: ${remedy}`, {
      cause: Object.assign(new Error("certificate has expired"), { code: "CERT_HAS_EXPIRED" }),
    });
};

type TlsFiles = Extract<Security, { readonly kind: "tls" }>;

/** Reads the files, and checks that the key belongs to the certificate. */
const readPair = async ({ authorityFile, certificateFile, keyFile }: TlsFiles) => {
  // One file at a time: on a volume that hangs, each read holds a thread that the log's writes need.
  const authorityPem = await read("CA certificate", authorityFile);
  const cert = await read("certificate", certificateFile);
  const key = await read("key", keyFile);
  const ca = parse("CA certificate", authorityFile, () => trustAnchorsIn(authorityPem));
  const authorities = authoritiesIn(ca);
  const certificate = parse("certificate", certificateFile, () => new X509Certificate(cert));
  if (!certificate.checkPrivateKey(parseKey(keyFile, key)))
    throw new CertificateError(`the key ${keyFile} does not belong to the certificate ${certificateFile}`);
  return { ca, cert, key, authorities, certificate };
};

/**
 * Reads the files and checks that they belong together, are valid now, and name the expected owner. `bearer` describes
 * that owner in errors.
 */
const readFiles = async (
  files: TlsFiles,
  isBearer: (name: CertificateName) => boolean,
  bearer: string,
): Promise<Credentials> => {
  const { authorityFile, certificateFile } = files;
  const { ca, cert, key, authorities, certificate } = await readPair(files);
  const authority = issuerOf(certificate, authorities);
  if (authority === undefined)
    throw new CertificateError(`the certificate ${certificateFile} was not issued by ${authorityFile}`);
  const name = nameIn(certificate.subjectAltName);
  checkValidity(
    authorityFile,
    authority,
    "create a new CA and new certificates with `npx quorate certs` in an empty folder",
  );
  checkValidity(certificateFile, certificate, name === null ? "renew it" : renewalText(certificateFile, name));
  if (name === null || !isBearer(name))
    throw new CertificateError(
      `the certificate ${certificateFile} names ${certificate.subjectAltName ?? "no owner"}, not ${bearer}`,
    );
  const expiresAtMs = Math.min(Date.parse(authority.validTo), Date.parse(certificate.validTo));
  return { ca, cert, key, expiresAtMs };
};

/**
 * Reads the files of a member and checks that they belong together, are valid now, and name this member.
 *
 * @throws CertificateError that names the file, without any content of the key.
 */
export const readCredentials = (
  security: Extract<Security, { readonly kind: "tls" }>,
  cluster: string,
  member: NodeId,
): Promise<Credentials> =>
  readFiles(
    security,
    (name) => name.kind === "member" && name.cluster === cluster && name.member === member,
    `member ${member} of ${JSON.stringify(cluster)}`,
  );

/**
 * Reads the files of a client and checks them as a replica would. With TLS 1.3 the client could not learn the reason
 * from the replica: it rejects a client certificate only after the client has finished its handshake, so the client
 * would only see a closed connection.
 *
 * @throws CertificateError that names the file, without any content of the key.
 */
export const readClientCredentials = (
  security: Extract<Security, { readonly kind: "tls" }>,
  cluster: string,
): Promise<Credentials> =>
  readFiles(security, (name) => name.cluster === cluster, `a client of ${JSON.stringify(cluster)}`);

/**
 * Reads the files of a server with certificates from another authority. The CA file verifies clients, so it need not have
 * issued the server's certificate.
 *
 * @throws CertificateError that names the file, without any content of the key.
 */
export const readServerCredentials = async (files: TlsFiles): Promise<Credentials> => {
  const { ca, cert, key, authorities, certificate } = await readPair(files);
  const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo);
  const newest = authorities.reduce((one, other) => (endOf(other) > endOf(one) ? other : one));
  checkValidity(files.authorityFile, newest, "replace it");
  checkValidity(files.certificateFile, certificate, "renew it");
  return { ca, cert, key, expiresAtMs: Math.min(endOf(newest), endOf(certificate)) };
};
