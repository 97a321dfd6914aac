import type { HistoryFormat } from "./history-event.ts";
import { isJepsenLog } from "./jepsen-log.ts";
import { isOperationText } from "./operation-records.ts";
import type { SourceText } from "./source-text.ts";

/** Leading whitespace, commas and EDN comments. */
const lead = /^(?:[\s,]|;[^\n]*(?:\n|$))*/;

const isKeyValue = /:f\s+:(?:get|put|append)\b[^}]*:key\b/;
const isEtcdLog = /^INFO\s+jepsen\.util\s+-\s+\S+\s+:\w+\s+:(?:read|write|cas)\b/;

/**
 * Matches a line that rules out Porcupine's etcd format, because it comes from another logger, has a key or a value
 * other than an integer, or has an error column.
 */
const isOtherLog =
  /^(?:INFO|WARN|ERROR)\s+(?!jepsen\.util\b)\S+\s+-|:(?:invoke|ok)\s+:(?:(?:read|write)\s+(?:[["#{]|-?\d+\.)|cas\s+\[\S+ \[)|\d\t:(?:ok|info|fail)\t[^\t\n]+\t[^\t\n]+\t\S/m;

/** The number of characters examined to detect a format. */
const headLength = 2_000;
/**
 * The number of characters examined to detect a log. It is larger because a log may start with many unrelated lines.
 */
const logHeadLength = 1_000_000;

const ofMaps = (head: string, inner: string): HistoryFormat | undefined => {
  if (/^\{\s*"/.test(inner)) {
    if (isOperationText(inner)) return "operations";
    return head.startsWith("[") ? "elle-json" : "jsonl";
  }
  if (!/^(?:\{\s*:|#:?[a-zA-Z]|\^)/.test(inner)) return undefined;
  if (isOperationText(inner)) return "operations";
  return isKeyValue.test(inner.split("\n")[0] ?? "") ? "porcupine-kv" : "jepsen";
};

/** Detects the format of a history from its beginning. Throws `HistoryFormatError` if no format matches. */
export const guessFormat = (source: SourceText): HistoryFormat => {
  const start = lead.exec(source.text)?.[0].length ?? 0;
  const head = source.text.slice(start, start + headLength);
  if (isEtcdLog.test(head)) return isOtherLog.test(source.text) ? "jepsen-log" : "porcupine-etcd";
  const inner = head.replace(/^[[(][\s,]*(?:;[^\n]*\n\s*)*/, "");
  const format = ofMaps(head, inner);
  if (format !== undefined) return format;
  if (/^\[\s*\]\s*$/.test(head)) return "elle-json";
  if (isJepsenLog(source.text.slice(0, logHeadLength))) return "jepsen-log";
  throw source.expected(
    "a history: JSON lines or an array, EDN maps, CSV with a header, or a log such as `INFO  jepsen.util - 0 :invoke :read nil` (--format names it)",
    start,
  );
};
