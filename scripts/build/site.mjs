// Writes the studio as a folder for any web server: site/. It has the modules of dist/ that the page loads, minified.

import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import { ImportType, init, parse } from "es-module-lexer";
import { minifySync } from "rolldown/experimental";
import { pageEntries, root } from "./entries.mjs";

const dist = join(root, "dist");
const site = join(root, "site");

await init;

/** The modules that entries load, and those that come later. */
function modulesOf(entries, { lazy }) {
  const found = new Set(entries.map((entry) => join(dist, `${entry}.js`)));
  for (const path of found) {
    const [imports] = parse(readFileSync(path, "utf8"));
    for (const { n: specifier, t: type } of imports)
      if (specifier !== undefined && (lazy || type === ImportType.Static)) found.add(join(dirname(path), specifier));
  }
  return [...found];
}

const minified = (path) => {
  const { code, errors } = minifySync(path, readFileSync(path, "utf8"), { module: true });
  if (errors.length > 0) throw new Error(`${path} could not be minified: ${errors[0].message}`);
  return code;
};

/** Bytes that a browser receives before the first frame. */
export const firstFrameBytes = () =>
  modulesOf(pageEntries, { lazy: false })
    .map(minified)
    .concat(["index.html", "studio.css"].map((name) => readFileSync(join(dist, "studio", name), "utf8")))
    .map((text) => gzipSync(text).length)
    .reduce((sum, bytes) => sum + bytes, 0);

export function writeSite() {
  rmSync(site, { recursive: true, force: true });
  for (const path of modulesOf(pageEntries, { lazy: true })) {
    const to = join(site, relative(dist, path));
    mkdirSync(dirname(to), { recursive: true });
    writeFileSync(to, minified(path));
  }
  copyFileSync(join(dist, "studio", "index.html"), join(site, "index.html"));
  copyFileSync(join(dist, "studio", "studio.css"), join(site, "studio", "studio.css"));
  console.log(`site/ has the studio: ${(firstFrameBytes() / 1_000).toFixed(0)} kB until the first frame, compressed`);
}
