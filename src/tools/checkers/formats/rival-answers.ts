/*
 * A record may have several fields that can hold its answer: `value`, `output` and their synonyms. If they disagree, the
 * reader does not choose between them.
 */

import { equalContent } from "../content-equality.ts";
import { isOutcome, isZero, statedBy } from "./completions.ts";
import { flagOf } from "./flags.ts";
import type { Form } from "./form-scanner.ts";
import { type Field, type Fields, isMap, type RecordFields, type Vocabulary } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

export const rivalsError = (source: SourceText, first: string, second: string, offset: number): Error =>
  source.error(
    `"${first}" and "${second}" hold different answers: rename the one that is not the answer ("input" names an argument, and "status" an outcome), or name it in --ignore-fields`,
    offset,
  );

/**
 * Whether the value of an unread field contradicts the answer. Maps do not count, since they may be a client library's
 * raw response. Zero values are left to `BlankAnswers`.
 */
export const contradicts = (other: unknown, answer: unknown): boolean =>
  !isZero(other) && !isMap(other) && !isOutcome(other) && !equalContent(other, answer);

const differInMeaning =
  (meaningOf: (value: unknown) => unknown) =>
  (other: unknown, read: unknown): boolean =>
    meaningOf(other) !== undefined && meaningOf(read) !== undefined && meaningOf(other) !== meaningOf(read);

const disagreements: { readonly [Name in Field]?: (other: unknown, read: unknown) => boolean } = {
  output: contradicts,
  value: contradicts,
  exists: differInMeaning(flagOf),
  success: differInMeaning(flagOf),
  status: differInMeaning(statedBy),
};

/** Throws if a record has two fields whose names are synonyms, and they disagree about the call's answer or outcome. */
export const assertOneAnswer = (
  source: SourceText,
  vocabulary: Vocabulary,
  { value, offset }: Form,
  { unread = [] }: RecordFields,
): void => {
  const fields = value as Fields;
  for (const name of unread) {
    const field = vocabulary.fieldOf(name);
    const read = field && vocabulary.nameOf(fields, field);
    if (field === undefined || read === undefined) continue;
    if (disagreements[field]?.(fields[name], fields[read]) === true) throw rivalsError(source, read, name, offset);
  }
};
