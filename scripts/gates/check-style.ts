// Checks the style rules that the compiler and the linter can't. `tsx scripts/gates/check-style.ts [FOLDER…]` prints
// one line per finding and exits with 1 if there is any. By default it checks the whole project.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";

const functionLinesMax = 70;
const root = fileURLToPath(new URL("../..", import.meta.url));

interface Finding {
  readonly line: number;
  readonly text: string;
}

function* typescriptFiles(path: string): Generator<string> {
  if (!existsSync(path)) return;
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    const inner = join(path, entry.name);
    if (entry.isDirectory() && !inner.endsWith(join("repository", "gates")) && entry.name !== "node_modules")
      yield* typescriptFiles(inner);
    else if (entry.isFile() && /\.tsx?$/.test(entry.name)) yield inner;
  }
}

const lineOf = (source: ts.SourceFile, position: number): number =>
  source.getLineAndCharacterOfPosition(position).line + 1;

const linesOf = (source: ts.SourceFile, node: ts.Node): number =>
  lineOf(source, node.end) - lineOf(source, node.getStart(source)) + 1;

const isFunction = (node: ts.Node): node is ts.FunctionLikeDeclaration => ts.isFunctionLike(node) && "body" in node;

const hasTable = (literal: ts.ObjectLiteralExpression): boolean =>
  literal.properties.some(({ name }) => name?.getText() === "upon");

/**
 * Whether a function is a module's handler, inside or next to its `upon` table. Handlers are measured separately,
 * because a table of short handlers can be long. Other object literals count in full, so they can't hide long code.
 */
function isHandler(node: ts.Node): boolean {
  const member = ts.isObjectLiteralExpression(node.parent) ? node : node.parent;
  if (!ts.isObjectLiteralElement(member) || !ts.isObjectLiteralExpression(member.parent)) return false;
  return hasTable(member.parent) || isHandler(member.parent);
}

/** The length of a function, counting each nested handler as one line. */
function ownLines(source: ts.SourceFile, node: ts.Node): number {
  let lines = linesOf(source, node);
  const subtract = (inner: ts.Node): void => {
    if (isFunction(inner) && isHandler(inner)) lines -= linesOf(source, inner) - 1;
    else ts.forEachChild(inner, subtract);
  };
  ts.forEachChild(node, subtract);
  return lines;
}

function* longFunctions(source: ts.SourceFile, node: ts.Node): Generator<Finding> {
  if (isFunction(node)) {
    const lines = ownLines(source, node);
    const line = lineOf(source, node.getStart(source));
    if (lines > functionLinesMax) {
      yield { line, text: `a function has ${lines} lines, the limit is ${functionLinesMax}: extract a part of it` };
    }
  }
  const inner: ts.Node[] = [];
  ts.forEachChild(node, (child) => void inner.push(child));
  for (const child of inner) yield* longFunctions(source, child);
}

const testFunctions = /^(it|test|describe|suite|bench|context|ctx|t)$/;
const waivers = /^(skip|only|todo|skipIf|runIf|fails|retry)$/;

/** The identifier at the start of `it.concurrent.skip` or `describe.each(rows)`. */
function rootName(node: ts.Expression): string {
  if (ts.isPropertyAccessExpression(node) || ts.isCallExpression(node)) return rootName(node.expression);
  return ts.isIdentifier(node) ? node.text : "";
}

const waivedBy = (node: ts.Node): string | undefined => {
  if (ts.isPropertyAccessExpression(node) && waivers.test(node.name.text) && testFunctions.test(rootName(node))) {
    return `.${node.name.text}`;
  }
  if (ts.isCallExpression(node) && /^(xit|xtest|xdescribe|fit|fdescribe)$/.test(rootName(node))) {
    return rootName(node);
  }
  if (!ts.isPropertyAssignment(node) || !waivers.test(node.name.getText())) return undefined;
  const call = node.parent.parent;
  const inOptions = ts.isCallExpression(call) && testFunctions.test(rootName(call.expression));
  return inOptions ? node.name.getText() : undefined;
};

function* waivedTests(source: ts.SourceFile, node: ts.Node): Generator<Finding> {
  const waiver = waivedBy(node);
  if (waiver !== undefined) {
    yield {
      line: lineOf(source, node.getStart(source)),
      text: `${waiver} in a test: tests must not be skipped, retried or expected to fail`,
    };
  }
  const inner: ts.Node[] = [];
  ts.forEachChild(node, (child) => void inner.push(child));
  for (const child of inner) yield* waivedTests(source, child);
}

function* silencedGates(source: ts.SourceFile): Generator<Finding> {
  for (const [index, line] of source.text.split("\n").entries()) {
    const silenced =
      /(?:\/\/|\/\*)\s*(@ts-(?:ignore|nocheck)|biome-ignore\S*\s+(?:lint\/plugin|lint\/style\/noRestricted)\S*)/.exec(
        line,
      );
    if (silenced !== null) yield { line: index + 1, text: `${silenced[1]} silences a gate that has no exceptions` };
  }
}

function check(path: string): readonly Finding[] {
  const source = ts.createSourceFile(path, readFileSync(path, "utf8"), ts.ScriptTarget.ES2023, true);
  const isTest = /\.test(-d)?\.tsx?$/.test(path);
  const place = relative(root, path).replaceAll("\\", "/");
  const isShipped = !isTest && /(^|\/)src\//.test(place);
  return [
    ...(isShipped ? longFunctions(source, source) : []),
    ...(isTest ? waivedTests(source, source) : []),
    ...silencedGates(source),
  ];
}

const folders = process.argv.length > 2 ? process.argv.slice(2) : ["src", "test", "bench", "scripts"];
const paths = folders.flatMap((folder) => [...typescriptFiles(join(root, folder))]).sort();
const findings = paths.flatMap((path) =>
  check(path).map(({ line, text }) => `${relative(root, path)}:${line} ${text}`),
);
// Fail if no file was checked, so that a mistyped path doesn't pass.
if (paths.length === 0) findings.push(`no TypeScript file in ${folders.join(", ")}`);
for (const finding of findings) console.error(finding);
console.log(`style: ${paths.length} files, ${findings.length} findings`);
process.exitCode = findings.length > 0 ? 1 : 0;
