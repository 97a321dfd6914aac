/*
 * Only a member's own configuration has the URL at which it serves etcd's clients. The member announces that URL among
 * its features. The leader logs these announcements, so that every replica can list the URL of a member that is down.
 */
import type { NodeId } from "../../model/index.ts";

/** The feature that a replica needs to apply entries of the kind `urls`. */
export const clientUrlsFeature = "client urls";

/** The URL of each member. Null if the member has dropped its URL, or was removed. */
export type ClientUrls = ReadonlyMap<NodeId, string | null>;

const servesEtcdFeature = "serves etcd";
const urlPrefix = "etcd at ";

/**
 * The features that a replica with an etcd listener announces. `url` is undefined if the replica listens on all
 * addresses and its configuration names no URL.
 */
export const etcdFeatures = (url: string | undefined): readonly string[] =>
  url === undefined ? [servesEtcdFeature] : [servesEtcdFeature, `${urlPrefix}${url}`];

export const isEtcdFeature = (name: string): boolean => name === servesEtcdFeature || name.startsWith(urlPrefix);

export const etcdUrlAmong = (names: readonly string[]): string | undefined =>
  names.find((name) => name.startsWith(urlPrefix))?.slice(urlPrefix.length);

export const withUrls = (urls: ClientUrls | undefined, changed: ClientUrls): ClientUrls =>
  new Map([...(urls ?? []), ...changed]);
