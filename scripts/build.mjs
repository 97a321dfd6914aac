// `npm run build`, and npm's `prepare` hook, which runs before packing and after an install in a clone or from git.
// With `--site`, it also installs the generator of the site, and writes site/.

import { ensureSiteGenerator } from "./build/install.mjs";
import { ensureReady } from "./build/make.mjs";

// `npx quorate` runs the hook too, but the command itself builds only what it needs.
if (process.env.npm_command !== "exec" || process.env.npm_lifecycle_event !== "prepare") ensureReady();
if (process.argv.includes("--site")) {
  ensureSiteGenerator();
  const { writeSite } = await import("./site/write-site.mjs");
  await writeSite();
}
