import { isMap, isSet, isUint8Array } from "../../model/plain/realm.ts";

/** Estimated bytes of a field or an element, besides its content. */
const overhead = 8;

/**
 * Estimates the encoded size of plain data without encoding it. Raft and clients use it to bound queues and messages.
 */
export const plainBytes = (value: unknown): number => {
  if (typeof value === "string") return overhead + value.length;
  if (typeof value !== "object" || value === null) return overhead;
  // Most values are ordinary objects, and the tests for other types are slow.
  if (value.constructor === Object) return fieldBytes(value);
  if (isUint8Array(value)) return overhead + value.length;
  let bytes = overhead;
  if (Array.isArray(value)) for (const item of value) bytes += plainBytes(item);
  else if (isSet(value)) for (const item of value) bytes += plainBytes(item);
  else if (isMap(value)) for (const [key, item] of value) bytes += plainBytes(key) + plainBytes(item);
  else return fieldBytes(value);
  return bytes;
};

const fieldBytes = (value: object): number => {
  let bytes = overhead;
  for (const key in value) bytes += key.length + plainBytes((value as { readonly [key: string]: unknown })[key]);
  return bytes;
};
