import { renameSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { aPath, checkValue } from "../../model/arguments/check-argument.ts";
import type { NodeId } from "../../model/index.ts";
import type { Address, Security } from "../host/index.ts";
import { addressAt, isPbft, memberMax, securityAt } from "./configuration-fields.ts";
import { JsonFields } from "./json-fields.ts";
import { readJsonFile } from "./json-file.ts";

/** The addresses of one replica, for clients and operators. */
export interface ClusterMember {
  readonly id: NodeId;
  readonly client: Address;
  readonly admin?: Address;
}

/** What a client needs to know about a cluster: the content of `cluster.json`, with absolute paths. */
export interface ClusterFile {
  readonly file: string;
  readonly cluster: string;
  readonly members: readonly ClusterMember[];
  /** The client's certificate and key, and the CA of the cluster. */
  readonly security: Security;
  /** How the replicas agree; Raft if absent. */
  readonly consensus?: "pbft";
}

const memberAt = (fields: JsonFields): ClusterMember => {
  const member = {
    id: fields.number("id", 0, memberMax),
    client: addressAt(fields, "client"),
    ...(fields.has("admin") ? { admin: addressAt(fields, "admin") } : {}),
  };
  fields.noOthers();
  return member;
};

/**
 * Reads the cluster file for clients. Paths in it are relative to its folder.
 *
 * @throws ConfigurationError that names the field and the expected value.
 */
export const readClusterFile = (path: string): ClusterFile => {
  checkValue("readClusterFile", path, aPath, 'readClusterFile("cluster.json")');
  const file = resolve(path);
  const fields = JsonFields.of(file);
  fields.format();
  const cluster: ClusterFile = {
    file,
    cluster: fields.text("cluster"),
    members: fields.objects("members").map(memberAt),
    security: securityAt(fields.object("security"), dirname(file)),
    ...(isPbft(fields) ? { consensus: "pbft" } : {}),
  };
  if (cluster.members.length === 0) throw fields.wrong("members", "a list of at least one member");
  fields.noOthers();
  return cluster;
};

/**
 * Changes the address of a member in a cluster file; null removes the member. Everything else is kept.
 *
 * @throws ConfigurationError if it is not a cluster file.
 */
export const setClusterMember = (path: string, id: NodeId, client: string | null): void => {
  const { file } = readClusterFile(path);
  const content = readJsonFile(file) as { readonly members: readonly { readonly id: NodeId }[] };
  const others = content.members.filter((member) => member.id !== id);
  const members = client === null ? others : [...others, { id, client }];
  // Atomic, since a client may be reading the file.
  writeFileSync(`${file}.new`, `${JSON.stringify({ ...content, members }, null, 2)}\n`, { mode: 0o600 });
  renameSync(`${file}.new`, file);
};
