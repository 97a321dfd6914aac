import { X509Certificate } from "node:crypto";

/** All certificates in a PEM file: TLS trusts each of them. */
export const authoritiesIn = (pem: Buffer): readonly X509Certificate[] =>
  (
    pem.toString("latin1").match(/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----[^-]+-----END [A-Z0-9 ]*CERTIFICATE-----/g) ?? [
      pem,
    ]
  ).map((one) => new X509Certificate(one));

const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);

/** The authority that signed a certificate. Of an authority that was renewed with its key, the one that lasts longest. */
export const issuerOf = (
  certificate: X509Certificate,
  authorities: readonly X509Certificate[],
): X509Certificate | undefined =>
  authorities
    .filter((authority) => isIssuedBy(certificate, authority))
    .sort((a, b) => Date.parse(b.validTo) - Date.parse(a.validTo))[0];

/** A certificate and its issuers up to a root among the authorities; null if there is no such chain. */
export const chainOf = (
  certificate: X509Certificate,
  authorities: readonly X509Certificate[],
): readonly X509Certificate[] | null => {
  const issuer = issuerOf(certificate, authorities);
  if (issuer === undefined) return null;
  const rest = isIssuedBy(issuer, issuer)
    ? [issuer]
    : chainOf(
        issuer,
        authorities.filter((other) => other !== issuer),
      );
  return rest === null ? null : [certificate, ...rest];
};
