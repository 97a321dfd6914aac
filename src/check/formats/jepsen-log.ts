import { ednValues } from "./edn-reader.ts";
import type { HistoryEvent } from "./history-event.ts";
import type { SourceText } from "./source-text.ts";

/** An event as Jepsen prints it: process, type and function, separated by tabs or spaces. The value follows. */
const printed =
  /(?:^|[\s:])(\d+|:[\w.-]+|"[^"\t]+"|[\w.-]+(?=\t))[ \t]+:(invoke|ok|fail|info)[ \t]+(?::([^\s"[\](){},;]+)|nil)(?=[ \t]|$)/;

/** Whether any line contains a Jepsen event, with or without a logger prefix. */
export const isJepsenLog = (head: string): boolean => head.split("\n").some((line) => printed.test(line));

/** Matches a line that starts with a log level or a date. */
const isLogged = /^\s*(?:\[?(?:TRACE|DEBUG|INFO|WARN|ERROR)\b|\d{4}-\d\d-\d\d[ T])/;

/** Returns a column of several unquoted words as one string. The EDN parser would read only the first word. */
const unquotedText = (columns: string): string | undefined => {
  const column = /^ *\t([\p{L}\p{N}][^\t]*)/u.exec(columns)?.[1]?.trimEnd();
  return column?.includes(" ") === true ? column : undefined;
};

/**
 * Reads Jepsen's text output: `history.txt`, which contains only events, or `jepsen.log`, whose other lines are
 * skipped.
 */
export const readJepsenLog = (source: SourceText): readonly HistoryEvent[] => {
  const values = ednValues(source);
  const events: HistoryEvent[] = [];
  let isLog = false;
  for (let offset = 0; offset < source.text.length; ) {
    const end = source.text.indexOf("\n", offset);
    const line = source.text.slice(offset, end < 0 ? source.text.length : end);
    isLog ||= isLogged.test(line);
    const found = printed.exec(line);
    if (found !== null) {
      const [whole, process = "", type, name] = found;
      const valueAt = offset + found.index + whole.length;
      const rest = source.text.slice(valueAt, offset + line.length);
      events.push({
        client: /^\d+$/.test(process) ? Number(process) : process.replace(/^:|"/g, ""),
        type: type as "invoke" | "ok" | "fail" | "info",
        name,
        key: undefined,
        value: rest.trim() === "" ? null : (unquotedText(rest) ?? values.valueAt(valueAt).value),
        atMs: undefined,
        offset: offset + found.index,
      });
    } else if (!isLog && line.trim() !== "") {
      throw source.expected("an operation such as `0 :invoke :write 3`", offset);
    }
    offset += line.length + 1;
  }
  return events;
};
