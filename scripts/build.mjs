// `npm run build`, and npm's `prepare` hook, which runs before packing and after an install in a clone or from git.
// With `--site`, it also installs the generator of the site, and writes site/.
import { ensureReady } from "./build/make.mjs";
import { ensureSiteGenerator } from "./build/setup.mjs";

ensureReady();
if (process.argv.includes("--site")) {
  ensureSiteGenerator();
  const { writeSite } = await import("./site/write-site.mjs");
  await writeSite();
}
