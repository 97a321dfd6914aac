// Reads the keys of etcd at one revision, and its leases, as chunks of a snapshot.

import { grouped } from "../../../../../model/text/numbers.ts";
import { bytesOf, copyOf } from "../../../../../service/client/kv/latin1-bytes.ts";
import { countOf, idOf, int64Of } from "../../../../../service/server/frontends/etcd/schema/integers.ts";
import type { Decoded } from "../../../../../service/server/frontends/etcd/schema/message-types.ts";
import { etcdTtlMs } from "../../../../../service/store/etcd/dialect.ts";
import type { EtcdKeyValue, LeaseId } from "../../../../../service/store/etcd/etcd-types.ts";
import { coordinationLimits, keyValueLimits } from "../../../../../service/store/index.ts";
import { leaseNumberOf } from "../../../../../service/store/leases/lease-id.ts";
import type { ImportedChunk, ImportedLease } from "../../../../../service/store/snapshots/imported.ts";
import { usage } from "../../../../../tools/errors/cli-error.ts";
import { pagesOf } from "./etcd-pages.ts";
import type { EtcdSource } from "./etcd-source.ts";

const zero = Uint8Array.of(0);

const pendingLeasesMax = 64;

/** The state of etcd that is copied. */
export interface EtcdState {
  readonly clusterId: string;
  readonly revision: number;
  readonly keys: number;
}

export const currentState = async (source: EtcdSource): Promise<EtcdState> => {
  const { header, count } = await source.call("Range", { key: zero, range_end: zero, count_only: true });
  return { clusterId: header!.cluster_id.toString(16), revision: countOf(header!.revision), keys: countOf(count) };
};

/**
 * Stands in for a lease that has ended since the copied revision, because etcd keeps no history of leases. It expires
 * as soon as the new cluster starts, which deletes its keys.
 */
const endedLease = (lease: LeaseId): ImportedLease => ({ lease, ttlMs: etcdTtlMs.min, remainingMs: 0 });

const leaseOf = async (source: EtcdSource, lease: LeaseId): Promise<ImportedLease> => {
  const { TTL, grantedTTL } = await source.call("LeaseTimeToLive", { ID: int64Of(lease) });
  const ttlMs = countOf(grantedTTL) * 1_000;
  // etcd rounds down, and a lease must not end earlier than its holder expects.
  return ttlMs <= 0 ? endedLease(lease) : { lease, ttlMs, remainingMs: Math.min(ttlMs, (countOf(TTL) + 1) * 1_000) };
};

const checkSize = (key: string, part: "the key" | "the value of the key", bytes: number, bytesMax: number): void => {
  if (bytes > bytesMax)
    throw usage(
      `${part} that begins with ${JSON.stringify(key.slice(0, 40))} has ${grouped(bytes)} bytes, and the limit is ${grouped(bytesMax)}: delete it in etcd`,
    );
};

const entryOf = (found: Decoded<"KeyValue">): EtcdKeyValue => {
  const key = bytesOf(found.key);
  checkSize(key, "the key", key.length, keyValueLimits.keyBytesMax);
  checkSize(key, "the value of the key", found.value.length, keyValueLimits.valueBytesMax);
  return {
    key,
    value: copyOf(found.value),
    createRevision: countOf(found.create_revision),
    modRevision: countOf(found.mod_revision),
    version: countOf(found.version),
    lease: idOf(found.lease),
  };
};

/** Records a lease by its number. Returns whether it is new. */
const isNewIn = (known: Map<number, LeaseId>, lease: LeaseId): boolean => {
  const number = leaseNumberOf(lease);
  const other = known.get(number);
  if (other === lease) return false;
  if (other !== undefined || number === 0)
    throw usage(`lease ${lease} would get the same number as another one: revoke it in etcd`);
  known.set(number, lease);
  if (known.size > coordinationLimits.leasesMax)
    throw usage(`etcd has more than ${grouped(coordinationLimits.leasesMax)} leases, the limit: revoke some in etcd`);
  return true;
};

/** Yields at least one chunk. @throws CliError. */
export async function* chunksOfEtcd(source: EtcdSource, revision: number): AsyncGenerator<ImportedChunk> {
  const known = new Map<number, LeaseId>();
  const isNew = (lease: LeaseId): boolean => lease !== 0 && isNewIn(known, lease);
  const ids = (await source.call("LeaseLeases", {})).leases.map(({ ID }) => idOf(ID)).filter(isNew);
  yield { imported: { revision, leases: [], entries: [] } };
  for (let at = 0; at < ids.length; at += pendingLeasesMax) {
    const leases = await Promise.all(ids.slice(at, at + pendingLeasesMax).map((lease) => leaseOf(source, lease)));
    yield { imported: { revision, leases, entries: [] } };
  }
  for await (const page of pagesOf(source, revision)) {
    const entries = page.map(entryOf);
    // A lagging etcd member may have left a lease out of its list, so the leases that the keys refer to are looked up
    // too.
    const leases: ImportedLease[] = [];
    for (const { lease = 0 } of entries) if (isNew(lease)) leases.push(await leaseOf(source, lease));
    yield { imported: { revision, leases, entries } };
  }
}
