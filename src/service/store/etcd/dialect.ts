// The store's code handles native requests and their etcd variants (the *dialect*) together. These types cover both.
import type { KeyValueState } from "../kv/key-value-state.ts";
import type { StoreCommand, StoreQuery, StoreResult } from "../leases/coordination-types.ts";
import type { EtcdCommand, EtcdQuery, EtcdResult } from "./etcd-types.ts";

export type AnyCommand = StoreCommand | EtcdCommand;

export type AnyQuery = StoreQuery | EtcdQuery;

type WithoutRevision<Result> = Result extends unknown ? Omit<Result, "revision"> : never;

/** Native results on leases and on the history have no `revision`. */
export type AnyResult =
  StoreResult | EtcdResult | WithoutRevision<EtcdResult & { readonly kind: "changes" | "lease" | "leases" }>;

/** Whether a request asks for etcd's behaviour. The request has not been validated. */
export const isEtcd = (request: unknown): request is { readonly dialect: "etcd" } =>
  (request as { readonly dialect?: unknown } | null | undefined)?.dialect === "etcd";

/** Whether the log has an epoch. The first one brings a policy. */
export const hasEpoch = ({ history }: KeyValueState): boolean => history !== null && history.policy !== null;

/** etcd's bounds of a time to live. */
export const etcdTtlMs = { min: 2_000, max: 9_000_000_000_000 } as const;
