// Forbids, in the pure folders, library functions whose result is random or depends on the engine or the locale.
import { readFileSync } from "node:fs";
import { matchesGlob } from "node:path";
import ts from "typescript";

interface Override {
  readonly includes: readonly string[];
  readonly linter?: { readonly rules?: { readonly style?: { readonly noRestrictedGlobals?: object } } };
}

const { overrides } = JSON.parse(readFileSync(new URL("../../biome.json", import.meta.url), "utf8")) as {
  readonly overrides: readonly Override[];
};

/** The pure folders are those in which the linter forbids the clock. */
const { includes } = overrides.find(({ linter }) => linter?.rules?.style?.noRestrictedGlobals !== undefined)!;

/** As in the linter, the last pattern that matches decides. `path` begins with `src/`. */
export const isPureSource = (path: string): boolean =>
  includes.findLast((pattern) => matchesGlob(path, pattern.replace(/^!/, "")))?.startsWith("!") === false;

const unsteadyMath = /^(random|a?(sin|cos|tan)h?|atan2|exp|expm1|log(1p|2|10)?|pow|cbrt|hypot)$/;
const localeBound = /^(toLocale(Upper|Lower)Case|toLocale(Date|Time)?String|localeCompare)$/;
const powers: readonly ts.SyntaxKind[] = [
  ts.SyntaxKind.AsteriskAsteriskToken,
  ts.SyntaxKind.AsteriskAsteriskEqualsToken,
];

/** `Math` may appear only before a dot. Otherwise `const { random } = Math` or an alias would bypass the rule. */
function mathComplaint({ parent }: ts.Identifier): string | undefined {
  if (ts.isTypeQueryNode(parent)) return undefined;
  if (!ts.isPropertyAccessExpression(parent)) return "name the member of Math after a dot, so that this check sees it";
  if (!unsteadyMath.test(parent.name.text)) return undefined;
  return "this Math function is random or differs between engines: use Choices, integer tables, or + - * / only";
}

/** Any mention counts, not only a call. */
export function unsteadyResult(node: ts.Node): string | undefined {
  if (ts.isIdentifier(node) && node.text === "Math") return mathComplaint(node);
  if (ts.isPropertyAccessExpression(node) && localeBound.test(node.name.text))
    return "the result depends on the locale: use a locale-independent function";
  const isPower = ts.isBinaryExpression(node) && powers.includes(node.operatorToken.kind);
  return isPower ? "powers differ between engines: multiply, or use a table" : undefined;
}
