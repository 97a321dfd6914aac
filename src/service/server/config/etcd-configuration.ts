import { isIPv4 } from "node:net";
import { resolve } from "node:path";
import { isWildcard } from "../../host/address.ts";
import type { Address, Security } from "../../host/index.ts";
import { addressAt, addressOf, addressText, securityAt } from "../../wire/configuration-fields.ts";
import type { JsonFields } from "../../wire/json-fields.ts";

/** The listener for etcd's v3 API. */
export interface EtcdConfiguration {
  readonly address: Address;
  /** Further addresses to listen on, with the same security. In the file, `address` is then a list. */
  readonly moreAddresses?: readonly Address[];
  /** The URL that `MemberList` reports for this replica. By default it is made from `address`. */
  readonly url?: string;
  /** Interval of the progress notifications of watches; 5,000 by default. */
  readonly progressMs?: number;
  /** Certificates of an existing authority, or `open` for plain text. By default, the `security` of the replica. */
  readonly security?: Security;
  /** Whether a client needs a certificate; `required` by default. A certificate that a client presents is verified. */
  readonly clientCertificates?: "required" | "optional";
  /** A certificate revocation list. Clients that present one of its serial numbers are refused. */
  readonly revocationListFile?: string;
  /** Permits plain text on an address other than loopback. */
  readonly allowRemotePlaintext?: boolean;
}

/** The parts of a replica's configuration that decide how it serves etcd's API. */
interface Served {
  readonly security: Security;
  readonly etcd?: EtcdConfiguration;
}

const progressMsMin = 100;
const progressMsMax = 3_600_000;
/** The URL is limited, because it is part of each greeting between replicas. */
const urlLengthMax = 300;

export const isLoopback = (host: string): boolean =>
  host === "localhost" || host === "::1" || (isIPv4(host) && host.startsWith("127."));

export const etcdAddressesOf = ({ address, moreAddresses = [] }: EtcdConfiguration): readonly Address[] => [
  address,
  ...moreAddresses,
];

/** The first address of the listener that is not loopback. */
export const remoteAddressOf = (etcd: EtcdConfiguration): Address | undefined =>
  etcdAddressesOf(etcd).find(({ host }) => !isLoopback(host));

/** The security of the etcd listener. */
export const etcdSecurityOf = ({ security, etcd }: Served): Security => etcd?.security ?? security;

/** The URL of a listener; undefined if its address does not say where it is reached. */
export const urlOf = (address: Address, { kind }: Security): string | undefined =>
  isWildcard(address.host) || address.port === 0
    ? undefined
    : `${kind === "tls" ? "https" : "http"}://${addressText(address)}`;

/** The URL at which clients reach the etcd listener; undefined if there is none, or the configuration does not tell. */
export const etcdUrlOf = (configuration: Served): string | undefined => {
  const { etcd } = configuration;
  if (etcd === undefined) return undefined;
  // Lists often begin with loopback, which other machines cannot reach.
  const address = remoteAddressOf(etcd) ?? etcd.address;
  return etcd.url ?? urlOf(address, etcdSecurityOf(configuration));
};

const urlAt = (fields: JsonFields): string => {
  const url = fields.text("url");
  const isValid = /^https?:\/\/[^\s/?#@]+:[1-9]\d*$/.test(url) && url.length <= urlLengthMax && URL.canParse(url);
  if (!isValid) throw fields.wrong("url", "a URL with a port and without a path, such as https://10.0.0.1:2379");
  return url;
};

const addressesAt = (fields: JsonFields): Pick<EtcdConfiguration, "address" | "moreAddresses"> => {
  if (!fields.isList("address")) return { address: addressAt(fields, "address") };
  const expected = "an address, host:port, or a list of at least one";
  const texts = fields.texts("address", (text) => addressOf(text) !== undefined, expected);
  const [address, ...moreAddresses] = texts.map((text) => addressOf(text)!);
  if (address === undefined) throw fields.wrong("address", expected);
  return { address, moreAddresses };
};

/** Reads the `etcd` section. Paths are relative to `folder`. */
export const etcdAt = (fields: JsonFields, folder: string): EtcdConfiguration => {
  const etcd: EtcdConfiguration = {
    ...addressesAt(fields),
    ...(fields.has("url") && { url: urlAt(fields) }),
    ...(fields.has("progressMs") && { progressMs: fields.number("progressMs", progressMsMin, progressMsMax) }),
    ...(fields.has("security") && { security: securityAt(fields.object("security"), folder) }),
    ...(fields.has("clientCertificates") && {
      clientCertificates: fields.choice("clientCertificates", ["required", "optional"]),
    }),
    ...(fields.has("revocationList") && { revocationListFile: resolve(folder, fields.text("revocationList")) }),
    ...(fields.has("allowRemotePlaintext") && { allowRemotePlaintext: fields.boolean("allowRemotePlaintext") }),
  };
  fields.noOthers();
  return etcd;
};

/** Why a replica cannot have this `etcd` section, with the remedy; null if it can. */
export const etcdFault = (configuration: Served & { readonly pbft?: unknown }, isStore: boolean): string | null => {
  const { etcd, pbft } = configuration;
  if (etcd === undefined) return null;
  if (pbft !== undefined)
    return 'with PBFT a single replica may lie, and etcd\'s clients would believe it: remove "etcd", or use Raft';
  if (!isStore) return 'a custom state machine cannot serve etcd\'s API: remove "etcd"';
  if (etcdSecurityOf(configuration).kind === "tls") return null;
  const needsTls = 'needs TLS: give "etcd" a "security" with certificates, or remove the field';
  if (etcd.clientCertificates !== undefined) return `etcd.clientCertificates ${needsTls}`;
  if (etcd.revocationListFile !== undefined) return `etcd.revocationList ${needsTls}`;
  const remote = remoteAddressOf(etcd);
  if (remote === undefined || etcd.allowRemotePlaintext === true) return null;
  return `etcd.address is ${addressText(remote)}, but the listener has no TLS, so the network could read and change every key. Use certificates or a loopback address, or set etcd.allowRemotePlaintext to true`;
};
