import { isUint8Array } from "../plain/realm.ts";
import type { Signed } from "./module.ts";

/**
 * Whether a value looks like a message of a protocol. Static types don't cover the network: if processes or the network
 * may be Byzantine, a module checks the shape of a message before it reads a field, and ignores anything that no
 * correct process could have sent. Otherwise a malformed message could make a handler throw, and any traitor could stop
 * any correct process.
 */
export type Shape = (value: unknown) => boolean;

/** Data that a module only forwards. Its user checks the shape. */
export const anything: Shape = () => true;

/**
 * A number in a message (a process, a round): an integer of at least 0. Whether the process exists is a separate
 * question.
 */
export const wholeNumber: Shape = (value) => Number.isSafeInteger(value) && (value as number) >= 0;

/** Bytes. */
export const someBytes: Shape = (value) => isUint8Array(value);

/** An array whose items have the same shape. */
export const listOf =
  (part: Shape): Shape =>
  (value) =>
    Array.isArray(value) && value.every(part);

/** Absent, or of this shape. */
export const optional =
  (shape: Shape): Shape =>
  (value) =>
    value === undefined || shape(value);

/**
 * How to treat fields without a declared shape. `refused` is for values that are forwarded or stored, where they could
 * break a later reader. `ignored` lets a newer release add fields to its messages.
 */
export type OtherFields = "refused" | "ignored";

/** An object with all these fields. */
export const fieldsOf = <T extends object>(
  shapes: { readonly [K in keyof T]-?: Shape },
  others: OtherFields = "refused",
): Shape => {
  const names = Object.keys(shapes);
  const all: readonly Shape[] = Object.values<Shape>(shapes);
  const known = new Set(names);
  return (value) => {
    if (typeof value !== "object" || value === null) return false;
    if (others === "refused") for (const key of Object.keys(value)) if (!known.has(key)) return false;
    for (let at = 0; at < names.length; at++)
      if (!all[at]!((value as { readonly [key: string]: unknown })[names[at]!])) return false;
    return true;
  };
};

/** An object of one of several kinds, each with its own fields: a `kind` union. */
export const kindsOf = <T extends { readonly kind: string }>(
  kinds: {
    readonly [K in T["kind"]]: { readonly [F in keyof Extract<T, { kind: K }> as Exclude<F, "kind">]-?: Shape };
  },
  others: OtherFields = "refused",
): Shape => {
  const shapes = new Map(
    Object.entries<{ readonly [field: string]: Shape }>(kinds).map(([kind, fields]) => [
      kind,
      fieldsOf({ ...fields, kind: anything }, others),
    ]),
  );
  return (value) => {
    if (typeof value !== "object" || value === null) return false;
    const shape = shapes.get((value as { readonly kind?: string }).kind ?? "");
    return shape?.(value) ?? false;
  };
};

/** A signed value. `io.verify` checks the signature. */
export const signedOf = (body: Shape): Shape =>
  fieldsOf<Signed<unknown>>({ signer: wholeNumber, body, proof: optional(someBytes) });
