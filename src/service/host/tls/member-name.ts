import type { NodeId } from "../../../model/index.ts";

/** The subject of a certificate: a member or a client of a cluster. */
export type CertificateName =
  | { readonly kind: "member"; readonly cluster: string; readonly member: NodeId }
  | { readonly kind: "client"; readonly cluster: string; readonly client: string };

/**
 * Whether a cluster name is valid as the host of the URI in a certificate. RFC 5280, 4.2.1.6, requires a host name
 * there, and programs written in Go reject anything else. Existing clusters with other names keep working.
 */
export const isClusterName = (name: string): boolean =>
  name.length <= clusterNameMax &&
  name.split(".").every((label) => /^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?$/.test(label));

/** The rule of `isClusterName`, for error messages. */
export const clusterNameRule =
  "letters, digits, dots and hyphens, at most 63 characters, with a letter or digit at both ends";

const clusterNameMax = 63;

/** The subject as a URI, for the alternative names of a certificate. */
export const uriOf = (name: CertificateName): string => {
  // Node prints a name with an apostrophe in quotes, which `nameIn` would not recognise.
  const cluster = encodeURIComponent(name.cluster).replaceAll("'", "%27");
  return name.kind === "member"
    ? `quorate://${cluster}/member/${name.member}`
    : `quorate://${cluster}/client/${encodeURIComponent(name.client)}`;
};

const parse = (uri: string): CertificateName | null => {
  const [, cluster, kind, who] = /^quorate:\/\/([^/]+)\/(member|client)\/([^/]+)$/.exec(uri) ?? [];
  if (cluster === undefined || who === undefined) return null;
  try {
    const decoded = decodeURIComponent(cluster);
    if (kind === "client") return { kind, cluster: decoded, client: decodeURIComponent(who) };
    return /^(0|[1-9]\d{0,14})$/.test(who) ? { kind: "member", cluster: decoded, member: Number(who) } : null;
  } catch {
    return null;
  }
};

/**
 * The subject in the alternative names of a certificate, as Node prints them. There must be exactly one: a certificate
 * with two would be valid for both.
 */
export const nameIn = (alternativeNames: string | undefined): CertificateName | null => {
  // Node quotes names that contain a comma or a quote. Names of this project contain neither.
  const uris = (alternativeNames ?? "").split(", ").filter((part) => part.startsWith("URI:quorate://"));
  return uris.length === 1 ? parse(uris[0]!.slice("URI:".length)) : null;
};
