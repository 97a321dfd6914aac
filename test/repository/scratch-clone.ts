import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

export interface ScratchClone {
  readonly folder: string;
  /** Runs a script of the clone. `output` is its stdout followed by its stderr. */
  run(...args: string[]): { readonly status: number | null; readonly stdout: string; readonly output: string };
  /** Reverts all changes, and keeps the build. */
  reset(): void;
  remove(): void;
}

/** A repository whose only commit is this working tree. It shares our packages, and has not been built. */
export function scratchClone(): ScratchClone {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "quorate-clone-")));
  const git = (cwd: string, ...args: string[]) => execFileSync("git", args, { cwd, encoding: "utf8" });
  for (const file of git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0"))
    if (file !== "" && existsSync(join(root, file))) cpSync(join(root, file), join(folder, file));
  git(folder, "init", "--quiet");
  appendFileSync(join(folder, ".gitignore"), "/node_modules\n");
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  git(folder, "add", "--all");
  git(folder, "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--quiet", "--message=Start");
  const env = {
    ...process.env,
    INIT_CWD: folder,
    NO_COLOR: "1",
    QUORATE_CAMPAIGN: undefined,
    QUORATE_ROTATION: undefined,
  };
  return {
    folder,
    run(...args) {
      const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8", env });
      return { status, stdout, output: stdout + stderr };
    },
    reset() {
      git(folder, "checkout", "--quiet", ".");
      git(folder, "clean", "--quiet", "--force", "-d");
    },
    remove: () => rmSync(folder, { recursive: true }),
  };
}
