import type { AnyProperty, Property } from "./property.ts";

/** By `init`, which every copy of a property shares. */
const own = new WeakSet<object>();

/** Defines a property, inferring the type of its state. */
export const ownProperty = <S>(definition: Property<S>): AnyProperty => {
  // The scenario refuses a property without `init`, and says why.
  if (typeof definition?.init === "function") own.add(definition.init);
  return definition as unknown as AnyProperty;
};

/**
 * Whether a user has written the property: the package exports `ownProperty` as `property`. Only users' files run without
 * a type check, so only their properties are audited for misspelt fields.
 */
export const isOwn = ({ init }: AnyProperty): boolean => own.has(init);
