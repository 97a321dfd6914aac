// `npm run build`, and npm's `prepare` hook, which runs before packing and after an install in a clone or from git.
// With `--site`, it also writes the studio as a static site.
import { ensureReady } from "./build/setup.mjs";

ensureReady();
if (process.argv.includes("--site")) {
  const { writeSite } = await import("./build/site.mjs");
  writeSite();
}
