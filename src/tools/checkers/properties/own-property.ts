import { type AnyProperty, inspecting, libraryInits, type Property, type ViewingProperty } from "./property.ts";

/** Defines a property, inferring the type of its state. */
export const ownProperty = <S>(definition: Property<S>): AnyProperty => definition as unknown as AnyProperty;

/**
 * Defines a safety property over per-process views. Every host can check it. Unlike a property that inspects all
 * processes at once, it lets the exhaustive search use symmetry and partial-order reduction.
 */
export const ownViewing = <S, V>(definition: ViewingProperty<S, V>): AnyProperty => ownProperty(inspecting(definition));

/**
 * Whether a user has written the property: the package exports these two without the prefix. Only users' files run without
 * a type check, so only their properties are audited.
 */
export const isOwn = ({ init }: AnyProperty): boolean => !libraryInits.has(init);
