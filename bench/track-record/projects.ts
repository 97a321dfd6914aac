// Installs the pinned packages, and makes a project for each search. A system imports its package by the ordinary name,
// and the project links that name to one version.
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { root } from "../support/system-costs.ts";
import { aliasOf, type Bug, sources } from "./bugs.ts";

const folder = join(root, ".cache", "track-record");
const packages = join(folder, "node_modules");

/** Node is pinned too: some packages need a new one, and a seed gives the same run only with the same major version. */
export const pinnedNode = join(packages, `node-linux-${process.arch}`, "bin", "node");

export const installPackages = (): void => {
  const lock = readFileSync(join(sources, "package-lock.json"), "utf8");
  const stamp = join(packages, ".installed");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === lock) return;
  for (const file of ["package.json", "package-lock.json", ".npmrc"]) cpSync(join(sources, file), join(folder, file));
  execFileSync("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"], { cwd: folder });
  writeFileSync(stamp, lock);
};

const link = (project: string, name: string, target: string): void => {
  const path = join(project, "node_modules", name);
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(target, path);
};

/** Returns a new folder, which the caller removes. `quorate` is the folder of a built quorate. */
export const makeProject = (bug: Bug, version: string, quorate: string): string => {
  const project = mkdtempSync(join(folder, "project-"));
  cpSync(join(sources, "systems"), project, { recursive: true });
  link(project, bug.package, join(packages, aliasOf(bug.package, version)));
  link(project, "quorate", quorate);
  return project;
};
