// Bundles src/ into dist/: a few files that Node loads in a tenth of the time that the modules would take. `--types` bundles the
// declarations too, from what the compiler wrote to .cache/types/.

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { compactCode } from "./compact-code.mjs";
import { markDeprecated } from "./deprecations.mjs";
import { entries, root, typedEntries } from "./entries.mjs";
import { shippedMap } from "./source-maps.mjs";

const dist = join(root, "dist");

/** In the bundle: the bundler's own helpers for syntax that Node 20 lacks, such as `using`, and what only the web page needs. */
const bundled = /^(?:@oxc-project\/runtime\/|preact|@preact\/)/;

/** Other packages and node: modules stay imports. */
const external = (id) => /^[^./\0]/.test(id) && !bundled.test(id) && !isAbsolute(id);

const output = {
  dir: dist,
  format: "esm",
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

/** The line on which a text begins, from 1. A rule stands in an interface as well, as `readonly`. */
const lineOf = (file, text) => {
  const lines = readFileSync(join(root, file), "utf8").split("\n");
  const [first] = text.split("\n");
  return lines.findIndex((line) => line.includes(first) && !/^\s*readonly /.test(line)) + 1;
};

/** Says where the rules stand that known bugs change. An edit above them moves them, so the sources do not keep the lines. */
const lineNumbers = {
  name: "line-numbers",
  transform: {
    filter: { id: /src.lab.changed-rules\.json$/ },
    handler: (json) => ({
      code: JSON.stringify(JSON.parse(json), (_key, value) =>
        typeof value?.file === "string"
          ? { file: value.file, line: lineOf(value.file, value.anchor ?? value.text), text: value.text }
          : value,
      ),
      map: { mappings: "" },
    }),
  },
};

const serviceIndex = join(root, "src", "service", "index.ts");
const serviceFacade = "\0service";

/** An entry keeps all its exports. If the index of the service were one, a client that imports from it would load the server. */
const serviceEntry = {
  name: "service-entry",
  resolveId: { filter: { id: /^\0service$/ }, handler: (id) => id },
  load: { filter: { id: /^\0service$/ }, handler: () => `export * from ${JSON.stringify(serviceIndex)};` },
};

/** Small modules that most entries share: each would be a file of its own, since each has another set of users. */
const groups = Object.entries({
  basics: "model/(activity|assert|by-key|edit-distance|ids|system-model|trace-event)",
  plain: "model/(check-argument|shape|plain/(clone|decode|encode|equal|freeze|hash))",
  files: "node/(errors|security/(credentials|member-name)|storage/(directory-lock|node-files|socket-file-lock))",
  configuration: "service/(cluster-file|json-file|replica-configuration)",
}).map(([name, paths]) => ({ name, test: new RegExp(`src/${paths}\\.ts$`.replaceAll("/", "[\\\\/]")) }));

async function bundleCode() {
  const bundle = await rolldown({
    input: { ...inputOf(entries, join(root, "src"), ".ts"), "service/index": serviceFacade },
    cwd: root,
    platform: "neutral",
    external,
    transform: { target: "es2023" },
    plugins: [lineNumbers, serviceEntry],
    // As package.json says of the whole package.
    treeshake: { moduleSideEffects: false },
  });
  const written = { ...output, comments: { jsdoc: false }, sourcemap: "hidden", codeSplitting: { groups } };
  const chunks = (await bundle.generate(written)).output.filter(({ type }) => type === "chunk");
  return chunks.flatMap(writeChunk);
}

/** Writes a chunk and its source map, and returns their names. */
function writeChunk({ fileName, code, map }) {
  const path = join(dist, fileName);
  const shipped = shippedMap(path, map);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(
    path,
    shipped === undefined ? compactCode(fileName, code) : `${code}//# sourceMappingURL=${basename(path)}.map\n`,
  );
  if (shipped === undefined) return [{ fileName }];
  writeFileSync(`${path}.map`, shipped);
  return [{ fileName }, { fileName: `${fileName}.map` }];
}

async function bundleTypes() {
  const bundle = await rolldown({
    input: inputOf(typedEntries, join(root, ".cache", "types"), ".d.ts"),
    cwd: root,
    external,
    plugins: [dts({ dtsInput: true, tsconfig: false })],
  });
  return (await bundle.write({ ...output, chunkFileNames: "chunks/[name].js" })).output;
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
  copyFileSync(join(from, "studio.css"), join(dist, "studio", "studio.css"));
}

mkdirSync(dist, { recursive: true });
const withTypes = process.argv.includes("--types");
const [code, types] = await Promise.all([bundleCode(), withTypes ? bundleTypes() : []]);
const namesOf = (files) => new Set(files.map(({ fileName }) => fileName));
removeOthers(namesOf(code), (name) => !name.endsWith(".d.ts"));
if (withTypes) {
  removeOthers(namesOf(types), (name) => name.endsWith(".d.ts"));
  for (const entry of typedEntries) if (entry.startsWith("entries/")) markDeprecated(entry.slice("entries/".length));
}
const { codeHash } = await import(pathToFileURL(join(dist, "cli", "code-version.js")).href);
const version = codeHash(join(root, "src"));
writeFileSync(join(dist, "code-version"), version);
writePage(version);
