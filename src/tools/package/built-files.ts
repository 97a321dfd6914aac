import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

// The manifest is found through the package's name, since bundling gives the built modules other paths than their
// sources.
const manifestFile = createRequire(import.meta.url).resolve("quorate/package.json");

/** URL of this package's manifest. */
export const manifestUrl: URL = pathToFileURL(manifestFile);

/** A file of this package's build, such as the script of a worker. */
export const builtFile = (path: string): URL => new URL(`dist/${path}`, manifestUrl);
