import { isRead } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import { keyingOf } from "../models/keying.ts";

/**
 * In Porcupine's key-value histories, every key starts as "". A Jepsen history can have the same format, and is
 * recognized by reads that return nil. Other Go programs record "" for a missing key too.
 */
export const startsAsEmptyText = ({ format, operations }: RecordedHistory): boolean => {
  if (format !== "porcupine-kv" && format !== "operations") return false;
  const isAnswer = (value: unknown): boolean =>
    operations.some(
      ({ name = "", outcome, result, isAbsent }) =>
        result === value && outcome === "ok" && isAbsent !== true && isRead(name),
    );
  if (operations.some(({ isPresent, result }) => isPresent === true && result === "")) return false;
  if (format === "porcupine-kv") return isAnswer("") || !isAnswer(null);
  return (
    isAnswer("") &&
    !isAnswer(null) &&
    !operations.some(({ name = "", argument }) => argument === "" && /^(?:put|write|set|w)$/i.test(name))
  );
};

/** If the initial value is "" or 0, it stands for a missing key. The answer "not found" is then that value. */
export const withAbsentAs = (history: RecordedHistory, initial: unknown): RecordedHistory => {
  if ((initial !== "" && initial !== 0) || !history.operations.some(({ isAbsent }) => isAbsent === true))
    return history;
  const hasPairs = keyingOf(history) === "pairs";
  const operations = history.operations.map((operation) => {
    if (operation.isAbsent !== true) return operation;
    if (!isRead(operation.name ?? "")) return { ...operation, isAbsent: false };
    return { ...operation, result: hasPairs ? [(operation.argument as readonly unknown[])[0], initial] : initial };
  });
  return { ...history, operations };
};
