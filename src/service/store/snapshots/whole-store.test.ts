import { expect, it } from "vitest";
import { HostedStore } from "../test-support/hosted-store.ts";
import { addWholeStore, wholeStoreOf } from "./whole-store.ts";

const diskOf = ({ layout, volume }: HostedStore) => ({ ...layout, volume });

it.each([0, 1, 300])("a store of %i keys is decoded as it was encoded", (count) => {
  const store = new HostedStore();
  const copy = new HostedStore();
  for (let at = 0; at < 2 * count; at++) store.apply({ kind: "put", key: `${at % count}`, value: "v".repeat(at % 7) });
  addWholeStore(copy.state, diskOf(copy), wholeStoreOf(store.state, diskOf(store)));
  const all = { key: "\0", end: "\0" };
  expect(copy.query(all)).toEqual(store.query(all));
  expect(copy.query(all)).toMatchObject({ response: { count } });
});
