const indentOf = (line: string): number => line.length - line.trimStart().length;

/**
 * The range of lines, counted from 0, of the block of code whose first line contains `anchor`. The block ends at its
 * closing bracket; if it opens no bracket, it is a single line. Undefined unless exactly one line contains the anchor.
 */
export const blockAt = (
  lines: readonly string[],
  anchor: string,
): { readonly first: number; readonly last: number } | undefined => {
  const first = lines.findIndex((line) => line.includes(anchor));
  if (first < 0 || lines.findLastIndex((line) => line.includes(anchor)) !== first) return undefined;
  const indent = indentOf(lines[first]!);
  const last = lines.findIndex((line, at) => at > first && line.trim() !== "" && indentOf(line) <= indent);
  return { first, last: /^\s*[)}\]]/.test(lines[last] ?? "") && last > first + 1 ? last : first };
};
