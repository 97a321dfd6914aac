#!/usr/bin/env node
// In a clone the command sets itself up first; an installed package holds its build and no scripts folder.
import { existsSync } from "node:fs";

// Until `quorate serve` listens to it: SIGHUP would end a replica that is only starting.
if (process.argv[2] === "serve") process.on("SIGHUP", () => undefined);
const setup = new URL("../scripts/build/setup.mjs", import.meta.url);
if (existsSync(setup)) (await import(setup.href)).ensureReady();
await import("../dist/cli/main.js");
