// The parts of the build, in their order. make.mjs builds a part if one of the sources that it `reads` has changed, or
// if a file that it `writes` is missing. Paths are relative to the root, with forward slashes.
import { spawnSync } from "node:child_process";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { filesBelow } from "./files-below.mjs";
import { compile, root } from "./setup.mjs";

/** The sources that write-generated.ts writes. */
export const generated = [
  "catalog/changed-rules.json",
  "syllabus/lesson-index.json",
  "syllabus/lesson-terms.json",
  "syllabus/glossary.json",
].map((name) => `src/course/lab/${name}`);

/** Where the compiler writes a declaration for each source. */
const compilerOutput = ".cache/types";

const isSource = (path) => /\.(tsx?|json|html|css|c|h)$/.test(path) && !/\.test(-d)?\.ts$|\/test-support\//.test(path);

const sources = () => filesBelow("src").filter(isSource);
const built = (pattern) => () => filesBelow("dist").filter((path) => pattern.test(path));

/** The parser and the simulator create much short-lived garbage. */
const nodeOptions = ["--min-semi-space-size=32", "--max-semi-space-size=32", "--single-threaded-gc"];

function runStep(...args) {
  const script = join(root, "scripts", "build", "step.mjs");
  const { status } = spawnSync(process.execPath, [...nodeOptions, script, ...args], {
    cwd: root,
    stdio: ["ignore", 2, 2],
  });
  return status === 0;
}

function generate() {
  // The lab imports these files, and generating them loads the lab. So they begin empty.
  for (const path of generated) if (!existsSync(join(root, path))) writeFileSync(join(root, path), "{}");
  return runStep("generated");
}

const declarationOf = (source) => source.replace(/^src/, compilerOutput).replace(/\.tsx?$/, ".d.ts");
const compiled = () => filesBelow(compilerOutput).filter((path) => path.endsWith(".d.ts"));

/** The compiler neither removes the declaration of a deleted source, nor writes a deleted declaration again. */
function checkTypes() {
  const modules = sources().filter((path) => /\.tsx?$/.test(path));
  const wanted = new Set(modules.map(declarationOf));
  for (const path of compiled()) if (!wanted.has(path)) rmSync(join(root, path));
  if (!compile(["-b"])) return false;
  if ([...wanted].every((path) => existsSync(join(root, path)))) return true;
  rmSync(join(root, compilerOutput), { recursive: true, force: true });
  return compile(["-b"]);
}

const canRunInLessons = (path) => !/^src\/(cli|programs|studio|service\/(client|host|server|wire))\//.test(path);

export const parts = {
  generated: {
    reads: () => [
      ...sources().filter((path) => canRunInLessons(path) && !generated.includes(path)),
      "docs/glossary.md",
    ],
    writes: () => generated,
    make: generate,
  },
  code: {
    reads: sources,
    writes: built(/^dist\/(?!commonjs\/|studio\/(course|editor)\/|.*\.d\.ts(\.map)?$)/),
    make: () => runStep("code"),
  },
  types: {
    reads: sources,
    writes: compiled,
    make: checkTypes,
  },
  declarations: {
    reads: () => compiled().flatMap((path) => [path, `${path}.map`]),
    writes: built(/\.d\.ts(\.map)?$/),
    make: () => runStep("declarations"),
  },
  editor: {
    reads: sources,
    writes: built(/^dist\/studio\/editor\//),
    make: () => runStep("editor"),
  },
  lessons: {
    reads: () => sources().filter(canRunInLessons),
    writes: built(/^dist\/studio\/course\//),
    make: () => runStep("lessons"),
  },
  commonjs: {
    reads: sources,
    writes: built(/^dist\/commonjs\//),
    make: () => runStep("commonjs"),
  },
};
