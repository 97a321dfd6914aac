import { createRequire } from "node:module";

// Only for code that runs from the sources. The build replaces this module by the version itself.
const manifest = createRequire(import.meta.url)("quorate/package.json") as { readonly version: string };

/** The version of this package. */
export const packageVersion: string = manifest.version;
