import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";

/**
 * Builds a release from the history of this clone, once, and returns its folder. The archives in test/released are
 * bundled in another way than the packages were. Returns undefined if the clone lacks the commit.
 */
export const builtRelease = (commit: string): string | undefined => {
  const sources = resolve(".cache", `sources-${commit}`);
  if (existsSync(join(sources, "dist", ".stamp"))) return sources;
  if (spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`]).status !== 0) return undefined;
  rmSync(sources, { recursive: true, force: true });
  mkdirSync(sources, { recursive: true });
  execFileSync("git", ["archive", "-o", join(sources, "sources.tar"), commit]);
  execFileSync("tar", ["-xf", "sources.tar"], { cwd: sources });
  // A release may not compile with today's dependencies.
  execFileSync("npm", ["ci", "--ignore-scripts", "--silent"], { cwd: sources, stdio: "inherit" });
  // Not `npm run build`, which also builds the site.
  const script = 'process.exit((await import("./scripts/build/setup.mjs")).build() ? 0 : 1)';
  execFileSync(process.execPath, ["--input-type=module", "-e", script], { cwd: sources, encoding: "utf8" });
  return sources;
};
