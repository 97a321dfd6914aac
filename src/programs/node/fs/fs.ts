// Node's own `fs` code runs over a simulated binding, so it makes the same system calls as on a real machine.
import { builtinOf } from "../builtins.ts";
import { builtin, fileBinding } from "../node-internals.ts";
import { functionsOf, type NodeFunction, patchWhole } from "../patch.ts";
import { bindingFunction } from "./call-forms.ts";
import { contentCalls } from "./contents.ts";
import { directoryFunctions, openDirectory } from "./directory.ts";
import { simulateJobs } from "./jobs.ts";
import { nameCalls } from "./names.ts";
import { treeCalls } from "./trees.ts";
import { watchEvents, watchFunctions } from "./watchers.ts";

type Functions = { readonly [name: string]: NodeFunction };

/** The functions of `fs` that are known to reach a disk only through the binding. */
const overBinding =
  /^(?:access|close|copyFile|cp|exists|f(?:data)?sync|[fl]?(?:chmod|chown|stat|truncate|utimes)|glob|(?:sym|un|read)?link|(?:mk|rm|read)dir|mkdtemp(?:Disposable)?|open|(?:read|write)v?|(?:read|write|append)File|realpath|rename|rm|statfs)(?:Sync)?$/;

/** A program may replace the classes of streams. */
const streamOf =
  (name: string): NodeFunction =>
  (...args) =>
    Reflect.construct(Reflect.get(builtinOf("fs") as object, name), args);

const patchModule = (label: string, owner: object, functions: Functions): void => {
  const kept = functionsOf(owner).filter((name) => overBinding.test(name));
  patchWhole(label, owner, functions, kept);
};

export const simulateFiles = (): void => {
  const calls = Object.entries({ ...nameCalls, ...contentCalls, ...treeCalls });
  patchWhole("fs", fileBinding, Object.fromEntries(calls.map(([name, call]) => [name, bindingFunction(name, call)])));
  simulateJobs();
  const fs = builtin("fs");
  // Some versions of Node load these on first use.
  for (const name of ["opendir", "opendirSync"]) Object.defineProperty(fs, name, { value: fs[name], writable: true });
  patchModule("fs", fs, {
    ...directoryFunctions,
    ...watchFunctions,
    createReadStream: streamOf("ReadStream"),
    createWriteStream: streamOf("WriteStream"),
  });
  patchModule("fs.promises", builtin("fs/promises"), { opendir: openDirectory, watch: watchEvents });
};
