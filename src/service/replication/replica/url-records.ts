import type { NodeId } from "../../../model/index.ts";
import { membersOf } from "../../consensus/raft/configuration.ts";
import { type ClientUrls, etcdUrlAmong, isEtcdFeature } from "../client-urls.ts";
import type { Replica, ReplicaIO } from "./replica-options.ts";

/** The etcd URLs in which the members' announcements differ from the log. Null removes a member's URL. */
const changedUrls = ({ configuration, features, forwarding, urls }: Replica, self: NodeId): ClientUrls => {
  const members = membersOf(configuration);
  const changed = new Map<NodeId, string | null>();
  for (const [member, url] of urls ?? []) if (url !== null && !members.includes(member)) changed.set(member, null);
  for (const member of members) {
    const announced = features.get(member);
    const isConnected = member === self || forwarding.ready.includes(member);
    // The announcement of a disconnected member may be stale: the member may have restarted since, and announced
    // another URL to an earlier leader.
    if (announced === undefined || (!isConnected && urls?.has(member) === true)) continue;
    const url = etcdUrlAmong(announced) ?? null;
    if (url !== (urls?.get(member) ?? null)) changed.set(member, url);
  }
  return changed;
};

const hasEtcdListener = ({ configuration, features }: Replica): boolean =>
  membersOf(configuration).some((member) => features.get(member)?.some(isEtcdFeature));

/** On the leader, logs the URLs that have changed. At most one such entry is pending at a time. */
export const recordUrls = (s: Replica, io: ReplicaIO): void => {
  if (s.role !== "leader" || s.urlsProposal?.term === s.term) return;
  if (s.urls === undefined && !hasEtcdListener(s)) return;
  const changed = changedUrls(s, io.self);
  if (s.urls !== undefined && changed.size === 0) return;
  s.urlsProposal = { request: ++s.lastId, term: s.term };
  io.log.propose(s.urlsProposal.request, { kind: "urls", timeMs: s.timeMs, changed });
};

/** Adopts the URLs that result from a committed entry, or that a snapshot contains. */
export const adoptUrls = (s: Replica, io: ReplicaIO, urls: ClientUrls): void => {
  s.urls = urls;
  delete s.urlsProposal;
  io.up.clientUrls!(urls);
};
