// The objects that `import * as` gives.

export type Namespace = { readonly [name: string]: unknown };

export const newNamespace = (): Namespace => Object.create(null, { [Symbol.toStringTag]: { value: "Module" } });

const define = (namespace: Namespace, name: string, get: () => unknown): void =>
  void Object.defineProperty(namespace, name, { get, enumerable: true, configurable: true });

export const defineExports = (namespace: Namespace, getters: object): void => {
  for (const name of Object.keys(getters).sort()) define(namespace, name, Reflect.get(getters, name));
};

/** `export * from`. A module's own exports take precedence. */
export const exportAll = (namespace: Namespace, from: Namespace): void => {
  for (const name of Object.keys(from))
    if (name !== "default" && !(name in namespace)) define(namespace, name, () => from[name]);
};

/**
 * Exports a CommonJS or built-in module. Node finds only the names that it can see in the source, but tsx finds all,
 * also inherited ones, if an import asks for them.
 */
export const exportValue = (namespace: Namespace, value: unknown, wanted: readonly string[]): void => {
  const object = Object(value);
  const names = "default" in namespace ? wanted : [...Object.keys(object), ...wanted];
  for (const name of names)
    if (name in object && !(name in namespace) && name !== "default") define(namespace, name, () => object[name]);
  define(namespace, "default", () => value);
};
