/*
 * Some recorders put an outcome word, such as "ok" or "timeout", in a field that other recorders use for the answer.
 * Most often that field is `result`.
 */

import { isNullPair, isOutcome } from "./completions.ts";
import { type Doubt, doubtOf } from "./doubts.ts";
import { meaningOf } from "./error-texts.ts";
import type { Form } from "./form-scanner.ts";
import { isQuery } from "./function-names.ts";
import type { Reading } from "./reading.ts";
import { type Fields, isMap, type Vocabulary } from "./record-fields.ts";
import type { RecordedOperation } from "./recorded-operation.ts";
import type { SourceText } from "./source-text.ts";

const isOutcomeWord = (value: unknown): value is string =>
  typeof value === "string" &&
  /^[a-z][a-z _:-]{1,40}$/i.test(value) &&
  !/^(?:true|false)$/i.test(value) &&
  (isOutcome(value) || meaningOf(value)?.isCertain === true);

const textsIn = (value: unknown): readonly unknown[] => [value].flat(2).filter((part) => typeof part === "string");

/**
 * Returns the name of a field that is a synonym of `output` but holds an outcome word, provided that another field of
 * the record holds the answer.
 */
const wordBesideAnswer = (fields: Fields, vocabulary: Vocabulary): string | undefined => {
  for (const name in fields) {
    if (vocabulary.fieldOf(name) !== "output" || typeof fields[name] !== "string") continue;
    const isAnswer = (other: string): boolean =>
      ["value", "output"].includes(vocabulary.fieldOf(other) ?? "") &&
      fields[other] !== null &&
      !isNullPair(fields[other]) &&
      fields[other] !== fields[name];
    if (Object.keys(fields).some(isAnswer) && isOutcomeWord(fields[name])) return name;
  }
  return undefined;
};

/**
 * Detects a field that is a synonym of `output` but really holds a status, and renames it in all records. Three
 * conditions must hold: some query has its answer in another field, all queries have only outcome words in this field,
 * and no client writes one of those words as a value.
 */
export const withStatusField = (
  source: SourceText,
  forms: readonly Form[],
  vocabulary: Vocabulary,
  reading: Reading,
): readonly Form[] => {
  const isOfQuery = ({ value, offset }: Form): boolean => {
    const { f, type } = vocabulary.read(value as Fields);
    return isQuery(reading.functionOf(source, f ?? type, offset) ?? "");
  };
  const wordIn = ({ value }: Form) => (isMap(value) ? wordBesideAnswer(value, vocabulary) : undefined);
  const witness = forms.find((form) => wordIn(form) !== undefined && isOfQuery(form));
  if (witness === undefined || !forms.every(({ value }) => isMap(value))) return forms;
  const name = wordIn(witness)!;
  const words = new Set(forms.filter(isOfQuery).map(({ value }) => (value as Fields)[name] ?? ""));
  words.delete("");
  const writesWord = (form: Form): boolean => {
    const { input, value } = vocabulary.read(form.value as Fields);
    return !isOfQuery(form) && textsIn(input ?? value).some((text) => words.has(text as string));
  };
  if (![...words].every(isOutcomeWord) || forms.some(writesWord)) return forms;
  reading.notes.add(`"${name}" is read as the outcome of a call, not as its answer`);
  return forms.map((form) => {
    const { [name]: word, ...rest } = form.value as Fields;
    const free = ["status", "outcome"].find((one) => !Object.hasOwn(rest, one));
    return typeof word === "string" && free !== undefined ? { ...form, value: { ...rest, [free]: word } } : form;
  });
};

/** Adds a doubt to each query whose answer is an outcome word, unless some client wrote that word as a value. */
export const doubtOutcomeWords = (operations: readonly RecordedOperation[]): void => {
  const suspects = operations.filter(
    ({ name = "", outcome, result }) => outcome === "ok" && typeof result === "string" && isQuery(name),
  );
  if (suspects.length === 0) return;
  const written = new Set(operations.flatMap(({ name = "", argument }) => (isQuery(name) ? [] : textsIn(argument))));
  for (const operation of suspects.filter(({ result }) => !written.has(result) && isOutcomeWord(result)))
    (operation as { doubt?: Doubt }).doubt ??= doubtOf(
      `${JSON.stringify(operation.result)} may be its outcome, and not its answer`,
      'record an outcome as "status"',
    );
};
