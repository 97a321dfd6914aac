// Compiled JavaScript is kept on disk, since a package may have hundreds of ES modules.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { manifestUrl } from "../../tools/package/built-files.ts";
import { codeVersion } from "../../tools/package/code-version.ts";
import { builtMapOf } from "../../tools/user-files/built-map.ts";
import { compileForPrograms, type ProgramFile } from "../../tools/user-files/compile-for-programs.ts";
import { isUsersFile } from "../../tools/user-files/library-imports.ts";
import { packageType } from "../../tools/user-files/module-format.ts";
import { needsCompiler } from "../../tools/user-files/module-path.ts";
import { DiskCache } from "./disk-cache.ts";
import { remembered } from "./remembered.ts";

const cacheBytesMax = 128 << 20;

const cache = remembered(() => new DiskCache("compiled", cacheBytesMax));

const compilerVersions = remembered((): readonly string[] => {
  const manifests = [manifestUrl, createRequire(manifestUrl).resolve("esbuild/package.json")];
  const versions = manifests.map((manifest) => JSON.parse(readFileSync(manifest, "utf8")).version);
  return [...versions, codeVersion(), process.versions.node];
});

/** Some manifests are large, and apply to hundreds of files. */
const rememberedType = remembered(packageType);

/** All that `compileForPrograms` reads for a file of JavaScript. */
const keyOf = (path: string, typeOf: typeof packageType): string =>
  JSON.stringify([
    compilerVersions(),
    path,
    /\.[cm]js$/.test(path) || typeOf(dirname(path)),
    isUsersFile(path) && builtMapOf(path),
    readFileSync(path, "utf8"),
  ]);

/** TypeScript is never cached: its output depends on each tsconfig.json that the compiler finds. */
export const compileCached = (path: string): ProgramFile => {
  if (needsCompiler(path)) return compileForPrograms(path);
  const key = keyOf(path, rememberedType);
  const cached = cache().get(key);
  if (cached !== undefined) return JSON.parse(cached);
  const file = compileForPrograms(path);
  // The compiler reads the files itself, and they may have changed in between.
  if (keyOf(path, packageType) === key) cache().set(key, JSON.stringify(file));
  return file;
};
