import type { AnyResult } from "../etcd/dialect.ts";

/** Joins the parts of a result. Clients use it too, so this file imports nothing of the engine. */
export const joinParts = (parts: readonly AnyResult[]): AnyResult => {
  const ranges = parts.flatMap((part) => (part.kind === "done" && part.response.kind === "range" ? part.response : []));
  const [first] = parts;
  if (first?.kind === "hash") return parts.at(-1)!;
  if (first?.kind !== "done" || first.response.kind !== "range") return first!;
  const entries = ranges.flatMap((range) => range.entries);
  return { ...first, response: { kind: "range", entries, count: first.response.count, more: ranges.at(-1)!.more } };
};
