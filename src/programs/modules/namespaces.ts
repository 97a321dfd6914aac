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

/** Makes a namespace read-only. Names that `export *` has added need sorting. */
export const sealExports = (namespace: Namespace, needsSorting: boolean): void => {
  for (const name of needsSorting ? Object.keys(namespace).sort() : []) {
    const descriptor = Object.getOwnPropertyDescriptor(namespace, name)!;
    Reflect.deleteProperty(namespace, name);
    Object.defineProperty(namespace, name, descriptor);
  }
  Object.seal(namespace);
};

/** What `require` returns for an ES module. */
export const asRequired = (namespace: Namespace): unknown => {
  if ("module.exports" in namespace) return namespace["module.exports"];
  if (!("default" in namespace) || "__esModule" in namespace) return namespace;
  const marked = newNamespace();
  define(marked, "__esModule", () => true);
  return Object.defineProperties(marked, Object.getOwnPropertyDescriptors(namespace));
};

/**
 * Exports a CommonJS or built-in module: its own names, or else the `wanted` ones. Node finds only the names that it can
 * see in the source, but tsx finds all, also inherited ones, if an import asks for them. As on Node, a later assignment
 * doesn't reach the importers.
 */
export const exportValue = (namespace: Namespace, value: unknown, wanted?: readonly string[]): void => {
  const object = Object(value);
  for (const name of wanted ?? Object.keys(object)) {
    if (name in namespace || !(name in object) || name === "default") continue;
    const now = Object.getOwnPropertyDescriptor(object, name)?.value;
    define(namespace, name, now === undefined ? () => object[name] : () => now);
  }
  if (!("default" in namespace)) define(namespace, "default", () => value);
};
