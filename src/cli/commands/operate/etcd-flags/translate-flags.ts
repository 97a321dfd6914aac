// Makes the content of a replica's configuration file from etcd's flags. Absent flags have etcd's defaults.
import { join, resolve } from "node:path";
import { isWildcard } from "../../../../service/host/address.ts";
import type { Address } from "../../../../service/host/index.ts";
import { isLoopback } from "../../../../service/server/config/etcd-configuration.ts";
import { addressText } from "../../../../service/wire/configuration-fields.ts";
import type { EtcdUrl, FlagValues } from "./flag-values.ts";

/** The port for native clients, which etcd doesn't have. */
const clientPortFirst = 7700;

const localUrl = (port: number): EtcdUrl => ({
  text: `http://localhost:${port}`,
  isTls: false,
  address: { host: "localhost", port },
});

/**
 * The address on which etcd listens. In Go, `0.0.0.0` includes IPv6, and `localhost` is its IPv4 address, whereas Node
 * may resolve it to `::1`.
 */
const listenedAt = ({ host, port }: Address): Address => ({
  host: isWildcard(host) ? "::" : host === "localhost" ? "127.0.0.1" : host,
  port,
});

const firstOf = (flags: FlagValues, name: string, urls: readonly EtcdUrl[]): EtcdUrl | undefined => {
  const chosen = urls.find(({ address }) => !isLoopback(address.host)) ?? urls[0];
  for (const url of urls) if (url !== chosen) flags.leaveOut(name, url.text, "the setting takes one address");
  return chosen;
};

const oneUrl = (flags: FlagValues, name: string): EtcdUrl | undefined => firstOf(flags, name, flags.urls(name));

/** The peer URLs by name. They are sorted, so that each machine derives the same ids. */
const peersOf = (flags: FlagValues, name: string): readonly (readonly [name: string, url: EtcdUrl])[] => {
  const advertised = oneUrl(flags, "initial-advertise-peer-urls") ?? localUrl(2380);
  const urls = new Map<string, EtcdUrl[]>();
  for (const part of flags.text("initial-cluster")?.split(",") ?? [`${name}=${advertised.text}`]) {
    const [, member, url] = /^\s*([^=]+)=(.*)$/s.exec(part) ?? [];
    if (member === undefined) throw flags.wrong("initial-cluster", "a list of NAME=URL");
    urls.getOrInsert(member, []).push(flags.url("initial-cluster", url!));
  }
  if (!urls.has(name)) throw flags.wrong("initial-cluster", `a list that includes this member's --name, "${name}"`);
  return [...urls.keys()].sort().map((member) => [member, firstOf(flags, "initial-cluster", urls.get(member)!)!]);
};

const membersOf = (flags: FlagValues, name: string) => {
  const peers = peersOf(flags, name);
  const member = peers.findIndex(([other]) => other === name);
  const listened = oneUrl(flags, "listen-peer-urls");
  const members = peers.map(([, { address }], id) => {
    const neighbours = peers.slice(0, id).filter(([, other]) => other.address.host === address.host).length;
    const peer: Address = id === member ? listenedAt(listened?.address ?? address) : address;
    return { id, peer: addressText(peer), client: addressText({ ...peer, port: clientPortFirst + neighbours }) };
  });
  flags.notes.push(
    `The members have ids: ${peers.map(([other], id) => `${other} is ${id}`).join(", ")}. Every replica's file must list all members, so --initial-cluster must be complete.`,
    `The replica also listens on ${members[member]!.client}, for the other replicas and quorate's own clients.`,
  );
  if (flags.text("initial-cluster-state") === "existing")
    flags.notes.push("A replica can't join a cluster of etcd, so this configuration is for a new cluster.");
  const isLocal =
    isLoopback((listened ?? peers[member]![1]).address.host) && peers.every(([, url]) => isLoopback(url.address.host));
  return { member, members, isLocal, hasPeerTls: peers.some(([, url]) => url.isTls) };
};

const listenerTlsOf = (flags: FlagValues) => {
  const [certificate, key, authority] = ["cert-file", "key-file", "trusted-ca-file"].map((name) => flags.path(name));
  // etcd demands a client certificate as soon as it has an authority.
  const isRequired = flags.boolean("client-cert-auth") || authority !== undefined;
  const hasFiles = certificate !== undefined || key !== undefined;
  if (!hasFiles) flags.notes.push("Without --cert-file, the etcd listener uses the certificates of the cluster.");
  else if (authority === undefined)
    flags.notes.push("Without --trusted-ca-file, the cluster's authority verifies the certificates of clients.");
  const revocationList = flags.path("client-crl-file");
  if (revocationList !== undefined)
    flags.notes.push(
      "With a revocation list, the authority file must contain each CA that issues client certificates.",
    );
  return {
    security: hasFiles ? { kind: "tls", authority: authority ?? "authority.crt", certificate, key } : undefined,
    clientCertificates: isRequired ? "required" : "optional",
    revocationList,
  };
};

