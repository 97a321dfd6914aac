// Node's streams look their functions up in `node:fs` at each call, so they work on the simulated disk as they are.
import { builtin } from "../node-internals.ts";
import { type NodeFunction, patch, patchWhole, refusing, wrongType } from "../patch.ts";
import { callAsync, callSync, callWithPromise, fileFunctions } from "./call-forms.ts";
import { bytesOf } from "./contents.ts";
import { type PathLike, pathText } from "./descriptors.ts";
import { asData, createStream, FileHandle, withReadBuffer } from "./file-handle.ts";
import { lookUp } from "./names.ts";

type Functions = { readonly [name: string]: NodeFunction };

const eachFunction = (suffix: string, adapt: (name: string) => NodeFunction): Functions =>
  Object.fromEntries(Object.keys(fileFunctions).map((name) => [name + suffix, adapt(name)]));

/** The callbacks of these also get the buffer. */
const transfers: ReadonlySet<string> = new Set(["read", "readv", "write", "writev"]);

const onDescriptor = /^(?:f[a-z]+|close|readv?|writev?|(?:read|write|append)File)$/;

/** The forms with a callback throw at once if an argument has the wrong type. */
const checkTypes = (name: string, [file, second]: readonly unknown[]): void => {
  if (typeof file !== "number" || !onDescriptor.test(name)) pathText(file);
  if (["rename", "link", "symlink", "copyFile", "cp"].includes(name)) pathText(second);
  if (["write", "writeFile", "appendFile"].includes(name) && typeof second !== "string") bytesOf(second);
};

const withCallback =
  (name: string): NodeFunction =>
  (...given) => {
    const at = given.findLastIndex((argument) => typeof argument === "function");
    if (at < 0 && name !== "close") throw wrongType("cb", "function");
    const [done = () => undefined, rest] = at < 0 ? [undefined, given] : [given[at], given.slice(0, at)];
    const args = name === "read" ? [rest[0], ...withReadBuffer(rest.slice(1))] : rest;
    checkTypes(name, args);
    callAsync(name, args, (error, result) => {
      if (transfers.has(name)) done(error, result ?? 0, args[1]);
      else if (result === undefined) done(error);
      else done(error, result);
    });
  };

const exists = (path: PathLike): boolean => {
  try {
    return lookUp(path, true) !== undefined;
  } catch {
    // It is not a valid path.
    return false;
  }
};

const poll = "poll with fs.stat, as chokidar does with usePolling";

const callbackForms: Functions = {
  ...eachFunction("", withCallback),
  ...eachFunction(
    "Sync",
    (name) =>
      (...args) =>
        callSync(name, args),
  ),
  watch: refusing("fs.watch", poll),
  watchFile: refusing("fs.watchFile", poll),
  existsSync: exists,
  exists: (path, done) => callAsync("access", [path], (error) => done(error === null)),
};

const descriptorOf = (file: unknown): unknown => (file instanceof FileHandle ? file.fd : file);

const writingFile =
  (name: string): NodeFunction =>
  (file, data, options) =>
    callWithPromise(name, descriptorOf(file), asData(data), options);

const promiseForms: Functions = {
  ...eachFunction(
    "",
    (name) =>
      (file, ...args) =>
        callWithPromise(name, descriptorOf(file), ...args),
  ),
  open: async (...args) => new FileHandle(await callWithPromise("open", ...args)),
  watch: refusing("fs.promises.watch", poll),
  writeFile: writingFile("writeFile"),
  appendFile: writingFile("appendFile"),
};

export const simulateFiles = (): void => {
  const fs = builtin<Record<string, NodeFunction>>("fs");
  // Some versions of Node load these on first use.
  for (const name of ["opendir", "opendirSync"]) Object.defineProperty(fs, name, { value: fs[name], writable: true });
  for (const name of ["realpath", "realpathSync"]) patch(fs[name]!, "native", callbackForms[name]!);
  const streams = ["createReadStream", "createWriteStream"];
  for (const name of streams) {
    const create = patch(fs, name, (path, options) => createStream(create, path, options));
  }
  patchWhole("fs", fs, callbackForms, streams);
  patchWhole("fs.promises", builtin("fs/promises"), promiseForms);
};
