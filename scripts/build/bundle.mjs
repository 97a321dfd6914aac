// Bundles src/ into dist/: a few files that Node loads in a tenth of the time that the modules would take. `--types` bundles the
// declarations too, from what the compiler wrote to .cache/types/.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { isAbsolute, join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { markDeprecated } from "./deprecations.mjs";
import { entries, root, typedEntries } from "./entries.mjs";
import { writeLessons } from "./write-lessons.mjs";

const dist = join(root, "dist");

/** In the bundle: the bundler's own helpers for syntax that Node 20 lacks, such as `using`, and what only the web page needs. */
const bundled = /^(?:@oxc-project\/runtime\/|preact|@preact\/)/;

/** Other packages and node: modules stay imports. */
const external = (id) => /^[^./\0]/.test(id) && !bundled.test(id) && !isAbsolute(id);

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

/** Preact is bundled into the page. Its files are not in the package, so no source map may point to them. */
const unmappedPackages = {
  name: "unmapped-packages",
  transform: { filter: { id: /node_modules.@?preact/ }, handler: (code) => ({ code, map: { mappings: "" } }) },
};

async function bundleCode(input, platform, options) {
  const bundle = await rolldown({
    input,
    cwd: root,
    platform,
    external,
    transform: { target: "es2023" },
    plugins: [unmappedPackages],
    // As package.json says of the whole package.
    treeshake: { moduleSideEffects: false },
  });
  return (await bundle.write({ ...output, ...options })).output;
}

const sourcesOf = (names) => inputOf(names, join(root, "src"), ".ts");
const exportedEntries = typedEntries.filter((entry) => /^entries\/[^/]+$/.test(entry));

const bundleModules = () => bundleCode(sourcesOf(entries), "neutral");

/** For loaders that cannot require an ES module, such as Jest's. Node can, so a program never gets both copies. */
const bundleCommonJs = () =>
  bundleCode(sourcesOf(exportedEntries), "node", {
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

const isDeclaration = (name) => /\.d\.ts(\.map)?$/.test(name);

async function bundleTypes() {
  const bundle = await rolldown({
    input: inputOf(typedEntries, join(root, ".cache", "types"), ".d.ts"),
    cwd: root,
    external,
    plugins: [declarationMaps, dts({ dtsInput: true, sourcemap: true, tsconfig: false })],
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
  const styles = ["studio.css", "course/course.css", "lesson/lesson.css", "playground/playground.css"].map((name) =>
    readFileSync(join(from, name), "utf8"),
  );
  writeFileSync(join(dist, "studio", "studio.css"), styles.join("\n"));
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
const { codeHash } = await import(pathToFileURL(join(dist, "tools", "package", "code-version.js")).href);
const version = codeHash(join(root, "src"));
writeFileSync(join(dist, "code-version"), version);
writePage(version);
await writeLessons(dist);
