/*
 * The templates in a scenario's `labels`, such as `vote({term}, {granted:yes/no})`. They are text, not functions, so
 * that a trace file can carry them.
 */

import { editDistance } from "../../../model/index.ts";
import { encodedIn } from "../../../model/plain/describe.ts";
import { fieldsOf, unwrapped } from "./envelopes.ts";

const TEMPLATE_LENGTH_MAX = 200;
const PLACEHOLDER = /\{(\w+(?:\.\w+)*)(?::(process|id|text|[^{}/?]*\/[^{}/?]*))?(\?)?\}/g;
/**
 * Marks an optional value that is empty, so that its whole argument can later be removed from the label. No real value
 * contains this character, because values are escaped.
 */
const OMITTED = "\u0000";
const OMITTED_ARGUMENT = new RegExp(`, [^,()]*${OMITTED}[^,()]*|[^,()]*${OMITTED}[^,()]*(?:, )?`, "g");

/** Why a template is invalid; undefined if it is valid. */
export const templateError = (template: unknown): string | undefined => {
  if (typeof template !== "string") return 'must be a string, such as "prepare({ballot})"';
  if (template.length > TEMPLATE_LENGTH_MAX) return `must have at most ${TEMPLATE_LENGTH_MAX} characters`;
  const [invalid] = /\{[^{}]*\}?|\}/.exec(template.replace(PLACEHOLDER, "")) ?? [];
  return invalid === undefined
    ? undefined
    : `has the invalid placeholder ${invalid}; write {field}, {field?}, {field:process}, {field:text}, {field:id} or {field:yes/no}`;
};

/** Follows one name of a path. In a list, a number selects an item, and a name selects that field of every item. */
const fieldAt = (value: unknown, name: string, isInList = false): unknown => {
  const content = value instanceof Uint8Array ? encodedIn(value) : value;
  if (Array.isArray(content)) {
    if (/^\d+$/.test(name)) return content[Number(name)];
    return isInList ? undefined : content.map((item) => fieldAt(item, name, true));
  }
  if (content === null) return null;
  const fields = [fieldsOf(content), fieldsOf(unwrapped(content))].find((one) => one && Object.hasOwn(one, name));
  return fields?.[name];
};

/**
 * Minimum length of a field name that is suggested as a correction. Shorter names, such as `t1` and `t2`, are similar
 * without being misspelt.
 */
const NAME_LENGTH_MIN = 4;

/**
 * Returns a hint if `path` names a missing field, and the subject has a field of almost that name which the template
 * does not use.
 */
const misspellingIn = (template: string, path: string, subject: unknown): string | undefined => {
  let owner = subject;
  for (const name of path.split(".")) {
    const inner = fieldAt(owner, name);
    if (inner !== undefined) {
      owner = inner;
      continue;
    }
    const fields = Object.keys({ ...fieldsOf(owner), ...fieldsOf(unwrapped(owner)) });
    const isMeant = (field: string): boolean =>
      field.length >= NAME_LENGTH_MIN &&
      // A plural is not a misspelling: a message about several keys may share a template with a message about one key.
      field !== `${name}s` &&
      Math.abs(field.length - name.length) <= 1 &&
      editDistance(field.toLowerCase(), name.toLowerCase()) <= (field.length > 5 ? 2 : 1) &&
      !new RegExp(`[{.]${field.replace(/\W/g, "_")}\\b`).test(template);
    const meant = fields.find(isMeant);
    return meant === undefined ? undefined : `<no field ${name}: write ${meant}>`;
  }
  return undefined;
};

const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || (Array.isArray(value) && value.length === 0);

/**
 * Fills a template with the fields of a message, or the arguments of a call. Returns undefined if a required field is
 * missing, as in a forged message or in another protocol's message of the same kind.
 */
export const filled = (
  template: string,
  subject: unknown,
  textOf: (value: unknown, format: string | undefined) => string,
): string | undefined => {
  if (template.length > TEMPLATE_LENGTH_MAX) return undefined;
  let isComplete = true;
  const text = template.replace(PLACEHOLDER, (_, path: string, format?: string, optional?: string) => {
    const value = path.split(".").reduce((inner, name) => fieldAt(inner, name), subject);
    const remark = value === undefined ? misspellingIn(template, path, subject) : undefined;
    if (remark !== undefined) return remark;
    if (optional !== undefined && isEmpty(value)) return OMITTED;
    isComplete &&= value !== undefined;
    return textOf(value, format ?? (/(?:^|\.)kind$/.test(path) ? "text" : `${path}[]`));
  });
  if (!isComplete) return undefined;
  return text.includes(OMITTED) ? text.replace(OMITTED_ARGUMENT, "").replace(/\(\)$/, "") : text;
};
