// Node's streams look their functions up in `node:fs` at each call, so they work on the simulated disk as they are.
import { builtin } from "../node-internals.ts";
import { type NodeFunction, patch, patchWhole, wrongType } from "../patch.ts";
import { callAsync, callSync, callWithPromise, fileFunctions } from "./call-forms.ts";
import { pathText } from "./descriptors.ts";
import { Directory, FileHandle, gathered, withDescriptor, withReadBuffer } from "./file-handle.ts";
import { lookUp } from "./names.ts";

type Functions = { readonly [name: string]: NodeFunction };

const eachFunction = (suffix: string, adapt: (name: string) => NodeFunction): Functions =>
  Object.fromEntries(Object.keys(fileFunctions).map((name) => [name + suffix, adapt(name)]));

/** The callbacks of these also get the buffer. */
const transfers: ReadonlySet<string> = new Set(["read", "readv", "write", "writev"]);

const withCallback =
  (name: string): NodeFunction =>
  (...given) => {
    const at = given.findLastIndex((argument) => typeof argument === "function");
    if (at < 0 && name !== "close") throw wrongType("cb", "function");
    const [done = () => undefined, rest] = at < 0 ? [undefined, given] : [given[at], given.slice(0, at)];
    const args = name === "read" ? [rest[0], ...withReadBuffer(rest.slice(1))] : rest;
    callAsync(name, args, (error, result) => {
      if (transfers.has(name)) done(error, result ?? 0, args[1]);
      else if (result === undefined) done(error);
      else done(error, result);
    });
  };

const exists = (path: unknown): boolean =>
  (typeof path === "string" || path instanceof URL || path instanceof Uint8Array) && lookUp(path, true) !== undefined;

const listing = (path: unknown, options: unknown): readonly unknown[] => [
  path,
  { ...Object(options), withFileTypes: true },
];

const opendir = async (path: unknown, options?: unknown): Promise<Directory> =>
  new Directory(pathText(path), await callWithPromise("readdir", ...listing(path, options)));

const callbackForms: Functions = {
  ...eachFunction("", withCallback),
  ...eachFunction(
    "Sync",
    (name) =>
      (...args) =>
        callSync(name, args),
  ),
  existsSync: exists,
  exists: (path, done) => callAsync("access", [path], (error) => done(error === null)),
  opendirSync: (path, options) =>
    new Directory(pathText(path), callSync("readdir", listing(path, options)) as unknown[]),
  opendir: (path, ...args) =>
    void opendir(path, args.at(-2)).then((directory) => args.at(-1)(null, directory), args.at(-1)),
};

const descriptorOf = (file: unknown): unknown => (file instanceof FileHandle ? file.fd : file);

const writingFile =
  (name: string): NodeFunction =>
  async (file, data, options) =>
    callWithPromise(name, descriptorOf(file), typeof data === "string" ? data : await gathered(data, options), options);

const promiseForms: Functions = {
  ...eachFunction(
    "",
    (name) =>
      (file, ...args) =>
        callWithPromise(name, descriptorOf(file), ...args),
  ),
  open: async (...args) => new FileHandle(await callWithPromise("open", ...args)),
  opendir,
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
    const create = patch(fs, name, (path, options) => create(path, withDescriptor(options)));
  }
  patchWhole("fs", fs, callbackForms, streams);
  patchWhole("fs.promises", builtin("fs/promises"), promiseForms);
};
