import { assert } from "../../model/index.ts";
import { writeLatin1 } from "../../model/plain/latin1.ts";
import {
  createRevisionAt,
  lengthAt,
  modRevisionAt,
  type TextEntries,
  valueBytesAt,
  versionAt,
} from "../backend/leaf-values.ts";
import { treeLeaves } from "../backend/tree.ts";
import { bytesOf } from "./bytes.ts";
import { emptyStore, type KeyValueState } from "./key-value-state.ts";
import { addTextSlice } from "./store-slices.ts";

/**
 * A canonical encoding of a whole store. Equal stores have equal bytes, whatever the shapes of their trees, so replicas
 * can compare cryptographic hashes of them.
 */
export interface WholeStore {
  readonly revision: number;
  /** For each key in ascending order: the lengths of key and value, both revisions, the version, the key, the value. */
  readonly entries: Uint8Array;
}

/**
 * The size of the header before each key: the lengths of the key and the value (4 bytes each), then the creation
 * revision, the modification revision and the version (8 bytes each).
 */
const headBytes = 32;

/** Encodes a store. */
export const wholeStoreOf = ({ root, revision }: KeyValueState): WholeStore => {
  let length = 0;
  treeLeaves(root, "", ({ keys, values }) => {
    for (let at = 0; at < keys.length; at++) length += headBytes + keys[at]!.length + lengthAt(values, at);
    return true;
  });
  const entries = new Uint8Array(length);
  const view = new DataView(entries.buffer);
  let to = 0;
  treeLeaves(root, "", ({ keys, values }) => {
    for (let at = 0; at < keys.length; at++) {
      const key = keys[at]!;
      const value = valueBytesAt(values, at);
      view.setUint32(to, key.length, true);
      view.setUint32(to + 4, value.length, true);
      view.setFloat64(to + 8, createRevisionAt(values, at), true);
      view.setFloat64(to + 16, modRevisionAt(values, at), true);
      view.setFloat64(to + 24, versionAt(values, at), true);
      assert(writeLatin1(key, entries, to + headBytes), "a key is bytes");
      entries.set(value, to + headBytes + key.length);
      to += headBytes + key.length + value.length;
    }
    return true;
  });
  return { revision, entries };
};

/** Decodes a store. */
export const storeOfWhole = ({ revision, entries }: WholeStore): KeyValueState => {
  const view = new DataView(entries.buffer, entries.byteOffset, entries.length);
  const texts: TextEntries[number][] = [];
  for (let at = 0; at < entries.length; ) {
    const keyAt = at + headBytes;
    const valueAt = keyAt + view.getUint32(at, true);
    const end = valueAt + view.getUint32(at + 4, true);
    texts.push(bytesOf(entries.subarray(keyAt, valueAt)), bytesOf(entries.subarray(valueAt, end)));
    texts.push(view.getFloat64(at + 8, true), view.getFloat64(at + 16, true), view.getFloat64(at + 24, true));
    at = end;
  }
  return addTextSlice(emptyStore(), { revision, entries: texts });
};
