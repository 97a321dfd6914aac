/**
 * Converts values to strings without collisions. For example, EDN's keyword `:a` and string `"a"` would both become
 * "a". Whichever is converted first gets "a", and the other gets a modified string.
 */
export class DistinctNames {
  readonly #kinds = new Map<string, string>();

  /** The string for a value of the given kind. Equal arguments always give the same result. */
  of(kind: string, text: string): string {
    const owner = this.#kinds.get(text);
    if (owner === kind) return text;
    if (owner === undefined) {
      this.#kinds.set(text, kind);
      return text;
    }
    return this.of(kind, kind === "text" ? JSON.stringify(text) : `${kind} ${text}`);
  }
}
