// Checks the style rules that the compiler and the linter can't. `node scripts/gates/check-style.ts [PATH…]` prints
// one line per finding and exits with 1 if there is any. By default it checks the whole project.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { isPureSource, unsteadyResult } from "./determinism-rule.ts";

const functionLinesMax = 70;
const root = fileURLToPath(new URL("../..", import.meta.url));

interface Finding {
  readonly line: number;
  readonly text: string;
}

function* typescriptFiles(path: string): Generator<string> {
  if (!existsSync(path)) return;
  if (statSync(path).isFile()) return yield path;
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

function nodesOf(source: ts.SourceFile): readonly ts.Node[] {
  const nodes: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    nodes.push(node);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return nodes;
}

/** Says what is wrong with a node, if anything. */
type Rule = (node: ts.Node, source: ts.SourceFile) => string | undefined;

const longFunction: Rule = (node, source) => {
  const lines = isFunction(node) ? ownLines(source, node) : 0;
  if (lines <= functionLinesMax) return undefined;
  return `a function has ${lines} lines, the limit is ${functionLinesMax}: extract a part of it`;
};

const isAssignment = (node: ts.Node): node is ts.BinaryExpression =>
  ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.EqualsToken;

const sortedTexts = ({ elements }: ts.ArrayLiteralExpression | ts.ArrayBindingPattern): string =>
  elements
    .map((element) => element.getText())
    .sort()
    .join();

/** Whether a node is `[a, b] = [x, y]`, in which a reader must count positions. A swap needs that form. */
function isParallel(node: ts.Node): boolean {
  if (!ts.isVariableDeclaration(node) && !isAssignment(node)) return false;
  const target = isAssignment(node) ? node.left : node.name;
  const written = isAssignment(node) ? node.right : node.initializer;
  const value = written !== undefined && ts.isAsExpression(written) ? written.expression : written;
  if (value === undefined || !ts.isArrayLiteralExpression(value) || value.elements.some(ts.isSpreadElement))
    return false;
  if (!ts.isArrayBindingPattern(target) && !ts.isArrayLiteralExpression(target)) return false;
  return sortedTexts(target) !== sortedTexts(value);
}

const denseStatement: Rule = (node) => {
  if (isParallel(node)) return "a parallel assignment: assign one thing per line";
  if (isAssignment(node) && isAssignment(node.right)) return "a chained assignment: assign one thing per line";
  const isComma = ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.CommaToken;
  return isComma ? "a comma operator: do one thing per line" : undefined;
};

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

const waivedTest: Rule = (node) => {
  const waiver = waivedBy(node);
  return waiver && `${waiver} in a test: tests must not be skipped, retried or expected to fail`;
};

const declarations = /^(it|test|describe|suite)$/;
const hooks = /^((before|after|around)(All|Each)|onTest(Finished|Failed))$/;
/** The functions of `node:child_process` and Playwright whose option `timeout` ends the wait of a test. */
const waits = /^((spawn|exec|execFile)(Sync)?|fork|launch|goto|reload|waitFor\w*|(dbl)?click|fill|press|screenshot)$/;

const hasTimeout = (node: ts.Node): boolean =>
  ts.isObjectLiteralExpression(node) && node.properties.some(({ name }) => name?.getText() === "timeout");

/** Options that are not written out could hide a limit. */
const mayHaveTimeout = (node: ts.Node): boolean =>
  !ts.isObjectLiteralExpression(node) || hasTimeout(node) || node.properties.some(ts.isSpreadAssignment);

function setsTimeLimit({ expression, arguments: args }: ts.CallExpression): boolean {
  const [first, second, third] = args;
  const owner = rootName(expression);
  const name = ts.isPropertyAccessExpression(expression) ? expression.name.text : owner;
  if (declarations.test(owner)) return third !== undefined && mayHaveTimeout(second!);
  if (hooks.test(name)) return second !== undefined;
  // Without options, `vi.waitFor` and `vi.waitUntil` give up after a second, which no configuration changes.
  if (owner === "vi") return /^(setConfig|waitFor|waitUntil)$/.test(name);
  if (owner === "expect" && name === "poll") return second !== undefined && mayHaveTimeout(second);
  // Playwright's own limit is 30 seconds.
  if (/^setDefault\w*Timeout$/.test(name)) return first?.getText() !== "configuredLimitMs()";
  return waits.test(name) && args.some(hasTimeout);
}

const ownTimeLimit: Rule = (node) =>
  ts.isCallExpression(node) && setsTimeLimit(node)
    ? "a time limit in a test: only the Vitest configurations set limits; wait with expect.poll or test/support/until.ts"
    : undefined;

function* silencedGates(source: ts.SourceFile): Generator<Finding> {
  for (const [index, line] of source.text.split("\n").entries()) {
    const silenced = /(?:\/\/|\/\*)\s*(@ts-(?:ignore|nocheck)|biome-ignore\S*\s+lint\/style\/noRestricted\S*)/.exec(
      line,
    );
    if (silenced !== null) yield { line: index + 1, text: `${silenced[1]} silences a gate that has no exceptions` };
  }
}

function check(path: string): readonly Finding[] {
  const source = ts.createSourceFile(path, readFileSync(path, "utf8"), ts.ScriptTarget.ES2025, true);
  const isTest = /\.test(-d)?\.tsx?$/.test(path);
  const place = relative(root, path).replaceAll("\\", "/");
  const isShipped = !isTest && /(^|\/)src\//.test(place);
  const isTestCode = isTest || /^test\/|\/test-support\//.test(place);
  const rules = [
    isShipped && longFunction,
    isShipped && denseStatement,
    isShipped && isPureSource(place.replace(/^.*\/(?=src\/)/, "")) && unsteadyResult,
    isTest && waivedTest,
    isTestCode && ownTimeLimit,
  ].filter((rule) => rule !== false);
  const findings = nodesOf(source).flatMap((node) =>
    rules.flatMap((rule) => {
      const text = rule(node, source);
      return text ? [{ line: lineOf(source, node.getStart(source)), text }] : [];
    }),
  );
  return [...findings, ...silencedGates(source)];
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
