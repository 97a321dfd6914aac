import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { withoutProgress } from "../support/without-progress.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const tsc = join(root, "node_modules/@typescript/native/bin/tsc");

export interface Block {
  readonly language: string;
  /** The file that a block is saved as, or that a `diff` block changes. */
  readonly file: string;
  readonly line: number;
  readonly text: string;
  /** Whether this `text` block shows the output of the preceding `sh` block. */
  readonly isOutput: boolean;
}

export function blocksOf(markdown: string): readonly Block[] {
  return [...markdown.matchAll(/^( *)```(.*)\n([\s\S]*?)^\1```$/gm)].map((match, index) => {
    const [, indent = "", info = "", indented = ""] = match;
    // A block inside a list item is indented.
    const text = indented.replaceAll(new RegExp(`^${indent}`, "gm"), "");
    const [language = "", ...rest] = info.trim().split(" ");
    const named = /^name=([\w./-]+\.(?:ts|[cm]js|sql|json|yml))$/.exec(rest.join(" "))?.[1];
    const line = markdown.slice(0, match.index).split("\n").length;
    return { language, file: named ?? `block${index + 1}.ts`, line, text, isOutput: rest[0] === "output" };
  });
}

function run(args: readonly string[], cwd: string): { readonly status: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
  return { status, output: stdout + withoutProgress(stderr) };
}

/** Creates a folder for a page's blocks. It is inside the package, so `quorate/…` resolves to this clone. */
function folderFor(page: string): string {
  const folder = join(root, ".cache", "docs", basename(page, ".md"));
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const options = {
    composite: false,
    incremental: false,
    isolatedDeclarations: false,
    noUnusedLocals: false,
    declaration: false,
    declarationMap: false,
    sourceMap: false,
    emitDeclarationOnly: false,
    outDir: "js",
    // JavaScript is only parsed: its types are not checked.
    allowJs: true,
    types: ["node"],
  };
  const config = {
    extends: join(root, "tsconfig.base.json"),
    compilerOptions: options,
    include: ["*.ts", "*.mjs"],
    exclude: [],
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
  return folder;
}

function checkCode(folder: string, block: Block): string | undefined {
  const { status, output } = run([join("js", block.file.replace(/ts$/, "js"))], folder);
  return status === 0 ? undefined : `ended with ${status}: ${output}`;
}

/** Replaces each run of `-` lines by the `+` lines after it, as the page tells its reader to, and compiles the result. */
function applyEdit(folder: string, { file, text }: Block): string | undefined {
  const path = join(folder, file);
  let source = existsSync(path) ? readFileSync(path, "utf8") : "";
  const unmarked = (lines: string): string => lines.replaceAll(/^[-+]/gm, "");
  for (const [, removed = "", added = ""] of text.matchAll(/((?:^-.*\n)+)((?:^\+.*\n)*)/gm)) {
    const around = source.split(unmarked(removed));
    if (around.length !== 2) return `removes lines that ${file} does not have exactly once: ${removed}`;
    source = around.join(unmarked(added));
  }
  writeFileSync(path, source);
  const { status, output } = run([tsc, "-p", "."], folder);
  return status === 0 ? undefined : `leaves code that does not compile: ${output}`;
}

const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
  readonly scripts: Readonly<Record<string, string>>;
};

/** What the commands of the last `sh` block printed, for the `text output` block that follows it. */
let printed = "";

/** These run until Ctrl-C or need a cluster or a user's program. `test/e2e/service/readme.slow.test.ts` runs those in the README. */
const clusterCommands: ReadonlySet<string> = new Set([
  "up",
  "setup",
  "serve",
  "studio",
  "kv",
  "lease",
  "lock",
  "elect",
  "compact",
  "status",
  "member",
  "log",
  "auth",
  "certs",
  "snapshot",
  "recover",
  "mark-restored",
  "directory",
  "maelstrom",
]);
/** Cluster commands that have subcommands. */
const commandGroups: ReadonlySet<string> = new Set([
  "auth",
  "setup",
  "kv",
  "lease",
  "member",
  "log",
  "directory",
  "snapshot",
  "maelstrom",
]);
const helpTexts = new Map<string, ReturnType<typeof run>>();

const helpOf = (folder: string, args: readonly string[]): ReturnType<typeof run> => {
  const depth = args[0] === "auth" && ["user", "role", "cert"].includes(args[1] ?? "") ? 3 : 2;
  const command = args.slice(0, commandGroups.has(args[0] ?? "") ? depth : 1);
  const known = helpTexts.get(command.join(" "));
  if (known !== undefined) return known;
  const help = run([join(root, "dist/cli/main.js"), ...command, "--help"], folder);
  helpTexts.set(command.join(" "), help);
  return help;
};

/** Checks that the command and its options exist, without running it. */
function checkClusterCommand(folder: string, command: string, args: readonly string[]): string | undefined {
  const { status, output } = helpOf(folder, args);
  if (status !== 0) return `\`${command}\` is not a command: ${output}`;
  const unknown = args.find((word) => word.startsWith("--") && !output.includes(word));
  return unknown === undefined ? undefined : `\`${command}\`: there is no option ${unknown}`;
}

