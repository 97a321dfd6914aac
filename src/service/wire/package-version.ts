import { createRequire } from "node:module";

// Resolved by name: modules of a build are bundled, so their paths differ from those of the sources.
const manifest = createRequire(import.meta.url)("quorate/package.json") as { readonly version: string };

/** The version of this package. */
export const packageVersion: string = manifest.version;
