/** The colours of the diagram, in the form that its pen takes. */
export interface Palette {
  readonly background: string;
  readonly font: string;
  readonly text: string;
  readonly faint: string;
  readonly lane: string;
  readonly message: string;
  readonly past: string;
  readonly future: string;
  readonly violation: string;
  readonly good: string;
  readonly shade: string;
  /** The colours of the terms. Consecutive colours also differ in lightness. */
  readonly terms: readonly string[];
}

/** The colour of a lane in a term. Term 0 is the time without a leader. */
export const colourOfTerm = ({ terms, lane }: Palette, term: number): string =>
  term === 0 ? lane : terms[(term - 1) % terms.length]!;
