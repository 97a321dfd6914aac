import type { Key } from "../specifications/key-value.ts";
import { DistinctNames } from "./distinct-names.ts";

/** Canonical JSON: object keys are sorted, so equal content gives equal text. */
export const contentText = (value: unknown): string =>
  JSON.stringify(value, (_name, part: unknown) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  ) ?? "null";

/** Converts recorded keys and elements to scalars. Strings and numbers are kept; other values become canonical JSON. */
export class KeyNames {
  readonly #names = new DistinctNames();

  of(value: unknown): Key {
    if (typeof value === "number") return value;
    if (typeof value !== "string") return this.#names.of("composite", contentText(value));
    // A string is kept as it is, unless it could be mistaken for the converted form of another value, such as "true" or
    // "[1]".
    return /^[[{"]|^composite |^(?:true|false|null)$/.test(value) ? this.#names.of("text", value) : value;
  }
}
