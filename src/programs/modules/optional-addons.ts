// npm installs optional native addons unasked, such as the one of BullMQ's msgpackr. Their users fall back to JavaScript.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { installedPackageOf, manifestOf } from "../../tools/user-files/package-sources.ts";
import { current, perProcess } from "../process/simulated-process.ts";
import { remembered } from "./remembered.ts";
import { standInAdviser } from "./stand-in-advice.ts";

/** Whether the package of `importer` can do without the addon `specifier`, which is at `path`. Call it outside of a process. */
export const isOptionalAddon: (specifier: string, importer: string, path: string) => boolean = remembered(
  (specifier, importer, path) => {
    if (/^[./]/.test(specifier)) return false;
    const user = installedPackageOf(importer);
    const addon = installedPackageOf(path);
    if (user === undefined || addon === undefined) return false;
    return (
      Object.hasOwn(manifestOf(user)["optionalDependencies"] ?? {}, specifier) && existsSync(join(addon, "binding.gyp"))
    );
  },
);

const reason = "it is a native addon, which is not simulated";

/** The file that has most recently asked for such an addon. */
const lacking = perProcess(() => ({ importer: "" }));

export const missingAddon = (specifier: string, importer: string): Error => {
  lacking().importer = importer;
  return Object.assign(new Error(`Cannot find module '${specifier}': ${reason}`), { code: "MODULE_NOT_FOUND" });
};

/** Appends how to replace the package that lacks its addon. */
export const withAddonAdvice = (refusal: string): string =>
  current.process === null ? refusal : standInAdviser()(refusal, lacking().importer);

/** Whether a program has failed for lack of such an addon. Packages often quote the error in one of their own, or give it as a cause. */
export const tellsOfMissingAddon = (error: unknown, causesMax = 8): boolean => {
  const { message = error, cause } = Object(error);
  if (typeof message === "string" && message.includes(reason)) return true;
  return cause !== undefined && causesMax > 0 && tellsOfMissingAddon(cause, causesMax - 1);
};
