import { shortened } from "../shortened.ts";
import { withoutComments } from "./sql-comments.ts";

const asWrittenLengthMax = 80;
const headLength = 36;
const lengthMax = 160;

/** A string, the default schema, or a plain name in quotes. */
const quoting = /('[^']*')|"public"\.|"([a-z_]\w*)"/gi;
const column = String.raw`[\w.]+(?: AS \w+)?`;
const columnList = new RegExp(`\\b(SELECT|RETURNING) (?:${column}, ?){2,1664}${column}(?= FROM\\b|;?$)`, "gi");

/**
 * A statement on one line, without comments. In a long one, as ORMs write them, quotes and lists of columns would leave no room for the
 * conditions. The result names the columns anyway.
 */
export const sqlText = (sql: string): string => {
  const line = withoutComments(sql).replace(/\s+/g, " ").trim();
  if (line.length <= asWrittenLengthMax) return line;
  const plain = line.replace(quoting, "$1$2").replace(columnList, "$1 …");
  const whereAt = plain.search(/ WHERE /i);
  const isLate = whereAt > asWrittenLengthMax;
  return shortened(isLate ? `${plain.slice(0, headLength).trimEnd()} …${plain.slice(whereAt)}` : plain, lengthMax);
};