/** Runs a `quorate` command. For npm, only checks that the script exists: `npm test` would recurse forever. */
function checkCommand(folder: string, line: string): string | undefined {
  const [command = "", comment = ""] = line.split(" # ");
  const [tool, ...args] = command.trim().split(/\s+/);
  if (tool === "npx" && args[0] === "quorate") {
    if (clusterCommands.has(args[1] ?? "")) return checkClusterCommand(folder, command, args.slice(1));
    const expected = Number(/^exit (\d+)/.exec(comment)?.[1] ?? 0);
    const { status, output } = run([join(root, "dist/cli/main.js"), ...args.slice(1)], folder);
    printed += output;
    return status === expected ? undefined : `\`${command}\` ended with ${status} instead of ${expected}: ${output}`;
  }
  const script = tool === "npm" && args[0] === "run" ? args[1] : args[0];
  if (tool === "npm" && script !== undefined && (script in manifest.scripts || script === "install")) return undefined;
  if (tool === "git" || tool === "cd" || tool === ".ci/run") return undefined;
  return `\`${command}\` is not a command that this test knows`;
}

const plainLines = (text: string): string =>
  text
    .split("\n")
    .map((line) => line.trimEnd())
    .join("\n")
    .replace(/^\n+|\n+$/g, "");

/** Checks that the documented output appears in the real output. "…" matches any text. */
function checkOutput(text: string): string | undefined {
  const parts = plainLines(text).split("…");
  const pattern = parts.map((part) => RegExp.escape(part)).join("[\\s\\S]*?");
  return new RegExp(`(?:^|\n)${pattern}(?:\n|$)`).test(plainLines(printed))
    ? undefined
    : `is not what the commands before it print: ${printed}`;
}

function checkJson(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return `is not valid JSON: ${String(error)}`;
  }
}

/** Whether another block or a command loads this block's file, in which case it isn't run separately. */
const isLoadedBy = (blocks: readonly Block[], { file }: Block): boolean =>
  blocks.some(({ language, text }) => text.includes(language === "ts" ? `"./${file}"` : ` ${file}`));

function checkBlock(folder: string, block: Block, blocks: readonly Block[]): readonly string[] {
  switch (block.language) {
    case "ts":
      return isLoadedBy(blocks, block) ? [] : [checkCode(folder, block) ?? []].flat();
    case "js":
      return /\.[cm]js$/.test(block.file)
        ? []
        : ["needs a name, as in `js name=app.mjs`, so that a command can run it"];
    case "diff":
      return [applyEdit(folder, block) ?? []].flat();
    case "sh":
      printed = "";
      return block.text
        .split("\n")
        .filter((line) => line.trim() !== "" && !line.startsWith("#"))
        .flatMap((line) => checkCommand(folder, line) ?? []);
    case "json":
      return [checkJson(block.text) ?? []].flat();
    case "text":
      return block.isOutput ? [checkOutput(block.text) ?? []].flat() : [];
    // The runbook's blocks are run by test/deploy/runbook.slow.test.ts, and those of the page on embedding by
    // test/e2e/service/embedding.slow.test.ts.
    case "bash":
    // The one Python block is run by test/e2e/maelstrom/long-runs.slow.test.ts.
    case "python":
    // A host's `init` runs it.
    case "sql":
    // test/deploy/workflows.slow.test.ts checks the one workflow.
    case "yaml":
    case "mermaid":
      return [];
    default:
      return [
        `has the language "${block.language}": use ts, js, diff, sh, bash, json, sql, python, yaml, mermaid or text`,
      ];
  }
}

/** Finds relative links whose target doesn't exist. */
const brokenLinks = (page: string, markdown: string): readonly string[] =>
  [...markdown.matchAll(/\]\(([^)#\s]+)(?:#[^)\s]*)?\)/g)].flatMap(([, target = ""]) =>
    /^[a-z]+:/.test(target) || existsSync(join(root, dirname(page), target)) ? [] : [`${page} links to ${target}`],
  );

/**
 * Compiles and runs a page's code blocks, and checks its links. Returns one line per problem. Without `runsPrograms`, it
 * only compiles the code and checks the links.
 */
export function checkPage(page: string, { runsPrograms = true } = {}): readonly string[] {
  const markdown = readFileSync(join(root, page), "utf8");
  const blocks = blocksOf(markdown);
  const folder = folderFor(page);
  const code = blocks.filter(({ language }) => language === "ts" || language === "js");
  const data = blocks.filter(({ language, file }) => /^(?:sql|json)$/.test(language) && file.endsWith(`.${language}`));
  for (const { file, text } of [...code, ...data]) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  const compiled = code.length === 0 ? { status: 0, output: "" } : run([tsc, "-p", "."], folder);
  const checked = runsPrograms ? blocks : [];
  const findings = [
    ...checked.flatMap((block) =>
      checkBlock(folder, block, blocks).map((finding) => `${page}:${block.line} ${finding}`),
    ),
    ...brokenLinks(page, markdown),
  ];
  return compiled.status === 0 ? findings : [`${page} does not compile: ${compiled.output}`, ...findings];
}
