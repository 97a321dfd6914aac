// The packages whose code is part of dist/. All others stay imports.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { root } from "./entries.mjs";

const bundledPackages = [
  // Only the web page needs these.
  "@preact/signals",
  "@preact/signals-core",
  "preact",
  // Only the page of an exercise needs these.
  ...["autocomplete", "commands", "lang-javascript", "language", "lint", "search", "state", "streamparser", "view"].map(
    (name) => `@codemirror/${name}`,
  ),
  ...["common", "highlight", "javascript", "lr"].map((name) => `@lezer/${name}`),
  "@jridgewell/sourcemap-codec",
  "@marijn/find-cluster-break",
  "acorn",
  "acorn-walk",
  "crelt",
  "esbuild-wasm",
  "marked",
  "style-mod",
  "w3c-keyname",
  // The page and the command share the search of the course, and both open zip archives.
  "fflate",
  "minisearch",
  // These consist of many small files, which would slow the start of a command or a replica.
  "commander",
  "long",
  "protobufjs",
  // The library for certificates has only ES modules, which Jest cannot require.
  ...["x509", "utils"].map((name) => `@peculiar/${name}`),
  ...["asym-key", "cms", "csr", "ecc", "pfx", "pkcs8", "pkcs9", "rsa", "schema"].map(
    (name) => `@peculiar/asn1-${name}`,
  ),
  ...["x509", "x509-attr", "x509-post-quantum"].map((name) => `@peculiar/asn1-${name}`),
  "asn1js",
  "tsyringe",
];

/**
 * Matches the imports that stay: those of other packages, but no path, also none with a drive letter. With a function
 * instead, the bundler would call into JavaScript for each import, which takes a second.
 */
export const externalPackages = new RegExp(`^(?![./\\0]|[A-Za-z]:|(?:${bundledPackages.join("|")})(?:/|$))`);

const fontPackage = "@fontsource-variable/inter";

/** The package with the code of "typescript", which is part of the editor's language worker. */
export const compilerPackage = "@typescript/old";

const licenceFiles = {
  [compilerPackage]: ["LICENSE.txt", "ThirdPartyNoticeText.txt"],
  "esbuild-wasm": ["LICENSE.md"],
  minisearch: ["LICENSE.txt"],
  tsyringe: ["LICENSE", "node_modules/tslib/LICENSE.txt"],
};

const licenceOf = (name) =>
  (licenceFiles[name] ?? ["LICENSE"])
    .map((file) => readFileSync(join(root, "node_modules", name, file), "utf8").trim())
    .join("\n\n");

/** The Latin letters of the studio's font. A hosted studio has no other file with their licence. */
export function fontStyle() {
  const font = readFileSync(
    join(root, "node_modules", fontPackage, "files", "inter-latin-wght-normal.woff2"),
    "base64",
  );
  const face = `font-family: Inter; font-weight: 100 900; src: url("data:font/woff2;base64,${font}");`;
  return `/*! ${licenceOf(fontPackage)} */\n@font-face { ${face} }\n`;
}

/** The licences, which must accompany the code. */
export const notices = () =>
  [...bundledPackages, fontPackage, compilerPackage]
    .map((name) => `${name}\n\n${licenceOf(name)}\n`)
    .join(`\n${"-".repeat(80)}\n\n`);

/**
 * Converts a package that is or needs CommonJS to one ES module. The bundler's own conversion offers no `require` for Node's modules in
 * a build that also serves the browser.
 */
async function asModule(path) {
  const js = 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);';
  const options = { bundle: true, write: false, format: "esm", platform: "node", banner: { js }, absWorkingDir: root };
  return (await build({ entryPoints: [path], ...options })).outputFiles[0].text;
}

const converted = new Map();

/** The plugin that loads the bundled packages. Their files are not in this package, so no source map points to them. */
export const packageLoader = {
  name: "bundled-packages",
  load: {
    filter: { id: /node_modules.(protobufjs|@peculiar.x509)/ },
    handler: (id) => converted.getOrInsertComputed(id, () => asModule(id)),
  },
  transform: {
    filter: { id: /node_modules/ },
    handler: (code) => ({ code, map: { mappings: "" } }),
  },
};
