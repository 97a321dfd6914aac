// The functions of `node:module` that packages replace to hook into `require`. Such a hook chooses files and wraps
// exports. It changes no source, so all processes still share the compiled code.
import { isBuiltin } from "node:module";
import { dirname, join, resolve } from "node:path";
import { running } from "../process/simulated-process.ts";
import { builtinPath, preloaderIn, searchFolders } from "./compiled-files.ts";
import { findFrom, findRequired } from "./find-required.ts";

/** The module that calls `require`. Packages such as resolve-from make up one with only these fields. */
export interface Requirer {
  readonly filename?: string | null;
  readonly paths?: readonly string[];
  readonly children?: unknown[];
}

export interface ResolveOptions {
  readonly paths?: readonly string[];
}

export interface RequireHooks {
  _resolveFilename(specifier: string, parent?: Requirer | null, isMain?: boolean, options?: ResolveOptions): string;
  _load(specifier: string, parent?: Requirer | null, isMain?: boolean): unknown;
  _nodeModulePaths(folder: string): string[];
  readonly prototype: { require(this: Requirer, specifier: string): unknown };
}

const findInFolders = (specifier: string, importer: string, folders: readonly string[]): string | undefined => {
  for (const folder of folders) {
    try {
      return findRequired(join(resolve(running().folder, folder), specifier), importer);
    } catch {
      // The next folder may have it.
    }
  }
  return undefined;
};

/** Packages such as module-alias add folders to `module.paths`, before or after the usual ones. */
const findInPaths = (specifier: string, importer: string, paths: readonly string[]): string => {
  const usual = searchFolders(dirname(importer));
  const added = paths.filter((folder) => !usual.includes(folder));
  const leading = added.filter((folder, at) => folder === paths[at]);
  try {
    return findInFolders(specifier, importer, leading) ?? findRequired(specifier, importer);
  } catch (error) {
    const path = findInFolders(specifier, importer, added.slice(leading.length));
    if (path === undefined) throw error;
    return path;
  }
};

export const resolveFilename: RequireHooks["_resolveFilename"] = (specifier, parent, _isMain, options) => {
  if (isBuiltin(specifier)) return specifier;
  if (options?.paths !== undefined) return findFrom(specifier, options.paths);
  const importer = parent?.filename ?? preloaderIn(running().folder);
  const isPath = typeof specifier !== "string" || /^[./]/.test(specifier);
  return isPath ? findRequired(specifier, importer) : findInPaths(specifier, importer, parent?.paths ?? []);
};

/** Gives a process's `Module` the functions. Returns a test of whether the program has replaced one of them. */
export const defineRequireHooks = (
  Module: RequireHooks,
  loadFile: (path: string, parent: Requirer | null) => unknown,
): (() => boolean) => {
  const _load: RequireHooks["_load"] = (specifier, parent = null, isMain = false) => {
    const found = Module._resolveFilename(specifier, parent, isMain);
    // A built-in module resolves to its own name, even if it has a stand-in.
    const isOfNode = builtinPath(found) !== undefined;
    return loadFile(isOfNode ? findRequired(found, parent?.filename ?? preloaderIn(running().folder)) : found, parent);
  };
  const _nodeModulePaths = (folder: string): string[] => [...searchFolders(resolve(running().folder, folder))];
  function require(this: Requirer, specifier: string): unknown {
    return Module._load(specifier, this, false);
  }
  Object.assign(Module, { _resolveFilename: resolveFilename, _load, _nodeModulePaths });
  Module.prototype.require = require;
  return () =>
    Module._resolveFilename !== resolveFilename ||
    Module._load !== _load ||
    Module._nodeModulePaths !== _nodeModulePaths ||
    Module.prototype.require !== require;
};
