// The errors for which the command line's bundler refuses a file that parses. Without them, the page would give points
// to a hand-in that the teacher can't load.
import ts from "typescript";
import { HandInError } from "../hand-in-error.ts";
import { messageOf, nodesOf, placeAt, type Unit } from "./unit.ts";

/** TypeScript reports `x === {}` even in JavaScript, where it is legal. */
const comparesWithLiteral = 2839;

const isInFunction = (node: ts.Node): boolean => ts.findAncestor(node, ts.isFunctionLike) !== undefined;

/** Whether an assignment, `++`, `--` or the head of a loop changes `node`, directly or as a part of a pattern. */
const isChanged = (node: ts.Node): boolean => {
  const { FirstAssignment, LastAssignment, PlusPlusToken, MinusMinusToken } = ts.SyntaxKind;
  const { parent } = node;
  if (ts.isPrefixUnaryExpression(parent) || ts.isPostfixUnaryExpression(parent))
    return parent.operator === PlusPlusToken || parent.operator === MinusMinusToken;
  if (ts.isForOfStatement(parent) || ts.isForInStatement(parent)) return parent.initializer === node;
  if (ts.isBinaryExpression(parent))
    return (
      parent.left === node &&
      parent.operatorToken.kind >= FirstAssignment &&
      parent.operatorToken.kind <= LastAssignment
    );
  if (ts.isPropertyAssignment(parent)) return parent.initializer === node && isChanged(parent);
  if (ts.isShorthandPropertyAssignment(parent)) return parent.name === node && isChanged(parent);
  const patterns = [
    ts.isArrayLiteralExpression,
    ts.isObjectLiteralExpression,
    ts.isSpreadElement,
    ts.isSpreadAssignment,
  ];
  return [...patterns, ts.isParenthesizedExpression].some((is) => is(parent)) && isChanged(parent);
};

const variableOf = (name: ts.Identifier, checker: ts.TypeChecker): ts.Symbol | undefined =>
  checker.getShorthandAssignmentValueSymbol(name.parent) ?? checker.getSymbolAtLocation(name);

const isConstant = ({ flags, valueDeclaration }: ts.Symbol): boolean =>
  (flags & ts.SymbolFlags.Alias) !== 0 ||
  (valueDeclaration !== undefined && (ts.getCombinedNodeFlags(valueDeclaration) & ts.NodeFlags.Const) !== 0);

/** The early errors that TypeScript does not report in JavaScript. */
const reasonAgainst = (node: ts.Node, { links }: Unit, checker: ts.TypeChecker): string | undefined => {
  const isAwait = ts.isAwaitExpression(node) || node.kind === ts.SyntaxKind.AwaitKeyword;
  if ((isAwait || ts.isReturnStatement(node)) && !isInFunction(node))
    return `it uses ${isAwait ? "await" : "return"} outside a function`;
  const assigned = ts.isIdentifier(node) && isChanged(node) ? variableOf(node, checker) : undefined;
  if (assigned !== undefined && isConstant(assigned)) return `it assigns to the constant "${assigned.name}"`;
  if (ts.isImportSpecifier(node)) {
    const { text: specifier } = node.parent.parent.parent.moduleSpecifier as ts.StringLiteral;
    const imported = checker.getAliasedSymbol(checker.getSymbolAtLocation(node.name)!);
    if (links.has(specifier) && checker.isUnknownSymbol(imported))
      return `${links.get(specifier)} exports no value "${(node.propertyName ?? node.name).text}"`;
  }
  return undefined;
};

/** The identifiers that the statements of the top level declare, except with `var` or in a pattern. */
const declaredAtTop = (script: ts.SourceFile): readonly ts.Identifier[] =>
  script.statements
    .flatMap((statement): readonly (ts.Node | undefined)[] => {
      if (ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement)) return [statement.name];
      if (!ts.isVariableStatement(statement) || !(statement.declarationList.flags & ts.NodeFlags.BlockScoped))
        return [];
      return statement.declarationList.declarations.map(({ name }) => name);
    })
    .filter((name) => name !== undefined && ts.isIdentifier(name));

/** Throws a HandInError for the first early error of a unit. In a JavaScript file, TypeScript reports no type errors. */
export const refuseEarlyErrors = (unit: Unit, program: ts.Program): void => {
  const error = program.getSemanticDiagnostics(unit.script).find(({ code }) => code !== comparesWithLiteral);
  if (error !== undefined) throw new HandInError(messageOf(error), placeAt(unit, error.start!));
  const refuse = (node: ts.Node, reason: string | undefined): void => {
    if (reason !== undefined) throw new HandInError(reason, placeAt(unit, node.getStart()));
  };
  for (const node of nodesOf(unit)) refuse(node, reasonAgainst(node, unit, program.getTypeChecker()));
  const declared = new Set<string>();
  for (const name of declaredAtTop(unit.script)) {
    if (declared.has(name.text)) refuse(name, `"${name.text}" is declared twice`);
    if (name.text === "require" || name.text === "exports")
      refuse(name, `the name "${name.text}" is reserved: rename it`);
    declared.add(name.text);
  }
};
