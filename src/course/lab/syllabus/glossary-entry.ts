/** One paragraph of docs/glossary.md. */
export interface GlossaryEntry {
  /** Its name in links, such as `split-brain`. */
  readonly id: string;
  readonly title: string;
  /** The terms that it defines. */
  readonly names: readonly string[];
  /** Plain text. */
  readonly definition: string;
  readonly section: string;
}
