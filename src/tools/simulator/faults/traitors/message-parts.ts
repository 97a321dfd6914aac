import { isObject } from "../../../../model/arguments/check-argument.ts";
import { equal, type NodeId, type Signed } from "../../../../model/index.ts";
import { isMap, isSet, isUint8Array } from "../../../../model/plain/realm.ts";
import { misspeltField } from "../../../../model/text/typo.ts";

/* Treats a message as a tree of parts. Arrays, sets and maps all count as lists; the items of a map are its entries. */

export type Fields = { readonly [name: string]: unknown };

/** One value in a message. */
export interface Part {
  readonly value: unknown;
  /** The name of the field that holds the value. The items of a list `votes` have the name `votes[]`. */
  readonly name: string;
  /** The position of this part among the children of `parent`. */
  readonly index: number;
  readonly parent: Part | null;
}

export const isList = (value: unknown): value is Iterable<unknown> =>
  Array.isArray(value) || isSet(value) || isMap(value);

export const isRecord = (value: unknown): value is Fields => isObject(value) && !isUint8Array(value) && !isList(value);

export const isSigned = (value: unknown): value is Signed<unknown> & Fields =>
  isRecord(value) && "signer" in value && "body" in value && "proof" in value;

/** Whether a value is a signed part as a user writes it: `{ signer, body }`, without a proof. */
export const isUnsigned = (value: unknown): value is Fields =>
  isRecord(value) && Object.keys(value).sort().join() === "body,signer";

/** Names a misspelt field of a signed part as a user writes it. Every receiver would drop such a message. */
export const signedTypoIn = (message: unknown): string | undefined =>
  placesOf(message)
    .flat()
    .flatMap(({ value }) => {
      const fields = isRecord(value) ? Object.entries(value) : [];
      const hasSigner = fields.some(([name, one]) => name !== "body" && typeof one === "number");
      const isHalfRight = fields.length === 2 && fields.some(([name]) => name === "signer" || name === "body");
      return (
        (hasSigner && isHalfRight ? misspeltField(value as Fields, { signer: true, body: true }) : undefined) ?? []
      );
    })[0];

/** A list of the same type as `list`, with other items. */
export const withItems = (list: Iterable<unknown>, items: readonly unknown[]): unknown => {
  if (isSet(list)) return new Set(items);
  if (!isMap(list)) return items;
  return new Map(items.filter((item): item is [unknown, unknown] => Array.isArray(item) && item.length === 2));
};

/** Omits the `proof` of a signed record, so that mutations never reach it. Only `knowledge.ts` sets a proof. */
const fieldNamesOf = (record: Fields): readonly string[] =>
  isSigned(record) ? Object.keys(record).filter((name) => name !== "proof") : Object.keys(record);

export const rootOf = (value: unknown): Part => ({ value, name: "", index: 0, parent: null });

export const childrenOf = (parent: Part): readonly Part[] => {
  const { value, name } = parent;
  if (isRecord(value)) return fieldNamesOf(value).map((name, index) => ({ value: value[name], name, index, parent }));
  return isList(value) ? [...value].map((value, index) => ({ value, name: `${name}[]`, index, parent })) : [];
};

/** Maps the children of a list or a record. If no child changes, returns the original object. */
export const mapChildren = (parent: Part, replace: (child: Part) => unknown): unknown => {
  const children = childrenOf(parent);
  const values = children.map(replace);
  const { value } = parent;
  // Compare by value: equal parts may or may not be the same object, and a run must not depend on that.
  if (children.every((child, at) => equal(child.value, values[at]))) return value;
  if (isList(value)) return withItems(value, values);
  return { ...(value as Fields), ...Object.fromEntries(children.map(({ name }, at) => [name, values[at]])) };
};

/**
 * Replaces each part of a message that a user wrote as `{ signer, body }`, without a proof. Inner parts come first,
 * because an outer signature covers them.
 */
export const mapSignatures = (message: unknown, sign: (signer: NodeId, body: unknown) => unknown): unknown => {
  const mapped = mapChildren(rootOf(message), ({ value }) => mapSignatures(value, sign));
  return isUnsigned(mapped) && typeof mapped["signer"] === "number" ? sign(mapped["signer"], mapped["body"]) : mapped;
};

/**
 * All parts of a message, grouped by *place*: the path of field names from the root. A list's items share one place.
 */
export const placesOf = (message: unknown): readonly (readonly Part[])[] => {
  const places = new Map<string, Part[]>();
  const visit = (part: Part, place: string): void => {
    const parts = places.get(place);
    if (parts === undefined) places.set(place, [part]);
    else parts.push(part);
    // The kind determines the other fields, so changing it would only make the message malformed.
    for (const child of childrenOf(part)) if (child.name !== "kind") visit(child, `${place}.${child.name}`);
  };
  visit(rootOf(message), "");
  return [...places.values()];
};

/** A key for the type of a value. In a lie, a record can be replaced by another record with the same key. */
export const shapeOf = (value: unknown): string => {
  if (!isRecord(value)) return isList(value) ? "list" : typeof value;
  if (isSigned(value)) return `signed ${shapeOf(value.body)}`;
  return `${typeof value["kind"] === "string" ? value["kind"] : ""}{${Object.keys(value).join()}}`;
};
