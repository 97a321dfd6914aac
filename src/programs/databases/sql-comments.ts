/** Where a comment or a quoted text begins. Names may contain a dollar sign. */
const opening = /--|\/\*|(?<![\w$])(?:[eE]'|\$(?:[a-zA-Z_]\w*)?\$)|['"]/g;
/** A text in dollar quotes after one of these words is the body of a function, and has comments too. */
const beforeBody = /\b(?:AS|DO(?:\s+LANGUAGE\s+\w+)?)\s*$/i;
const beforeBodyLengthMax = 40;

/** The first match at or after an index. */
const matchFrom = (pattern: RegExp, sql: string, from: number): RegExpExecArray | null => {
  pattern.lastIndex = from;
  return pattern.exec(sql);
};

/** Block comments nest. */
const endOfBlock = (sql: string, from: number): number => {
  let depth = 1;
  for (const { 0: mark, index } of sql.slice(from).matchAll(/\/\*|\*\//g)) {
    depth += mark === "/*" ? 1 : -1;
    if (depth === 0) return from + index + mark.length;
  }
  return sql.length;
};

const endOfEscapedString = (sql: string, from: number): number => {
  for (const { 0: mark, index } of sql.slice(from).matchAll(/\\.|''?/gs)) if (mark === "'") return from + index + 1;
  return sql.length;
};

/** The index after the comment or quoted text whose opening mark ends at `from`. */
const endOf = (mark: string, sql: string, from: number): number => {
  if (mark === "/*") return endOfBlock(sql, from);
  if (mark.toUpperCase() === "E'") return endOfEscapedString(sql, from);
  const closing = mark === "--" ? "\n" : mark;
  const at = sql.indexOf(closing, from);
  return at < 0 ? sql.length : at + closing.length;
};

/** Replaces each comment by a space. Quoted texts stay as they are. */
export const withoutComments = (sql: string): string => {
  let kept = "";
  let at = 0;
  for (let match = matchFrom(opening, sql, at); match !== null; match = matchFrom(opening, sql, at)) {
    const { 0: mark, index } = match;
    const from = index + mark.length;
    const isBody = mark[0] === "$" && beforeBody.test(sql.slice(Math.max(0, index - beforeBodyLengthMax), index));
    const end = endOf(mark, sql, from);
    kept += sql.slice(at, index);
    if (mark === "--" || mark === "/*") kept += " ";
    else if (isBody && sql.endsWith(mark, end))
      kept += mark + withoutComments(sql.slice(from, end - mark.length)) + mark;
    else kept += sql.slice(index, end);
    at = end;
  }
  return kept + sql.slice(at);
};
