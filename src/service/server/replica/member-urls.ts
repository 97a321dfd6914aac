import type { NodeId } from "../../../model/index.ts";
import { type Address, isWildcard } from "../../host/address.ts";
import { etcdUrlAmong } from "../../replication/client-urls.ts";
import { addressOf } from "../../wire/configuration-fields.ts";
import { etcdUrlOf, urlOf } from "../config/etcd-configuration.ts";
import type { ReplicaConfiguration } from "../config/replica-configuration.ts";
import type { MemberRegistry } from "./member-registry.ts";

/** Where a member is reached by the other replicas and by etcd's clients; undefined if this replica does not know. */
export interface MemberUrls {
  readonly peer: string | undefined;
  readonly client: string | undefined;
}

/** A replica that listens for peers on all interfaces knows its host only from the URL of its etcd listener. */
const ownPeerAddress = (configuration: ReplicaConfiguration, members: MemberRegistry): Address | undefined => {
  const listened = members.peers.addresses.get(configuration.member);
  const etcdUrl = etcdUrlOf(configuration);
  if (listened === undefined || etcdUrl === undefined || !isWildcard(listened.host)) return listened;
  return addressOf(`${new URL(etcdUrl).hostname}:${listened.port}`);
};

/**
 * The URLs of a member. Until the log has its etcd URL, that URL is taken from the `features` that the member has
 * announced.
 */
export const memberUrlsOf = (
  id: NodeId,
  configuration: ReplicaConfiguration,
  members: MemberRegistry,
  features: readonly string[],
): MemberUrls => {
  const peer = id === configuration.member ? ownPeerAddress(configuration, members) : members.peers.addresses.get(id);
  const logged = members.urls.get(id);
  const client = logged === undefined ? etcdUrlAmong(features) : (logged ?? undefined);
  return {
    peer: peer && urlOf(peer, configuration.security),
    client: id === configuration.member ? etcdUrlOf(configuration) : client,
  };
};
