import { X509Certificate } from "node:crypto";

const blocksIn = (pem: Buffer): readonly string[] =>
  pem.toString("latin1").match(/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----[^-]+-----END [A-Z0-9 ]*CERTIFICATE-----/g) ?? [
    new X509Certificate(pem).toString(),
  ];

/** All certificates in an authority file. Each is a trust anchor, whether or not it is a root. */
export const authoritiesIn = (pem: Buffer): readonly X509Certificate[] =>
  blocksIn(pem).map((block) => new X509Certificate(block));

const endOf = ({ validTo }: X509Certificate): number => Date.parse(validTo);

const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);

const isRoot = (certificate: X509Certificate): boolean => isIssuedBy(certificate, certificate);

/**
 * The authority that signed a certificate. If it was renewed with the same key, returns the version that expires last.
 */
export const issuerOf = (
  certificate: X509Certificate,
  authorities: readonly X509Certificate[],
): X509Certificate | undefined =>
  authorities
    .filter((authority) => isIssuedBy(certificate, authority) && (authority.ca || isRoot(authority)))
    .sort((a, b) => endOf(b) - endOf(a))[0];

/** The issuer of a certificate, the issuer of that, and so on, as far as they are among the authorities. */
export const issuersOf = (
  certificate: X509Certificate,
  authorities: readonly X509Certificate[],
): readonly X509Certificate[] => {
  const issuer = issuerOf(certificate, authorities);
  const others = authorities.filter((other) => other !== issuer);
  return issuer === undefined ? [] : [issuer, ...issuersOf(issuer, others)];
};

/**
 * Whether an authority is a root, or has a chain to a root in which no certificate expires before the authority does.
 */
const reachesRoot = (authority: X509Certificate, all: readonly X509Certificate[]): boolean => {
  if (isRoot(authority)) return true;
  const others = all.filter((other) => other !== authority);
  const issuer = issuerOf(authority, others);
  return issuer !== undefined && endOf(issuer) >= endOf(authority) && reachesRoot(issuer, others);
};

const isValidNow = (certificate: X509Certificate): boolean =>
  Date.parse(certificate.validFrom) <= Date.now() && Date.now() <= endOf(certificate);

/** The extended key usages of TLS servers and clients, each with its encoding in DER. */
const purposes = [
  ["1.3.6.1.5.5.7.3.1", "06082b06010505070301"],
  ["1.3.6.1.5.5.7.3.2", "06082b06010505070302"],
] as const;
const anyPurpose = "2.5.29.37.0";

/** Wraps content in a DER sequence. Works only for fewer than 128 bytes. */
const derSequence = (content: Buffer): Buffer => Buffer.concat([Buffer.of(0x30, content.length), content]);

/**
 * A certificate with OpenSSL's trust settings, as `openssl x509 -addtrust` writes it. The settings override the
 * certificate's extended key usage, so they must not allow more than that usage does.
 */
const asTrusted = (authority: X509Certificate): string => {
  const usages: readonly string[] = authority.keyUsage ?? [anyPurpose];
  const allowed = purposes.filter(([id]) => usages.includes(id) || usages.includes(anyPurpose));
  if (allowed.length === 0) return authority.toString();
  const settings = derSequence(derSequence(Buffer.from(allowed.map(([, der]) => der).join(""), "hex")));
  const lines = Buffer.concat([authority.raw, settings])
    .toString("base64")
    .replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----`;
};

/**
 * Converts an authority file to the TLS option `ca`. OpenSSL ends a chain only at a root or at a certificate with trust
 * settings, and Node's servers ignore `allowPartialTrustChain`. So intermediate authorities get trust settings, with
 * two exceptions:
 * - An authority whose root is in the file. OpenSSL also completes this node's own chain from `ca`, and a peer may know
 *   only that root.
 * - An authority that is not valid now. OpenSSL checks the dates of a trust anchor only if it is a root.
 *
 * @throws if the file has no certificate, or a damaged one.
 */
export const trustAnchorsIn = (pem: Buffer): Buffer => {
  const authorities = authoritiesIn(pem);
  const anchors = blocksIn(pem).map((block, at) => {
    const authority = authorities[at]!;
    const needsSettings =
      authority.ca && isValidNow(authority) && !block.includes("BEGIN TRUSTED") && !reachesRoot(authority, authorities);
    return `${(needsSettings ? asTrusted(authority) : block).trimEnd()}\n`;
  });
  return Buffer.from(anchors.join(""), "latin1");
};
