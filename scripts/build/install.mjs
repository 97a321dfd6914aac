// Installs the locked packages. Like setup.mjs, it has no dependency and prints only to stderr.
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { refuse, root } from "./setup.mjs";

/** The packages that only tests, gates and the site need. They take three quarters of the time of an installation. */
export const checkingPackages = [
  "@arethetypeswrong/cli",
  "@biomejs/biome",
  "@mermaid-js/tiny",
  "@microsoft/api-extractor",
  "@types/pg",
  "@vitest/coverage-v8",
  "argon2",
  "axe-core",
  "bcrypt",
  "drizzle-orm",
  "express",
  "fast-check",
  "ioredis",
  "knip",
  "liferaft",
  "pg",
  "pino",
  "playwright-core",
  "publint",
  "puppeteer-core",
  "supertest",
  "tsx",
  "typedoc",
  "vitest",
];

const readJson = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));

/** The npm that started us, or else the one on the path; an argument list, not a shell line, wherever that can be. */
function npm(args, options) {
  const cli = process.env.npm_execpath;
  if (cli !== undefined && basename(cli) === "npm-cli.js") return spawnSync(process.execPath, [cli, ...args], options);
  return spawnSync("npm", args, { ...options, shell: process.platform === "win32" });
}

/**
 * Compares the lock file with the one that npm leaves in node_modules when an installation is complete. `isNeeded`
 * receives the path of a package that is absent.
 */
function isInstalled(folder, isNeeded = () => true) {
  const installed = join(folder, "node_modules", ".package-lock.json");
  if (!existsSync(installed)) return false;
  const found = readJson(installed).packages;
  return Object.entries(readJson(folder, "package-lock.json").packages).every(([path, wanted]) => {
    if (path === "") return true;
    const at = found[path];
    // An optional package may be made for another platform.
    if (at === undefined) return wanted.optional === true || !isNeeded(path);
    return at.version === wanted.version && at.integrity === wanted.integrity;
  });
}

function install(folder, what) {
  process.stderr.write(`quorate: installing ${what} (once) …\n`);
  // Without scripts: those of dependencies are not needed, and this package's own is what may have started this. npm hands its
  // options on to scripts: `npm publish --dry-run` would install nothing here.
  const fresh = ["--ignore-scripts", "--no-dry-run", "--no-global", "--no-package-lock-only"];
  const quiet = ["--prefer-offline", "--no-fund", "--no-audit", "--loglevel=error"];
  const done = npm(["ci", "--include=dev", ...fresh, ...quiet], { cwd: folder, stdio: ["ignore", 2, 2] });
  if (done.error !== undefined)
    refuse(69, `npm could not be started (${done.error.message}): install npm beside Node.`);
  if (done.status !== 0) refuse(69, "npm ci failed for the reason above: the package registry must be reachable once.");
}

export function ensureInstalled() {
  if (!isInstalled(root)) install(root, "the packages of package-lock.json");
}

function manifestForBuild() {
  const manifest = readJson(root, "package.json");
  for (const name of checkingPackages) delete manifest.devDependencies[name];
  return manifest;
}

export function hasBuildPackages() {
  const { dependencies, devDependencies } = manifestForBuild();
  const paths = Object.keys({ ...dependencies, ...devDependencies }).map((name) => `node_modules/${name}`);
  return isInstalled(root, (path) => paths.includes(path));
}

/** npm can't omit single packages. So a first installation runs in a folder whose package.json lacks them. */
export function ensureBuildPackages() {
  if (hasBuildPackages()) return;
  if (existsSync(join(root, "node_modules"))) return ensureInstalled();
  const folder = join(root, ".cache", "install");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifestForBuild()));
  cpSync(join(root, "package-lock.json"), join(folder, "package-lock.json"));
  install(folder, "the packages for the build");
  renameSync(join(folder, "node_modules"), join(root, "node_modules"));
  rmSync(folder, { recursive: true });
}

/** The generator has a lock file of its own, so that `npm test` doesn't wait for its installation. */
export function ensureSiteGenerator() {
  const folder = join(root, "scripts", "site");
  if (!isInstalled(folder)) install(folder, "the generator of the site");
}
