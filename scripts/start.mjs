// `npm start`: builds the clone and runs `quorate up --studio` in this process, so that signals and the exit code need no
// forwarding. The cluster does not wait for the build of the studio, which takes most of the time.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { commandParts, ensureParts, isBuilt, studioParts } from "./build/make.mjs";
import { refuse, root } from "./build/setup.mjs";

async function serveStudioOnceBuilt() {
  process.stderr.write("quorate: building the studio beside the cluster. Its address will follow.\n");
  const script = join(root, "scripts", "build", "build-studio.mjs");
  const builder = spawn(process.execPath, [script], { stdio: ["ignore", 2, 2] });
  process.on("exit", () => builder.kill());
  const [code] = await once(builder, "exit");
  // The builder has printed its errors, and the cluster works without the studio.
  if (code !== 0) return;
  const { serveStudio } = await import("../dist/cli/commands/operate/up-studio.js");
  await serveStudio({ json: process.argv.includes("--json") });
}

const parent = process.ppid;
ensureParts(commandParts);
// If npm exited during the build, the cluster would be left running as an orphan.
if (process.ppid !== parent) refuse(75, "npm was stopped before the cluster was started.");
process.argv.splice(2, 0, "up");
if (isBuilt(studioParts)) process.argv.push("--studio");
else void serveStudioOnceBuilt();
await import("../dist/cli/main.js");
// The builder or its studio would keep this process alive.
process.exit();
