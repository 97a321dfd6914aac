import type { IncomingHttpHeaders } from "node:http";
import { malformed, type Reply, refusal } from "./reply.ts";

/**
 * The `modRevision` that a key must have; 0 if the key must not exist, `any` if it must exist, and null for no
 * condition.
 */
export type WriteCondition = number | "any" | null;

/** The response if a precondition is false. */
export const conditionFailed: Reply = refusal(
  412,
  "condition failed",
  "the key does not meet the condition: read it again",
);

/**
 * The condition in a write's headers. Undefined if the store can't test that condition, since ignoring it would lose
 * updates.
 */
export const writeConditionOf = (headers: IncomingHttpHeaders): WriteCondition | undefined => {
  const { "if-match": match, "if-none-match": noMatch } = headers;
  if (match === undefined && headers["if-unmodified-since"] !== undefined) return undefined;
  if (noMatch !== undefined) return noMatch === "*" && match === undefined ? 0 : undefined;
  if (match === undefined) return null;
  if (match === "*") return "any";
  const revision = Number(/^("?)([1-9]\d*)\1$/.exec(match)?.[2]);
  return Number.isSafeInteger(revision) ? revision : undefined;
};

/** An entity tag, or a revision whose quotes a shell has removed. */
const tagPattern = /(?:W\/)?"[^"]*"|\d+/g;

const isTagList = (field = ""): boolean => field === "*" || /^[\s,]*$/.test(field.replace(tagPattern, ""));

const matches = (field: string, etag: string | undefined, comparison: "strong" | "weak"): boolean =>
  field === "*" ||
  (field.match(tagPattern) ?? []).some(
    (tag) => tag === etag || `"${tag}"` === etag || (comparison === "weak" && tag === `W/${etag}`),
  );

/** The reply to a read under its preconditions. A list has no ETag. Source: RFC 9110, sections 13.1 and 13.2.1. */
export const conditionalRead = (headers: IncomingHttpHeaders, reply: Reply): Reply => {
  if (reply.status !== 200) return reply;
  const { "if-match": match, "if-none-match": noMatch } = headers;
  if (!isTagList(match) || !isTagList(noMatch))
    return malformed('If-Match and If-None-Match take * or ETags such as "7"');
  const etag = reply.headers?.["etag"];
  if (match !== undefined && !matches(match, etag, "strong")) return conditionFailed;
  return noMatch !== undefined && matches(noMatch, etag, "weak") ? { ...reply, status: 304, body: null } : reply;
};
