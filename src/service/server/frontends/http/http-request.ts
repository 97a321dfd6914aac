import type { IncomingMessage } from "node:http";
import { type WriteCondition, writeConditionOf } from "./preconditions.ts";
import { malformed, type Reply, refusal } from "./reply.ts";

/** A valid request for `/kv/KEY`. */
export interface KeyRequest {
  readonly method: "GET" | "PUT" | "DELETE";
  readonly key: Buffer;
  readonly flags: ReadonlySet<string>;
  readonly limit: number;
  /** A list continues after this key. */
  readonly after: Buffer | null;
  readonly condition: WriteCondition;
}

/** Keys in one page of a list. */
const limitMax = 1_000;

const parametersOf: ReadonlyMap<string, readonly string[]> = new Map([
  ["GET", ["raw", "serializable", "prefix", "limit", "after"]],
  ["PUT", []],
  ["DELETE", []],
]);

/** Keys are bytes, and `decodeURIComponent` would refuse those that are not UTF-8. */
const percentDecoded = (text: string): Buffer =>
  Buffer.from(
    text.replace(/%([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))),
    "latin1",
  );

/** A key as a part of a URL. */
const percentEncoded = (key: Uint8Array): string =>
  Buffer.from(key)
    .toString("latin1")
    .replace(/[^\w/-]/g, (char) => `%${char.charCodeAt(0).toString(16).padStart(2, "0")}`);

/** Marks a cursor in base64url. `percentEncoded` leaves no dot, so no other cursor begins like this. */
const cursorMark = ".b64.";

/**
 * The cursor that continues a list after a key. A cursor has no percent sign, so it means the same whether or not a
 * client encodes it.
 */
export const cursorOf = (key: Uint8Array): string => {
  const encoded = percentEncoded(key);
  return encoded.includes("%") ? cursorMark + Buffer.from(key).toString("base64url") : encoded;
};

const keyOfCursor = (cursor: string): Buffer =>
  cursor.startsWith(cursorMark)
    ? Buffer.from(cursor.slice(cursorMark.length), "base64url")
    : percentDecoded(cursor.replaceAll("+", " "));

/** Rewrites a target in absolute form, whose host replaces the Host header (RFC 9112, section 3.2.2). */
export const toOriginForm = (request: IncomingMessage): void => {
  const [, host, rest] = /^https?:\/\/([^/?]*)(.*)$/i.exec(request.url ?? "") ?? [];
  if (host === undefined) return;
  request.headers.host = host;
  request.url = rest;
};

const splitAt = (text: string, separator: string): readonly [string, string] => {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at + 1)];
};

const parameterFault = (name: string, value: string, allowed: readonly string[], isList: boolean): string | null => {
  if (!allowed.includes(name))
    return `unknown parameter ${JSON.stringify(name)}: this method takes ${allowed.join(", ") || "none"}`;
  if (name === "raw" && isList) return "raw returns a single value: leave out prefix";
  if (name !== "limit" && name !== "after")
    return value === "" || value === "true" ? null : `${name} takes no value: write ?${name}, or leave it out`;
  if (!isList) return `${name} is for lists: add prefix`;
  const isValid = name === "after" || (/^[1-9]\d*$/.test(value) && Number(value) <= limitMax);
  return isValid ? null : `limit must be a whole number from 1 to ${limitMax}`;
};

/** Validates a request. The path is not normalized, since `a//b` and `..` are keys too. */
export const keyRequestOf = (request: IncomingMessage): KeyRequest | Reply => {
  const { url = "" } = request;
  const [path, search] = splitAt(url, "?");
  if (!path.startsWith("/kv/")) return refusal(404, "unknown path", "use GET, PUT or DELETE /kv/KEY");
  const method = (request.method === "HEAD" ? "GET" : request.method) as KeyRequest["method"];
  const allowed = parametersOf.get(method);
  if (allowed === undefined)
    return {
      ...refusal(405, "unknown method", "use GET, PUT or DELETE"),
      headers: { allow: "GET, HEAD, PUT, DELETE" },
    };
  if (/%(?![0-9a-f]{2})/i.test(url)) return malformed("% must be followed by two hexadecimal digits: write %25 for it");
  const parameters = new Map(search.split("&").flatMap((part) => (part === "" ? [] : [splitAt(part, "=")])));
  for (const [name, value] of parameters) {
    const fault = parameterFault(name, value, allowed, parameters.has("prefix"));
    if (fault !== null) return malformed(fault);
  }
  const condition = method === "GET" ? null : writeConditionOf(request.headers);
  if (condition === undefined)
    return malformed("send either If-Match with one ETag or *, or If-None-Match: *; keys have no dates");
  const after = parameters.get("after");
  return {
    method,
    key: percentDecoded(path.slice("/kv/".length)),
    flags: new Set(parameters.keys()),
    limit: Number(parameters.get("limit") ?? limitMax),
    after: after === undefined ? null : keyOfCursor(after),
    condition,
  };
};
