#!/usr/bin/env node
// In a clone, the command installs and builds first. An installed package is prebuilt and has no scripts folder.
import { existsSync } from "node:fs";

// Ignore SIGHUP until `quorate serve` installs its handler. Otherwise it would kill a replica during startup.
if (process.argv[2] === "serve") process.on("SIGHUP", () => undefined);
const setup = new URL("../scripts/build/setup.mjs", import.meta.url);
if (existsSync(setup)) (await import(setup.href)).ensureReady();
await import("../dist/cli/main.js");
