// `npm run bench -- NAME …`: compiles bench/ and runs one benchmark in a separate process. The test runner's module
// wrapper would halve the results. Without a name, it runs the main parts; bench/README.md lists them all.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { ensureReady } from "./build/make.mjs";
import { compile, refuse, root } from "./build/setup.mjs";

const folder = join(root, "bench");
const names = existsSync(folder) ? readdirSync(folder).flatMap((file) => /^([a-z-]+)\.ts$/.exec(file)?.[1] ?? []) : [];
const args = process.argv.slice(2);
const [name, ...rest] = args.length === 0 || args[0].startsWith("-") ? ["summary", ...args] : args;
if (!names.includes(name)) refuse(64, `there is no bench "${name}": the benches are ${names.join(", ")}.`);
ensureReady();
if (!compile(["-p", "bench"])) refuse(70, "the benchmarks do not compile: see the errors above.");
const { status } = spawnSync(process.execPath, [join(root, ".cache", "bench", `${name}.js`), ...rest], {
  cwd: root,
  stdio: "inherit",
});
process.exitCode = status ?? 1;
