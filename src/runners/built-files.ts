import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

// Resolved by name: modules of a build are bundled, so their paths differ from those of the sources.
const manifestFile = createRequire(import.meta.url).resolve("quorate/package.json");

/** URL of this package's manifest. */
export const manifestUrl: URL = pathToFileURL(manifestFile);

/** A file of this package's build, such as the script of a worker. */
export const builtFile = (path: string): URL => new URL(`dist/${path}`, manifestUrl);
