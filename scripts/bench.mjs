// `npm run bench -- NAME …`: compiles bench/ and runs one of its files in a process of its own, outside the test runner,
// whose module wrapper would halve the figures. Without a name it measures all that docs/reference/performance.md shows.
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { compile, ensureReady, refuse, root } from "./build/setup.mjs";

const folder = join(root, "bench");
const names = existsSync(folder) ? readdirSync(folder).flatMap((file) => /^([a-z-]+)\.ts$/.exec(file)?.[1] ?? []) : [];
const args = process.argv.slice(2);
const [name, ...rest] = args.length === 0 || args[0].startsWith("-") ? ["summary", ...args] : args;
if (!names.includes(name)) refuse(64, `there is no bench "${name}": the benches are ${names.join(", ")}.`);
ensureReady();
if (!compile(["-p", "bench"])) refuse(70, "the benches do not compile, the errors stand above.");
const { status } = spawnSync(process.execPath, [join(root, ".cache", "bench", `${name}.js`), ...rest], {
  cwd: root,
  stdio: "inherit",
});
process.exitCode = status ?? 1;
