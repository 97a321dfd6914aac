import type { Entry } from "./entries.ts";

// A byte order mark is part of the value.
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Bytes as JSON fields: text if they are UTF-8, else base64 with an `encoding` field. */
export const bytesJson = (name: string, bytes: Uint8Array): object => {
  try {
    return { [name]: decoder.decode(bytes) };
  } catch {
    return { [name]: Buffer.from(bytes).toString("base64"), [`${name}Encoding`]: "base64" };
  }
};

/** An entry as the command line and HTTP show it. */
export const entryJson = ({ key, value, createRevision, modRevision, version, lease }: Entry): object => ({
  ...bytesJson("key", key),
  ...bytesJson("value", value),
  createRevision,
  modRevision,
  version,
  lease,
});