const listenerOf = (flags: FlagValues) => {
  const given = flags.urls("listen-client-urls");
  const isTls = given.some((url) => url.isTls);
  const ofOneScheme = (name: string, urls: readonly EtcdUrl[]): readonly EtcdUrl[] => {
    const why = `all addresses of the etcd listener ${isTls ? "have TLS" : "are plain text"}`;
    for (const url of urls) if (url.isTls !== isTls) flags.leaveOut(name, url.text, why);
    return urls.filter((url) => url.isTls === isTls);
  };
  const urls = given.length === 0 ? [localUrl(2379)] : ofOneScheme("listen-client-urls", given);
  const advertised = ofOneScheme("advertise-client-urls", flags.urls("advertise-client-urls"));
  const addresses = urls.map(({ address }) => addressText(listenedAt(address)));
  const isExposed = !isTls && urls.some(({ address }) => !isLoopback(address.host));
  if (!isTls)
    flags.notes.push(
      'Without TLS, JSON requests and /metrics must name the replica by an IP address, localhost or the host of "etcd.url". Add other host names, such as that of a service or of a proxy\'s upstream, to "adminNames".',
    );
  const etcd = {
    address: addresses.length === 1 ? addresses[0] : addresses,
    url: firstOf(flags, "advertise-client-urls", advertised)?.text,
    ...(isTls ? listenerTlsOf(flags) : { security: { kind: "open" }, allowRemotePlaintext: isExposed || undefined }),
    progressMs: flags.durationMs("watch-progress-notify-interval") || undefined,
  };
  return { etcd, isExposed, isTls };
};

const retentionOf = (flags: FlagValues): string => {
  const name = "auto-compaction-retention";
  const mode = flags.text("auto-compaction-mode") ?? "periodic";
  if (mode !== "periodic" && mode !== "revision") throw flags.wrong("auto-compaction-mode", "periodic or revision");
  const text = flags.text(name) ?? "0";
  if (mode === "revision") return flags.integer(name) ? `${text}revisions` : "off";
  // A number without a unit counts hours.
  const ms = /^\d+$/.test(text) ? Number(text) * 3_600_000 : flags.durationMs(name);
  if (ms === 0) return "off";
  return ms % 3_600_000 === 0 ? `${ms / 3_600_000}h` : ms % 60_000 === 0 ? `${ms / 60_000}m` : `${ms / 1_000}s`;
};

const adminOf = (flags: FlagValues): string | undefined => {
  const url = oneUrl(flags, "listen-metrics-urls");
  if (url?.isTls) flags.notes.push("The admin address has no TLS: let probes and Prometheus use http://.");
  if (url !== undefined && !isLoopback(url.address.host))
    flags.notes.push('If Prometheus scrapes the admin address by a host name, add that name to "adminNames".');
  return url && addressText(listenedAt(url.address));
};

/** It lies inside etcd's directory, because that is often the mount point of a volume. */
const directoryOf = (flags: FlagValues, name: string): string => {
  const ofEtcd = flags.path("data-dir") ?? resolve(`${name}.etcd`);
  flags.notes.push(
    `The data directory is a new folder inside etcd's, so that it is on the same volume. Copy etcd's data with \`quorate snapshot from-etcd\`. To remove etcd's files later, delete only ${join(ofEtcd, "member")}.`,
  );
  return join(ofEtcd, "quorate");
};

/** Fields whose value is undefined have their defaults. Adds to the notes of `flags`. @throws CliError. */
export const translateFlags = (flags: FlagValues): object => {
  const name = flags.text("name") ?? "default";
  const cluster = (flags.text("initial-cluster-token") ?? "etcd-cluster").replace(/[^A-Za-z0-9.-]/g, "-");
  const { member, members, isLocal, hasPeerTls } = membersOf(flags, name);
  const { etcd, isExposed, isTls } = listenerOf(flags);
  // The address for native clients serves the same keys, so it must not be more open than etcd's client URLs were.
  const isOpen = !hasPeerTls && !isTls && (isExposed || isLocal);
  if (!isOpen)
    flags.notes.push(
      `The replicas need their own certificates. Run \`quorate certs DIR --cluster ${cluster} --members ${members.map(({ id }) => id).join(",")} --clients operator\` once, and copy the three files of "security" beside the configuration file.`,
    );
  const quotaBytes = flags.integer("quota-backend-bytes") || undefined;
  return {
    format: 1,
    cluster,
    member,
    directory: directoryOf(flags, name),
    members,
    admin: adminOf(flags),
    security: isOpen
      ? { kind: "open" }
      : { kind: "tls", authority: "authority.crt", certificate: `member-${member}.crt`, key: `member-${member}.key` },
    etcd,
    retention: retentionOf(flags),
    // In etcd, a negative quota means none.
    quotaBytes: quotaBytes !== undefined && quotaBytes < 0 ? Number.MAX_SAFE_INTEGER : quotaBytes,
    electionTimeoutMs: flags.integer("election-timeout"),
    snapshotEvery: flags.integer("snapshot-count") || undefined,
  };
};
