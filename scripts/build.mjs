// `npm run build`, and `prepare`: npm runs it before it packs or publishes, and after a clone or a git dependency is installed.
// With `--site` it also writes the studio as a static folder.
import { ensureReady } from "./build/setup.mjs";

ensureReady();
if (process.argv.includes("--site")) {
  const { writeSite } = await import("./build/site.mjs");
  writeSite();
}
