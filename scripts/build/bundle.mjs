// Bundles src/ into dist/: a few files that Node loads in a tenth of the time that the modules would take. `--types` bundles the
// declarations too, from what the compiler wrote to .cache/types/.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { fontStyle, isExternal, notices, packageLoader } from "./bundled-packages.mjs";
import { chunkNames } from "./chunks.mjs";
import { markDeprecated } from "./deprecations.mjs";
import { entries, packageVersion, root, typedEntries } from "./entries.mjs";
import { writeEditor } from "./write-editor.mjs";
import { writeLessons } from "./write-lessons.mjs";

const dist = join(root, "dist");

const output = {
  dir: dist,
  format: "esm",
  // The maps point to src/, which is in the package.
  sourcemap: true,
  sourcemapExcludeSources: true,
  entryFileNames: "[name].js",
  chunkFileNames: "chunks/[name].js",
};

const inputOf = (names, folder, ending) =>
  Object.fromEntries(
    names.map((name) => {
      const path = join(folder, name + ending);
      return [name, existsSync(path) ? path : `${path}x`];
    }),
  );

/** Finding and reading package.json would take a twelfth of the time of `kv get`. */
const inlineVersion = {
  name: "inline-version",
  load: {
    filter: { id: /wire.package-version\.ts$/ },
    handler: () => `export const packageVersion = ${JSON.stringify(packageVersion)};`,
  },
};

const bundlerOf = (input, options) =>
  rolldown({
    input,
    cwd: root,
    external: isExternal,
    transform: { target: "es2023" },
    plugins: [packageLoader, inlineVersion],
    // As package.json says of the whole package.
    treeshake: { moduleSideEffects: false },
    ...options,
  });

/** Editors take the docstrings from the declarations, so Node need not read them at each start. */
const writeCode = async (bundler, options) =>
  (await bundler.write({ ...output, comments: { jsdoc: false }, ...options })).output;

const sourcesOf = (names) => inputOf(names, join(root, "src"), ".ts");
const exportedEntries = typedEntries.filter((entry) => /^entries\/[^/]+$/.test(entry));

/** The first pass writes nothing. It shows which modules each entry needs once unused code is removed. */
async function bundleModules() {
  const input = sourcesOf(entries);
  const plain = (await (await bundlerOf(input, { platform: "neutral" })).generate({ format: "esm" })).output;
  const groups = [{ name: chunkNames(plain), debugName: "layers" }];
  // Groups without their dependencies require "allow-extension", under which an entry could get further exports.
  const bundler = await bundlerOf(input, { platform: "neutral", preserveEntrySignatures: "allow-extension" });
  const files = await writeCode(bundler, { codeSplitting: { includeDependenciesRecursively: false, groups } });
  const exportsIn = (chunks, entry) => chunks.find(({ isEntry, name }) => isEntry && name === entry).exports.toSorted();
  for (const entry of exportedEntries)
    assert.deepEqual(
      exportsIn(files, entry),
      exportsIn(plain, entry),
      `${entry} got other exports: a module that it shares needs a layer in chunks.mjs`,
    );
  return files;
}

/** For loaders that cannot require an ES module, such as Jest's. Node can, so a program never gets both copies. */
const bundleCommonJs = async () =>
  writeCode(await bundlerOf(sourcesOf(exportedEntries), { platform: "node" }), {
    format: "cjs",
    strict: true,
    dynamicImportInCjs: false,
    entryFileNames: "commonjs/[name].cjs",
    chunkFileNames: "commonjs/chunks/[name].cjs",
  });

/** Passes on the compiler's maps, so that "go to definition" ends in src/. */
const declarationMaps = {
  name: "declaration-maps",
  load: {
    filter: { id: /\.d\.ts$/ },
    handler: (id) => ({ code: readFileSync(id, "utf8"), map: readFileSync(`${id}.map`, "utf8") }),
  },
};

/**
 * The bundler puts the docstring of a member of a type literal at the end of the previous line, where editors ignore it.
 * Moving it to the member's line keeps the lines of the source map.
 */
const docstringsInPlace = {
  name: "docstrings-in-place",
  generateBundle(_options, files) {
    for (const file of Object.values(files))
      if (file.type === "chunk") file.code = file.code.replace(/(?<=[;{]) (\/\*\*.*\*\/)\n( *)/g, "\n$2$1 ");
  },
};

const isDeclaration = (name) => /\.d\.ts(\.map)?$/.test(name);

async function bundleTypes() {
  const bundle = await rolldown({
    input: inputOf(typedEntries, join(root, ".cache", "types"), ".d.ts"),
    cwd: root,
    external: (id) => isExternal(id) || id === "commander",
    plugins: [declarationMaps, dts({ dtsInput: true, sourcemap: true, tsconfig: false }), docstringsInPlace],
  });
  return (await bundle.write(output)).output;
}

/** Removes what an earlier build left and this one did not write. */
function removeOthers(kept, isOurs) {
  for (const path of readdirSync(dist, { recursive: true, withFileTypes: true })) {
    if (!path.isFile()) continue;
    const name = relative(dist, join(path.parentPath, path.name)).split(sep).join("/");
    if (isOurs(name) && !kept.has(name)) rmSync(join(dist, name));
  }
}

/** The page and its style, with the version of the code that replay strings name. */
function writePage(version) {
  const from = join(root, "src", "studio");
  const page = readFileSync(join(from, "index.html"), "utf8");
  writeFileSync(join(dist, "studio", "index.html"), page.replace('content="unknown"', `content="${version}"`));
  const styles = ["theme.css", "studio.css", "course/course.css", "lesson/lesson.css", "playground/playground.css"].map(
    (name) => readFileSync(join(from, name), "utf8"),
  );
  writeFileSync(join(dist, "studio", "studio.css"), styles.join("\n"));
  const ofExercises = readdirSync(join(from, "exercise"), { recursive: true }).filter((name) => name.endsWith(".css"));
  const exerciseStyles = ofExercises.sort().map((name) => readFileSync(join(from, "exercise", name), "utf8"));
  writeFileSync(join(dist, "studio", "exercise.css"), exerciseStyles.join("\n"));
  writeFileSync(join(dist, "studio", "font.css"), fontStyle());
}

mkdirSync(dist, { recursive: true });
const withTypes = process.argv.includes("--types");
const [modules, commonJs, types] = await Promise.all([
  bundleModules(),
  bundleCommonJs(),
  withTypes ? bundleTypes() : [],
]);
const namesOf = (files) => new Set(files.map(({ fileName }) => fileName));
removeOthers(namesOf([...modules, ...commonJs]), (name) => !isDeclaration(name));
if (withTypes) {
  removeOthers(namesOf(types), isDeclaration);
  for (const entry of exportedEntries) markDeprecated(entry.slice("entries/".length));
}
for (const entry of exportedEntries)
  writeFileSync(join(dist, "commonjs", `${entry}.d.cts`), `export * from "../../${entry}.js";\n`);
writeFileSync(join(dist, "THIRD-PARTY-LICENSES.txt"), notices());
const { codeHash } = await import(pathToFileURL(join(dist, "tools", "package", "code-version.js")).href);
const version = codeHash(join(root, "src"));
writeFileSync(join(dist, "code-version"), version);
writePage(version);
await Promise.all([writeEditor(dist), writeLessons(dist)]);
