// Brings the parts of the build up to date. Like setup.mjs, it has no dependency and prints only to stderr.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { filesBelow } from "./files-below.mjs";
import { ensureBuildPackages, ensureInstalled, hasBuildPackages } from "./install.mjs";
import { parts } from "./parts.mjs";
import { ensureNode, refuse, root } from "./setup.mjs";

const settings = ["package.json", "package-lock.json", "tsconfig.json", "tsconfig.base.json"];

/** Identifies what a part is made of, and how it is made. */
function fingerprintOf(name) {
  const hash = createHash("sha256");
  for (const path of [...settings, ...filesBelow("scripts/build")]) hash.update(readFileSync(join(root, path)));
  for (const path of parts[name].reads()) {
    const { size, mtimeMs } = statSync(join(root, path));
    hash.update(`${path}\0${size}\0${mtimeMs}\n`);
  }
  return hash.digest("hex");
}

/** A part's stamp has its fingerprint, and then the files that it wrote. */
const stampOf = (name) => join(root, ".cache", "built", name);

function isCurrent(name) {
  if (!existsSync(stampOf(name))) return false;
  const [fingerprint, ...written] = readFileSync(stampOf(name), "utf8").split("\n");
  return written.every((path) => existsSync(join(root, path))) && fingerprint === fingerprintOf(name);
}

function makePart(name) {
  const fingerprint = fingerprintOf(name);
  rmSync(stampOf(name), { force: true });
  if (!parts[name].make()) return false;
  mkdirSync(dirname(stampOf(name)), { recursive: true });
  writeFileSync(stampOf(name), [fingerprint, ...parts[name].writes()].join("\n"));
  return true;
}

function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === "EPERM";
  }
}

/** A lock is empty for a moment while it is written, and forever if the disk was full. */
const emptyLockMsMax = 5_000;

/** A process that was killed while it built leaves its lock behind. */
function isAbandoned(lock) {
  try {
    const holder = Number(readFileSync(lock, "utf8"));
    return holder > 0 ? !isAlive(holder) : Date.now() - statSync(lock).mtimeMs > emptyLockMsMax;
  } catch (error) {
    if (error.code === "ENOENT") return false;
    throw error;
  }
}

/** One build at a time: two commands that are started together would remove each other's output. */
function alone(work) {
  const lock = join(root, ".cache", "building");
  mkdirSync(join(root, ".cache"), { recursive: true });
  for (;;) {
    try {
      writeFileSync(lock, String(process.pid), { flag: "wx" });
      break;
    } catch (error) {
      if (error.code !== "EEXIST") throw error;
    }
    if (isAbandoned(lock)) rmSync(lock, { force: true });
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  }
  try {
    return work();
  } finally {
    rmSync(lock, { force: true });
  }
}

export const isBuilt = (names) => names.every(isCurrent);

/** Builds the named parts, unless they are current. Returns false if one fails. */
export const make = (names) => isBuilt(names) || alone(() => names.every((name) => isCurrent(name) || makePart(name)));

const allParts = Object.keys(parts);

export const commandParts = ["generated", "code"];
export const studioParts = allParts.filter((name) => name !== "commonjs");

export const build = () => make(allParts);

function ensureBuilt(names) {
  if (!make(names)) refuse(70, "the sources of this clone do not compile: see the errors above.");
}

/** Installs all packages, and builds. Ends the process if that fails. */
export function ensureReady(names = allParts) {
  ensureNode();
  ensureInstalled();
  ensureBuilt(names);
}

/** Installs only the packages for the build, and builds. Ends the process if that fails. */
export function ensureParts(names) {
  ensureNode();
  if (!hasBuildPackages()) alone(ensureBuildPackages);
  ensureBuilt(names);
}

/** Installs and builds only what `quorate ARGS` needs, so that it starts soon in a new clone, and after an edit. */
export function ensureReadyFor(args) {
  const servesStudio = args.includes("studio") || args.includes("--studio");
  ensureParts(servesStudio ? studioParts : commandParts);
}
