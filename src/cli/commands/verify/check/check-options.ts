import { InvalidArgumentError } from "commander";
import { nearest } from "../../../../model/text/nearest.ts";
import type { GuaranteeId } from "../../../../tools/checkers/coordination/index.ts";
import { jsonValueOf } from "../../../../tools/checkers/formats/json-reader.ts";
import { jsonOption, list } from "../../../options/option-values.ts";
import { guaranteeIds } from "./check-coordination-files.ts";
import { checkableConsistencies } from "./checkable.ts";

/** Parses the name of a consistency model. */
export const consistencyOption = (text: string): string => {
  if (checkableConsistencies.includes(text)) return text;
  const near = nearest(text, checkableConsistencies);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw new InvalidArgumentError(`There is no such model.${hint} There are ${checkableConsistencies.join(", ")}.`);
};

/** Parses JSON as histories are parsed, so that large and long numbers stay exact. */
export const initialOption = (text: string): unknown => jsonValueOf(text) ?? jsonOption(text);

/** Parses `0=get,1=put`. The option may be repeated. */
export const functionsOption = (text: string, before: { readonly [code: string]: string } = {}): typeof before => {
  const names = new Map(Object.entries(before));
  for (const part of text.split(",")) {
    const [code = "", name = "", ...more] = part.split("=").map((word) => word.trim());
    if (code === "" || name === "" || more.length > 0)
      throw new InvalidArgumentError("Give CODE=NAME for each function, such as 0=get,1=put.");
    if (names.has(code)) throw new InvalidArgumentError(`${code} has two names: give it one.`);
    names.set(code, name);
  }
  return Object.fromEntries(names);
};

/** Parses the names of fields. The option may be repeated. */
export const fieldsOption = (text: string, before: readonly string[] = []): readonly string[] => {
  const names = text.split(",").map((name) => name.trim());
  if (names.includes("")) throw new InvalidArgumentError("Give the names of fields, such as shard,attempt.");
  return [...before, ...names];
};

/** Parses the ids of guarantees. `LOCK` stands for all guarantees of locks. */
export const guaranteesOption = (text: string): readonly GuaranteeId[] =>
  list((name) => {
    const ids = guaranteeIds.filter((id) => [id, id.slice(0, -1)].includes(name.toUpperCase()));
    if (ids.length > 0) return ids;
    throw new InvalidArgumentError(`There is no guarantee ${name}. There are ${guaranteeIds.join(", ")}.`);
  })(text).flat();
