import { createPublicKey, type KeyObject } from "node:crypto";
import { isIPv4 } from "node:net";
import { dirname, resolve } from "node:path";
import { aPath, checkValue } from "../../../model/arguments/check-argument.ts";
import type { NodeId } from "../../../model/index.ts";
import type { Address, Security } from "../../host/index.ts";
import type { Retention } from "../../store/index.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { addressAt, addressText, isPbft, memberMax, securityAt } from "../../wire/configuration-fields.ts";
import { JsonFields } from "../../wire/json-fields.ts";
import { pbftReplicasMin, pbftStoreBytesMax, tooFewForPbft } from "../../wire/pbft/limits.ts";
import { type EtcdConfiguration, etcdAddressesOf, etcdAt, etcdFault } from "./etcd-configuration.ts";
import { parseRetention, retentionSyntax } from "./retention-text.ts";

/** The addresses of a member, for other members and for clients. */
export interface MemberAddresses {
  readonly id: NodeId;
  readonly peer: Address;
  readonly client: Address;
}

/** The signing keys of a cluster on PBFT. */
export interface PbftKeys {
  /** The replica's own Ed25519 key, in PEM. */
  readonly signingKeyFile: string;
  readonly publicKeys: ReadonlyMap<NodeId, KeyObject>;
}

/** The configuration of a replica: the content of its file, with absolute paths. */
export interface ReplicaConfiguration {
  /** Path of the file, for messages. */
  readonly file: string;
  readonly cluster: string;
  readonly member: NodeId;
  /** Its data directory. */
  readonly directory: string;
  /** All members at the time of this replica's start, including this replica. Later changes come from the log. */
  readonly members: readonly MemberAddresses[];
  /** The initial voters of the cluster. A member that is added later is not among them. */
  readonly voters: readonly NodeId[];
  /** The address for metrics, health and trace; disabled if absent. */
  readonly admin?: Address;
  /** Host names that operators and their tools may use for `admin`, besides `localhost` and IP addresses. */
  readonly adminNames?: readonly string[];
  /** The listener for etcd's v3 API; disabled if absent. */
  readonly etcd?: EtcdConfiguration;
  /**
   * The minimum election timeout; the maximum is twice that. Increase it for slow disks and networks. Replicas with
   * different values are safe together. 1,000 by default.
   */
  readonly electionTimeoutMs?: number;
  readonly security: Security;
  /** Present if the replicas agree by PBFT, which tolerates some that lie. Without it they use Raft. */
  readonly pbft?: PbftKeys;
  /** The file of a custom state machine; the key-value store if absent. */
  readonly machine?: string;
  /**
   * Size limit of the key-value store in bytes. Beyond it, writes that add data are rejected. The leader's value
   * applies.
   */
  readonly quotaBytes: number;
  /** How much history the key-value store keeps: by default ten minutes, and at most 1 GiB. The leader's value applies. */
  readonly retention?: Retention;
  /**
   * Number of commands between two snapshots. Up to half as many log entries are kept after a snapshot, for replicas
   * that were disconnected for a short time. By default 40,000 commands and 5,000 entries.
   */
  readonly snapshotEvery?: number;
}

const quotaBytesDefault = 2 * 1024 ** 3;
const snapshotEveryMax = 1_000_000_000;

/**
 * The range of the election timeout. The minimum must span several heartbeats. Above the maximum, a cluster without a
 * leader would seem dead.
 */
const electionTimeoutMsMin = 300;
const electionTimeoutMsMax = 60_000;

const isHostName = (text: string): boolean => /^[\w-]+(\.[\w-]+)*$/.test(text);

const publicKeyAt = (fields: JsonFields): KeyObject => {
  try {
    const key = createPublicKey({ key: Buffer.from(fields.text("publicKey"), "base64"), type: "spki", format: "der" });
    if (key.asymmetricKeyType === "ed25519") return key;
  } catch {
    // The error below says what is expected.
  }
  throw fields.wrong("publicKey", "an Ed25519 public key, SPKI in base64");
};

/** The fields that only a replica on Raft may have. */
const onlyRaft = ["joins", "electionTimeoutMs", "machine", "quotaBytes", "retention", "snapshotEvery"] as const;

/** Reads the keys of a replica on PBFT. */
const pbftAt = (fields: JsonFields, folder: string): PbftKeys => {
  const members = fields.objects("members");
  const other = onlyRaft.find((name) => fields.has(name));
  if (other !== undefined) throw fields.wrong(other, 'absent with "consensus": "pbft", which does not offer it');
  if (members.length < pbftReplicasMin)
    throw fields.wrong("members", `a longer list: ${tooFewForPbft(members.length)}`);
  return {
    signingKeyFile: resolve(folder, fields.text("signingKey")),
    publicKeys: new Map(members.map((member) => [member.number("id", 0, memberMax), publicKeyAt(member)])),
  };
};

const retentionAt = (fields: JsonFields): Retention => {
  if (fields.has("machine")) throw fields.wrong("retention", 'absent with "machine": only the store has a history');
  const retention = parseRetention(fields.textOrEmpty("retention"));
  if (retention === null) throw fields.wrong("retention", retentionSyntax);
  return retention;
};

