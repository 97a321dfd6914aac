const numbersOf = (lines: readonly string[], wanted: string | undefined): readonly number[] =>
  lines.flatMap((line, at) => (line === wanted ? at + 1 : []));

/** The number that a line has after a text was edited. Undefined if the line, or one that equals it, has changed. */
export const movedLine = (line: number, before: string, after: string): number | undefined => {
  const lines = before.split("\n");
  const were = numbersOf(lines, lines[line - 1]);
  const are = numbersOf(after.split("\n"), lines[line - 1]);
  return were.length === are.length ? are[were.indexOf(line)] : undefined;
};
