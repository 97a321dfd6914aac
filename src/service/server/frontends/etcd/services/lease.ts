import type Long from "long";
import { arrayOf } from "../../../../client/kv/latin1-bytes.ts";
import type { EtcdAnswer, EtcdResult } from "../../../../store/etcd/etcd-types.ts";
import type { Backend } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import { countOf, idOf, int64Of } from "../schema/integers.ts";
import type { Encodable } from "../schema/message-types.ts";
import type { Method, Service } from "../service.ts";
import { accepted, outcomeUnknown, statusOf, timedOut } from "../statuses.ts";

/** The number of renewals that one stream may have pending. Concurrent renewals share log entries. */
const renewalsMax = 256;
const firstRenewalMsMax = 1_000;

const hasEnded = (reply: EtcdAnswer | EtcdResult): boolean => reply.kind === "refused" && reply.why === "lease ended";

const secondsOf = (ms: number): number => Math.floor(ms / 1_000);

const renew = async (backend: Backend, ID: Long, call: Call): Promise<Encodable<"LeaseKeepAliveResponse">> => {
  const answer = await backend.execute({ dialect: "etcd", kind: "renew", lease: idOf(ID) }, call);
  const TTL = hasEnded(answer) ? 0 : secondsOf(accepted("lease", answer).ttlMs);
  return { header: backend.replica.header(answer.revision), ID, TTL };
};

const keepAlive =
  (backend: Backend): Method<"LeaseKeepAlive"> =>
  async (requests, output, call) => {
    let sent: Promise<void> = Promise.resolve();
    let count = 0;
    // Some clients use a stream for one renewal, and don't repeat it. So a planned stop waits for the first.
    const unused = setTimeout(() => {
      call.isOpenEnded = true;
    }, firstRenewalMsMax).unref();
    call.onEnd(() => clearTimeout(unused));
    for await (const { ID } of requests) {
      clearTimeout(unused);
      call.isOpenEnded = count > 0;
      sent = Promise.all([renew(backend, ID, call), sent]).then(
        ([response]) => {
          output.send(response);
          call.isOpenEnded = true;
        },
        // Repeating a renewal is harmless, so report an unknown outcome as a timeout, which clients retry.
        (error: unknown) => call.abort(statusOf(error) === outcomeUnknown ? timedOut : statusOf(error)),
      );
      count++;
      if (count % renewalsMax === 0) await sent.then(() => output.drained());
    }
    await sent;
  };

export const leaseService = (backend: Backend): Service => ({
  async LeaseGrant({ ID, TTL }, call) {
    const ttlMs = Math.min(Number.MAX_SAFE_INTEGER, Math.max(0, countOf(TTL)) * 1_000);
    const answer = await backend.execute({ dialect: "etcd", kind: "grant", ttlMs, lease: idOf(ID) }, call);
    const { revision, lease, ttlMs: grantedMs } = accepted("lease", answer);
    return { header: backend.replica.header(revision), ID: int64Of(lease), TTL: secondsOf(grantedMs) };
  },
  async LeaseRevoke({ ID }, call) {
    const answer = await backend.execute({ dialect: "etcd", kind: "revoke", lease: idOf(ID) }, call);
    return { header: backend.replica.header(accepted("revoked", answer).revision) };
  },
  LeaseKeepAlive: keepAlive(backend),
  async LeaseTimeToLive({ ID, keys: withKeys }, call) {
    const query = { dialect: "etcd", kind: "lease", lease: idOf(ID), withKeys } as const;
    const result = await backend.query(query, "linearizable", call);
    const header = backend.replica.header(result.revision);
    if (hasEnded(result)) return { header, ID, TTL: -1 };
    const { ttlMs, remainingMs, keys } = accepted("lease", result);
    return { header, ID, TTL: secondsOf(remainingMs), grantedTTL: secondsOf(ttlMs), keys: keys.map(arrayOf) };
  },
  async LeaseLeases(_request, call) {
    const result = await backend.query({ dialect: "etcd", kind: "leases" }, "linearizable", call);
    const { revision, leases } = accepted("leases", result);
    return { header: backend.replica.header(revision), leases: leases.map((lease) => ({ ID: int64Of(lease) })) };
  },
});
