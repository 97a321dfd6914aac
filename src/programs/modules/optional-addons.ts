// npm installs optional native addons unasked, such as the one of BullMQ's msgpackr. Their users fall back to JavaScript.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { remembered } from "./remembered.ts";

const installedFolderOf = (path: string): string | undefined => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0];

const optionalsOf = remembered((folder: string): readonly string[] => {
  const manifest = join(folder, "package.json");
  return existsSync(manifest) ? Object.keys(JSON.parse(readFileSync(manifest, "utf8")).optionalDependencies ?? {}) : [];
});

/** Whether the package of `importer` can do without the addon `specifier`, which is at `path`. Call it outside of a process. */
export const isOptionalAddon = (specifier: string, importer: string, path: string): boolean => {
  const [user, addon] = /^[./]/.test(specifier) ? [] : [installedFolderOf(importer), installedFolderOf(path)];
  if (user === undefined || addon === undefined) return false;
  return optionalsOf(user).includes(specifier) && existsSync(join(addon, "binding.gyp"));
};
