// What the bundles in dist/ have in common.
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parts } from "./parts.mjs";
import { root } from "./setup.mjs";

export const dist = join(root, "dist");

export const output = {
  dir: dist,
  format: "esm",
  // The maps point to src/, which is in the package.
  sourcemap: true,
  sourcemapExcludeSources: true,
  entryFileNames: "[name].js",
  chunkFileNames: "chunks/[name].js",
};

export const inputOf = (names, folder, ending) =>
  Object.fromEntries(
    names.map((name) => {
      const path = join(folder, name + ending);
      return [name, existsSync(path) ? path : `${path}x`];
    }),
  );

/** Removes what an earlier build of a part left, and this one did not write. `names` are relative to dist/. */
export function removeOthers(part, names) {
  const kept = new Set(names.map((name) => `dist/${name}`));
  for (const path of parts[part].writes()) if (!kept.has(path)) rmSync(join(root, path));
}

export const namesOf = (files) => files.map(({ fileName }) => fileName);
