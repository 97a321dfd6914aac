import { arrayOf, bytesOf } from "../../../../client/kv/latin1-bytes.ts";
import type { EtcdKeyValue } from "../../../../store/etcd/etcd-types.ts";
import type { Backend } from "../backend/backend.ts";
import { countOf, idOf, int64Of } from "../schema/integers.ts";
import type { Decoded } from "../schema/message-types.ts";
import type { Method, Service } from "../service.ts";
import { codes, Status } from "../statuses.ts";
import { keyValueOf } from "./kv-responses.ts";
import { LockQueue, type Place } from "./lock-queue.ts";

const noLeaderKey = new Status(codes.unknown, '"leader" field must be provided');
const notLeader = new Status(codes.unknown, "election: not leader");
const noLeader = new Status(codes.unknown, "election: no leader");

const placeOf = ({ key, rev }: Decoded<"LeaderKey">): Place => ({ key: bytesOf(key), createRevision: countOf(rev) });

/**
 * Sends each leader of an election, and each value that the leader proclaims. A leader that is elected and resigns
 * between two reads is left out.
 */
const observe =
  (backend: Backend): Method<"Observe"> =>
  async ({ name }, output, call) => {
    const queue = new LockQueue(backend, call, name);
    const send = (revision: number, entry: EtcdKeyValue): void => {
      output.send({ header: backend.replica.header(revision), kv: keyValueOf(entry) });
      queue.feed.throttle(output);
    };
    while (!call.isOver) {
      let { revision, entry: leader } = await queue.holder();
      if (leader === undefined)
        await queue.follow([queue.keys], revision, (event) => {
          revision = event.revision;
          leader = event.entry ?? undefined;
          return leader !== undefined;
        });
      if (leader === undefined) continue;
      send(revision, leader);
      await queue.follow([{ key: leader.key }], revision, (event) => {
        if (event.entry !== null) send(event.revision, event.entry);
        return event.entry === null;
      });
    }
  };

export const electionService = (backend: Backend): Service => ({
  async Campaign({ name, lease: given, value }, call) {
    const { key, createRevision, lease, revision } = await new LockQueue(backend, call, name).acquire(given, value);
    const leader = { name, key: arrayOf(key), rev: createRevision, lease: int64Of(lease) };
    return { header: backend.replica.header(revision), leader };
  },
  async Proclaim({ leader, value }, call) {
    if (leader === null) throw noLeaderKey;
    const place = placeOf(leader);
    // Refuse a create revision of 0: a key that does not exist has that revision, so the comparison would hold for it.
    if (place.createRevision <= 0) throw notLeader;
    const lease = leader.lease.isZero() ? { ignoreLease: true } : { lease: idOf(leader.lease) };
    const put = { kind: "put", key: place.key, value: bytesOf(value), ...lease } as const;
    const { revision, succeeded } = await new LockQueue(backend, call, leader.name).ifPresent(place, put);
    if (!succeeded) throw notLeader;
    return { header: backend.replica.header(revision) };
  },
  async Leader({ name }, call) {
    const { revision, entry } = await new LockQueue(backend, call, name).holder();
    if (entry === undefined) throw noLeader;
    return { header: backend.replica.header(revision), kv: keyValueOf(entry) };
  },
  Observe: observe(backend),
  async Resign({ leader }, call) {
    if (leader === null) throw noLeaderKey;
    const place = placeOf(leader);
    const queue = new LockQueue(backend, call, leader.name);
    const { revision } = await queue.ifPresent(place, { kind: "delete", key: place.key });
    return { header: backend.replica.header(revision) };
  },
});
