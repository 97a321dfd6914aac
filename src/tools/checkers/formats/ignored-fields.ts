import { answerFields, callFields, type Fields, isMap, plainName, type Vocabulary } from "./record-fields.ts";

/** Formats the `--ignore-fields` option for the given fields, quoted for a shell if necessary. */
export const ignoreOption = (...names: readonly string[]): string => {
  const list = names.join(",");
  return `--ignore-fields ${/^[\w.,-]+$/.test(list) ? list : `'${list.replaceAll("'", "'\\''")}'`}`;
};

const without = (fields: Fields, name: string): Fields => {
  const { [name]: _ignored, ...rest } = fields;
  return rest;
};

/**
 * Removes a field that would otherwise be read, such as `status` or `output.Err`. Returns undefined if the record has no
 * such field.
 */
export const withoutField = (fields: Fields, name: string, vocabulary: Vocabulary): Fields | undefined => {
  if (Object.hasOwn(fields, name)) return vocabulary.fieldOf(name) === undefined ? undefined : without(fields, name);
  const [prefix = "", suffix] = name.split(".");
  const kind = vocabulary.fieldOf(prefix);
  if (suffix === undefined || kind === undefined) return undefined;
  const outer = vocabulary.nameOf(fields, kind) ?? "";
  const struct = fields[outer];
  if (!isMap(struct) || (kind === "output" ? answerFields : callFields).fieldOf(suffix) === undefined) return undefined;
  const inner = Object.keys(struct).find((one) => plainName(one) === plainName(suffix));
  return inner === undefined ? undefined : { ...fields, [outer]: without(struct, inner) };
};
