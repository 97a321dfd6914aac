import { ednValues } from "./edn-reader.ts";
import type { HistoryEvent } from "./history-event.ts";
import type { SourceText } from "./source-text.ts";

/** One operation as Jepsen prints it: process, type, function and value, with tabs or blanks between them. */
const printed =
  /(?:^|[\s:])(\d+|:[\w.-]+|"[^"\t]+"|[\w.-]+(?=\t))[ \t]+:(invoke|ok|fail|info)[ \t]+(?::([^\s"[\](){},;]+)|nil)(?=[ \t]|$)/;

/** Whether a text has operations as Jepsen prints them, alone in their line or behind what a logger writes. */
export const isJepsenLog = (head: string): boolean => head.split("\n").some((line) => printed.test(line));

/** Whether a line is one of a log, where other things stand too. */
const isLogged = /^\s*(?:\[?(?:TRACE|DEBUG|INFO|WARN|ERROR)\b|\d{4}-\d\d-\d\d[ T])/;

/** Several words in one column: as EDN, only the first of them would count. */
const unquotedText = (columns: string): string | undefined => {
  const column = /^ *\t([\p{L}\p{N}][^\t]*)/u.exec(columns)?.[1]?.trimEnd();
  return column?.includes(" ") === true ? column : undefined;
};

/**
 * Reads what Jepsen prints: `history.txt` of its store, which has nothing but operations, or `jepsen.log`, where they stand
 * between other lines, which are passed over.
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
