/**
 * Keeps values apart that would become one text. EDN's `:a` and `"a"` differ, and so do the keys `[1 2]` and `"[1,2]"`, but
 * specifications and reports get both as text. The kind that comes first keeps the plain text; the others are marked.
 */
export class DistinctNames {
  readonly #kinds = new Map<string, string>();

  /** The text that stands for a value of some kind, the same each time. */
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
