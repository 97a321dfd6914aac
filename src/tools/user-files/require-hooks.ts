import Module, { isBuiltin } from "node:module";
import { isLibraryName, libraryPath } from "./library-imports.ts";

/**
 * Calls `listener` before each `require` of a user's code, also if the module is cached or missing. The module hooks
 * can't do that, since Node skips them if a file in the same folder has required the module before.
 */
export const onRequire = (listener: (specifier: string, importer: string) => void): void => {
  const requireInNode = Module.prototype.require;
  Module.prototype.require = function (this: Module, specifier: string) {
    const isForeign = typeof specifier === "string" && !isBuiltin(specifier) && !isLibraryName(specifier);
    if (isForeign && this?.filename && libraryPath(this.filename, "") === undefined) listener(specifier, this.filename);
    return requireInNode.call(this, specifier);
  };
};
