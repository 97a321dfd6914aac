import { isQuery, isRead, standardName } from "../formats/function-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { isTransaction, keyingOf } from "../models/keying.ts";

/**
 * Whether the history records a missing key as "". Porcupine's key-value histories do, and so do those of other Go
 * programs. A Jepsen history can have the same format as Porcupine's, but its reads of a missing key return nil.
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

/**
 * If the initial value is "" or 0, that value stands for a missing key. Reads that answered "not found" are then
 * changed to return it.
 */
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

/** How languages and tools print a missing value, with or without brackets. */
const printedNull =
  /^[<([]?(?:none|nil|null|nullptr|nullopt|undef|undefined|nothing|nan|nat|n\/?a|optional\.empty)[>)\]]?$/i;

const isPrintedNull = (value: unknown): value is string => typeof value === "string" && printedNull.test(value);

const isCas = ({ name = "", argument }: RecordedOperation): boolean =>
  standardName(name) === "cas" && Array.isArray(argument);

/** The values that an operation may store. For a compare-and-set, this is only the last part of its argument. */
export const storedBy = (operation: RecordedOperation): readonly unknown[] => {
  const { name = "", argument } = operation;
  if (isQuery(name)) return [];
  if (isCas(operation)) return [argument].flat(2).slice(-1);
  if (isTransaction(argument))
    return (argument as unknown[][]).filter(([f]) => !isRead(`${f}`)).flatMap((part) => part.slice(2));
  return [argument].flat(2);
};

/**
 * Replaces strings that look like a printed null, such as "None", with null wherever a call reads or compares them. A
 * string that some client writes is left unchanged.
 */
export const withPrintedNulls = (
  recorded: readonly RecordedOperation[],
): { readonly operations: readonly RecordedOperation[]; readonly texts: readonly string[] } => {
  const written = new Set(recorded.flatMap((one) => storedBy(one).filter(isPrintedNull)));
  const texts: string[] = [];
  const replaced = (value: unknown): unknown => {
    if (!isPrintedNull(value) || written.has(value)) return value;
    texts.push(value);
    return null;
  };
  const inLast = (parts: readonly unknown[]): unknown => [...parts.slice(0, -1), replaced(parts.at(-1))];
  const inPair = (value: unknown): unknown => (Array.isArray(value) ? value.map(inPair) : replaced(value));
  const changed = (one: RecordedOperation): RecordedOperation => {
    const { name = "", argument, result } = one;
    if (isCas(one)) return { ...one, argument: inPair(argument), result: inPair(result) };
    if (isTransaction(argument) && isTransaction(result))
      return { ...one, result: (result as unknown[][]).map((part) => (isRead(`${part[0]}`) ? inLast(part) : part)) };
    if (!isQuery(name) || one.isPresent === true || standardName(name) === "generate") return one;
    const isKeyed =
      Array.isArray(argument) && Array.isArray(result) && result.length === 2 && argument[0] === result[0];
    return { ...one, result: isKeyed ? inLast(result) : replaced(result), isAbsent: true };
  };
  const operations = recorded.map((one) => {
    const before = texts.length;
    const other = changed(one);
    return texts.length === before ? one : other;
  });
  return { operations, texts };
};
