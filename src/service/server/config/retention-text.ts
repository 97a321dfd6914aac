import type { Retention } from "../../store/index.ts";

type Bounds = Exclude<Retention, "off">;

const units: ReadonlyMap<string, readonly [bound: keyof Bounds, factor: number]> = new Map([
  ["s", ["ms", 1_000]],
  ["m", ["ms", 60_000]],
  ["h", ["ms", 3_600_000]],
  ["d", ["ms", 86_400_000]],
  ["KiB", ["bytes", 2 ** 10]],
  ["MiB", ["bytes", 2 ** 20]],
  ["GiB", ["bytes", 2 ** 30]],
  ["TiB", ["bytes", 2 ** 40]],
  ["revisions", ["revisions", 1]],
]);

/** What `parseRetention` accepts, for errors. */
export const retentionSyntax =
  "off, or up to three bounds above 0, such as 1h,500MiB,100000revisions: a time (s, m, h, d), a size (KiB, MiB, GiB, TiB) and a number of revisions";

/** Parses `off` or `1h,500MiB`. Returns null if the text is not valid. */
export const parseRetention = (text: string): Retention | null => {
  if (text === "off") return text;
  const bounds: { -readonly [Bound in keyof Bounds]: number } = {};
  for (const part of text.split(",")) {
    const [, number, unit = ""] = /^(\d+(?:\.\d+)?) ?([A-Za-z]+)$/.exec(part.trim()) ?? [];
    const [bound, factor = 0] = units.get(unit) ?? [];
    const value = bound === "revisions" ? Number(number) : Math.round(Number(number) * factor);
    if (bound === undefined || bound in bounds || !Number.isSafeInteger(value) || value < 1) return null;
    bounds[bound] = value;
  }
  return bounds;
};
