import { compare, type KeySelector, KeyValueError, op, type StoreOperation } from "../../../../service/client/index.ts";
import { entryJson } from "../../../../service/client/kv/entry-json.ts";
import { type KeyValueCompare, keyValueLimits } from "../../../../service/store/index.ts";
import type { JsonFields } from "../../../../service/wire/json-fields.ts";

/** An operation, and how its result is printed. */
interface Step {
  readonly operation: StoreOperation;
  readonly json: (result: never) => object;
}

const step = <Result>(operation: StoreOperation<Result>, json: (result: Result) => object): Step => ({
  operation,
  json,
});

const numberAt = (fields: JsonFields, name: string, min = 0): number =>
  fields.number(name, min, Number.MAX_SAFE_INTEGER);

const keysAt = (fields: JsonFields, name: string): KeySelector =>
  fields.has("prefix") && fields.boolean("prefix") ? { prefix: fields.text(name) } : fields.text(name);

const targets = ["exists", "value", "version", "createRevision", "modRevision", "lease"] as const;

const conditionAt = (fields: JsonFields): KeyValueCompare => {
  const keys = keysAt(fields, "key");
  // `has` marks a field as read, and `noOthers` later refuses unread fields. `find` stops at the first target, so a
  // second target stays unread and is refused.
  const target = targets.find((name) => fields.has(name));
  if (target === undefined) throw fields.wrong("key", `compared by one of the fields ${targets.join(", ")}`);
  if (target === "exists") return fields.boolean(target) ? compare.exists(keys) : compare.missing(keys);
  const relation = fields.has("is") ? fields.choice("is", ["=", "!=", "<", ">"]) : "=";
  if (target === "value") return compare.value(keys, relation, fields.textOrEmpty(target));
  return compare[target](keys, relation, numberAt(fields, target));
};

const stepAt = (fields: JsonFields, depth: number): Step => {
  if (fields.has("put")) {
    const options = fields.has("lease") ? { lease: numberAt(fields, "lease", 1) } : {};
    return step(op.put(fields.text("put"), fields.textOrEmpty("value"), options), () => ({}));
  }
  if (fields.has("get"))
    return step(op.range(keysAt(fields, "get")), ({ entries }) => ({ entries: entries.map(entryJson) }));
  if (fields.has("delete")) return step(op.delete(keysAt(fields, "delete")), (deleted) => ({ deleted }));
  const { json, ...parts } = transactionAt(fields, depth + 1);
  return step(op.transaction<unknown[], unknown[]>(parts), json);
};

const listAt = <Item>(fields: JsonFields, name: string, read: (item: JsonFields) => Item): Item[] =>
  (fields.has(name) ? fields.objects(name) : []).map((item) => {
    const value = read(item);
    item.noOthers();
    return value;
  });

/** A transaction as a file states it. */
export interface TransactionParts {
  readonly if: KeyValueCompare[];
  readonly andThen: StoreOperation[];
  readonly orElse: StoreOperation[];
  readonly json: (result: { readonly succeeded: boolean; readonly results: readonly unknown[] }) => object;
}

/** Reads `{ "if": […], "then": […], "else": […] }`. @throws ConfigurationError, KeyValueError. */
export const transactionAt = (fields: JsonFields, depth = 0): TransactionParts => {
  if (depth > keyValueLimits.operationsMax) throw new KeyValueError("too many operations");
  const conditions = listAt(fields, "if", conditionAt);
  const success = listAt(fields, "then", (item) => stepAt(item, depth));
  const failure = listAt(fields, "else", (item) => stepAt(item, depth));
  fields.noOthers();
  if (Math.max(conditions.length, success.length, failure.length) > keyValueLimits.operationsMax)
    throw new KeyValueError("too many operations");
  return {
    if: conditions,
    andThen: success.map(({ operation }) => operation),
    orElse: failure.map(({ operation }) => operation),
    json: ({ succeeded, results }) => ({
      succeeded,
      results: (succeeded ? success : failure).map(({ json }, at) => json(results[at] as never)),
    }),
  };
};
