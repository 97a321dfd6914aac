import type { Key } from "../specifications/key-value.ts";
import { DistinctNames } from "./distinct-names.ts";

/** A value as text, the same for equal content: the fields of maps in the order of their names. */
export const contentText = (value: unknown): string =>
  JSON.stringify(value, (_name, part: unknown) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  ) ?? "null";

/** Names what histories have as keys and elements: text and numbers as they are, anything else, as a pair, by its text. */
export class KeyNames {
  readonly #names = new DistinctNames();

  of(value: unknown): Key {
    if (typeof value === "number") return value;
    if (typeof value !== "string") return this.#names.of("composite", contentText(value));
    // Only text that looks like a composite can be taken for one.
    return /^[[{"]|^composite |^(?:true|false|null)$/.test(value) ? this.#names.of("text", value) : value;
  }
}
