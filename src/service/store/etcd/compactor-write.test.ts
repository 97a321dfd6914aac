import { expect, it } from "vitest";
import { clientUrlsFeature } from "../../replication/client-urls.ts";
import { HostedStore } from "../test-support/hosted-store.ts";
import { isCompactorWrite } from "./compactor-write.ts";
import type { EtcdCommand } from "./etcd-types.ts";

const key = "compact_rev_key";
const put = { kind: "put", key, value: "90" } as const;
const writeAt = (version: number): EtcdCommand => ({
  dialect: "etcd",
  kind: "transaction",
  compare: [{ key, relation: "=", target: "version", value: version }],
  success: [put],
  failure: [{ kind: "range", key }],
});

it.each<[string, object, boolean]>([
  ["the transaction of kube-apiserver", {}, true],
  ["one without a failure branch", { failure: [] }, true],
  ["one of a native client", { dialect: undefined }, false],
  ["a plain put", put, false],
  ["one without a condition", { compare: [] }, false],
  ["one with a second write", { success: [put, { ...put, key: "a" }] }, false],
  ["one of another key", { success: [{ ...put, key: "a" }] }, false],
  ["one with a long value", { success: [{ ...put, value: "1".repeat(21) }] }, false],
  ["one that keeps a value of any length", { success: [{ ...put, value: "", ignoreValue: true }] }, false],
  ["one that writes if it fails", { failure: [put] }, false],
  ["a malformed one", { success: [null] }, false],
])("decides whether %s is the compactor's write", (_what, fields, expected) => {
  expect(isCompactorWrite({ ...writeAt(0), ...fields })).toBe(expected);
});

/** A store whose history has so many MiB, and whose quota was then lowered to one. */
const fullStore = (mebibytes: number, features: readonly string[]): HostedStore => {
  const roomy = new HostedStore({ retention: "off" }).adopt();
  for (let at = 0; at < mebibytes; at++) roomy.apply({ kind: "put", key: "k", value: new Uint8Array(1_048_576) });
  const store = new HostedStore({ retention: "off", storeBytesMax: 1_048_576 }, {}, roomy.volume);
  return Object.assign(store, { state: roomy.state, features });
};

it.each([
  ["passes a full quota", 2, [clientUrlsFeature], "done"],
  ["passes if locks have used up their reserve", 20, [clientUrlsFeature], "done"],
  ["is refused beyond its own reserve", 36, [clientUrlsFeature], "refused"],
  ["is refused before the log's first entry with etcd URLs", 2, [], "refused"],
])("the compactor's write %s", (_what, mebibytes, features, kind) => {
  const store = fullStore(mebibytes, features);
  expect(store.apply(writeAt(0))).toMatchObject({ kind });
  expect(store.apply(put)).toMatchObject({ why: "no space" });
});
