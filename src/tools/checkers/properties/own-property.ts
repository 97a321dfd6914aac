import { type AnyProperty, libraryInits, type Property } from "./property.ts";

/** Defines a property, inferring the type of its state. */
export const ownProperty = <S>(definition: Property<S>): AnyProperty => definition as unknown as AnyProperty;

/**
 * Whether a user has written the property: the package exports `ownProperty` as `property`. Only users' files run without
 * a type check, so only their properties are audited.
 */
export const isOwn = ({ init }: AnyProperty): boolean => !libraryInits.has(init);
