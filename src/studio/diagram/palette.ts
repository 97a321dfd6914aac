/** Colours of the diagram, from the custom properties of the page, so that they follow its theme. */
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

/** The colours that an element inherits. */
export const paletteOf = (element: Element): Palette => {
  const style = getComputedStyle(element);
  const read = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  return {
    background: read("surface"),
    font: style.fontFamily,
    text: read("text"),
    faint: read("faint"),
    lane: read("lane"),
    message: read("message"),
    past: read("past"),
    future: read("future"),
    violation: read("violation"),
    good: read("good"),
    shade: read("shade"),
    terms: [1, 2, 3, 4, 5, 6].map((number) => read(`term-${number}`)),
  };
};

/** The colour of a lane in a term. Term 0 is the time without a leader. */
export const colourOfTerm = ({ terms, lane }: Palette, term: number): string =>
  term === 0 ? lane : terms[(term - 1) % terms.length]!;
