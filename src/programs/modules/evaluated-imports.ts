// `import()` in `eval` or `new Function`, which the compiler can't see. V8 hands it to a hook that must return a real module.
import vm from "node:vm";
import { perProcess } from "../process/simulated-process.ts";

type Load = (specifier: string) => Promise<object>;

/** The running process sets its own `import()` here. */
export const importers: () => { of?: (path: string) => Load } = perProcess(() => ({}));

const copies = perProcess(() => new Map<object, Promise<vm.Module>>());

/** The copy has the exports as they are now, so its bindings are not live. */
const copyOf = async (namespace: object): Promise<vm.Module> => {
  const exports = Object.entries(namespace);
  const module = new vm.SyntheticModule(Object.keys(namespace), () => {
    for (const [name, value] of exports) module.setExport(name, value);
  });
  await module.link(() => module);
  await module.evaluate();
  return module;
};

/** The hook for code that the file at `path` evaluates. */
export const importHookOf =
  (path: string) =>
  async (specifier: string): Promise<vm.Module> => {
    const namespace = await importers().of!(path)(specifier);
    if (!copies().has(namespace)) copies().set(namespace, copyOf(namespace));
    return copies().get(namespace)!;
  };