const memberAt = (fields: JsonFields): MemberAddresses => {
  const member = {
    id: fields.number("id", 0, memberMax),
    peer: addressAt(fields, "peer"),
    client: addressAt(fields, "client"),
  };
  // Mark the field as known. `pbftAt` reads it.
  fields.has("publicKey");
  fields.noOthers();
  return member;
};

/** Whether a listener on the first address would also take the connections to the second. */
const covers = ({ host, port }: Address, other: Address): boolean => {
  const isSameHost = host === other.host || (host === "localhost" && other.host === "127.0.0.1");
  return port === other.port && (isSameHost || host === "::" || (host === "0.0.0.0" && isIPv4(other.host)));
};

/**
 * Refuses a replica that uses one address twice. Otherwise it would report that another process uses its port, and a
 * supervisor would restart it forever.
 */
const checkOwnAddresses = ({ file, member, members, admin, etcd }: ReplicaConfiguration): void => {
  const { peer, client } = members.find(({ id }) => id === member)!;
  const own = [peer, client, admin, ...(etcd ? etcdAddressesOf(etcd) : [])].flatMap((address) =>
    address?.port ? [address] : [],
  );
  const covered = own.find((one) => own.some((other) => other !== one && covers(other, one)));
  const twice = covered && addressText(covered);
  if (twice !== undefined)
    throw new ConfigurationError(
      `${file}: member ${member} uses the address ${twice} twice. Give ${etcd === undefined ? "peer, client and admin" : "peer, client, admin and etcd"} different ports.`,
    );
};

/**
 * Refuses two members with the same address. Otherwise one would be mistaken for the other, and refused on every
 * connection.
 */
const checkAddressesOfMembers = ({ file, members }: ReplicaConfiguration): void => {
  const owners = new Map<string, NodeId>();
  for (const { id, peer, client } of members)
    for (const address of [peer, client]) {
      const text = addressText(address);
      const owner = owners.get(text) ?? id;
      if (owner !== id && address.port !== 0)
        throw new ConfigurationError(
          `${file}: members ${owner} and ${id} have the same address, ${text}. Remove the one that was replaced, or correct its address.`,
        );
      owners.set(text, owner);
    }
};

/** @throws ConfigurationError if the replica cannot serve etcd's API as configured. */
export const checkEtcd = (configuration: ReplicaConfiguration, isStore: boolean): void => {
  const fault = etcdFault(configuration, isStore);
  if (fault !== null) throw new ConfigurationError(`${configuration.file}: ${fault}.`);
};

/** Reads the content of a configuration file. @throws ConfigurationError. */
export const replicaConfigurationIn = (fields: JsonFields, file: string): ReplicaConfiguration => {
  const folder = dirname(file);
  fields.format();
  const members = fields.objects("members").map(memberAt);
  const member = fields.number("member", 0, memberMax);
  if (!members.some(({ id }) => id === member)) throw fields.wrong("member", "the id of one of the members");
  if (new Set(members.map(({ id }) => id)).size !== members.length)
    throw fields.wrong("members", "a list of different ids");
  const pbft = isPbft(fields) ? pbftAt(fields, folder) : undefined;
  const configuration: ReplicaConfiguration = {
    file,
    cluster: fields.text("cluster"),
    member,
    directory: resolve(folder, fields.text("directory")),
    members,
    voters: fields.has("joins") && fields.boolean("joins") ? [] : members.map(({ id }) => id),
    ...(fields.has("admin") ? { admin: addressAt(fields, "admin") } : {}),
    ...(fields.has("adminNames")
      ? { adminNames: fields.texts("adminNames", isHostName, "a list of host names without ports") }
      : {}),
    ...(fields.has("etcd") ? { etcd: etcdAt(fields.object("etcd"), folder) } : {}),
    ...(fields.has("electionTimeoutMs")
      ? { electionTimeoutMs: fields.number("electionTimeoutMs", electionTimeoutMsMin, electionTimeoutMsMax) }
      : {}),
    security: securityAt(fields.object("security"), folder),
    ...(pbft === undefined ? {} : { pbft }),
    ...(fields.has("machine") ? { machine: resolve(folder, fields.text("machine")) } : {}),
    quotaBytes: fields.has("quotaBytes")
      ? fields.number("quotaBytes", 1, Number.MAX_SAFE_INTEGER)
      : pbft === undefined
        ? quotaBytesDefault
        : pbftStoreBytesMax,
    ...(fields.has("retention") ? { retention: retentionAt(fields) } : {}),
    ...(fields.has("snapshotEvery") ? { snapshotEvery: fields.number("snapshotEvery", 10, snapshotEveryMax) } : {}),
  };
  fields.noOthers();
  checkOwnAddresses(configuration);
  checkEtcd(configuration, configuration.machine === undefined);
  checkAddressesOfMembers(configuration);
  return configuration;
};

/**
 * Reads the configuration file of a replica. Paths in it are relative to its folder.
 *
 * @throws ConfigurationError that names the field and the expected value.
 */
export const readReplicaConfiguration = (path: string): ReplicaConfiguration => {
  checkValue("readReplicaConfiguration", path, aPath, 'readReplicaConfiguration("replica-0.json")');
  const file = resolve(path);
  return replicaConfigurationIn(JsonFields.of(file), file);
};
