// The test files, and the Vitest project of each. Paths are relative to the root and have forward slashes.
import { existsSync, statSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { filesBelow } from "../build/files-below.mjs";
import { refuse, root } from "../build/setup.mjs";

export const fromRoot = (path) => relative(root, resolve(root, path)).replaceAll(sep, "/");

/** A file, or all files below a folder. */
export const filesIn = (path) => (statSync(join(root, path)).isDirectory() ? filesBelow(path) : [path]);

/** The judges have a runner of their own, and the examples of the gates are not tests. */
const isTest = (file) => file.endsWith(".test.ts") && !/^test\/(judges|repository\/gates)\//.test(file);

export const testFiles = () => ["src", "test"].flatMap(filesIn).filter(isTest);

const foldersOnNode = [
  ...["host", "wire", "client", "server"].map((name) => `service/${name}`),
  ...["child-processes", "errors", "maelstrom", "package", "real-processes", "user-files", "workers"].map(
    (name) => `tools/${name}`,
  ),
  ...["programs", "course/hand-ins", "entries/testing", "cli"],
];

/** Whether a source or test belongs to the project "pure", whose tests start no process and don't load dist/. */
export const isPure = (file) =>
  file.startsWith("src/") && !foldersOnNode.some((folder) => file.startsWith(`src/${folder}/`));

const startsCommands = (test) =>
  /^(src\/(?!service\/host\/)|test\/(repository|e2e\/cli|exercises|conformance|determinism|programs|attacks|course|track-record)\/)/.test(
    test,
  );

/** These flood a replica, whose calls would time out if other tests took its CPU time too. */
const makesLoad = (test) => /^test\/e2e\/service\/(etcd\/(http2-exhaustion|overload)|many-waiters)\./.test(test);

export function projectOf(test) {
  if (isPure(test)) return "pure";
  if (test.startsWith("test/web/")) return "web";
  if (makesLoad(test)) return "load";
  return startsCommands(test) ? "commands" : "processes";
}

/** Whether `npm test` runs a test file. */
export const isFast = (test) => !test.endsWith(".slow.test.ts") && projectOf(test) !== "web";

/** These need Wine, etcd, Kubernetes, Prometheus, systemd, network namespaces, or several versions of Node, of package managers or of packages. */
export const needsLargeTools = (test) =>
  /^test\/(deploy\/(?!workflows|runbook)|windows\/|track-record\/|programs\/like-linux\/real\.|e2e\/etcd\/(differential|real-etcd)\.|repository\/(installing|campaign-examples)\.)/.test(
    test,
  );

/** Each of its tests keeps all cores busy, so they would make a slice twice as long as others. */
export const needsAllCores = (test) => test === "test/web/exercise-scores.test.ts";

/** Resolves an argument of a script. `usage` says what else the script takes. */
export function namedPath(arg, usage = "Name files or folders.") {
  if (arg.startsWith("--")) refuse(64, `there is no option ${arg}. ${usage}`);
  // npm runs scripts in the package root. INIT_CWD is the user's working directory.
  const path = resolve(process.env.INIT_CWD ?? ".", arg);
  if (!existsSync(path)) refuse(64, `there is no file or folder ${path}.`);
  if (fromRoot(path).split("/")[0] === "..") refuse(64, `${path} is outside of this repository.`);
  return fromRoot(path);
}
