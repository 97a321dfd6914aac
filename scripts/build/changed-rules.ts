// Finds in the sources what each known bug changes: the correct rule, the wrong one, and where the protocol asks for it.
// `quorate run --bug` shows these lines.
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import type { ChangedRule, KnownBug, SourceText } from "../../src/tools/reports/known-bug.ts";
import { changedModules } from "./changed-modules.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const linesMax = 12;

interface Source {
  readonly file: string;
  readonly tree: ts.SourceFile;
  readonly nodes: readonly ts.Node[];
}

const filesIn = (folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => /(?<!\.test)\.ts$/.test(path))
    .map((path) => `${folder}/${path.replaceAll("\\", "/")}`)
    .sort();

/** The folders of src/ with protocols and their known bugs. */
const folders = [
  "service/consensus",
  "service/replication",
  "service/store",
  "course/textbook",
  "course/service-scenarios",
];

const readSources = (): readonly Source[] =>
  folders
    .flatMap((folder) => filesIn(`src/${folder}`))
    .map((file) => {
      const text = readFileSync(join(root, file), "utf8");
      const tree = ts.createSourceFile(file, text, ts.ScriptTarget.ESNext, true);
      return { file, tree, nodes: nodesIn(tree) };
    });

const nodesIn = (node: ts.Node, all: ts.Node[] = []): readonly ts.Node[] => {
  all.push(node);
  ts.forEachChild(node, (child) => void nodesIn(child, all));
  return all;
};

const sources = readSources();

const fileOf = (node: ts.Node): string => node.getSourceFile().fileName;

/** The text of a node with its first column at the margin. */
const textOf = (node: ts.Node): string => {
  const tree = node.getSourceFile();
  const start = node.getStart();
  const lineStart = tree.getLineStarts()[tree.getLineAndCharacterOfPosition(start).line]!;
  const indent = /^ */.exec(tree.text.slice(lineStart))![0];
  const lines = node.getText().split(`\n${indent}`);
  return (lines.length > linesMax ? [...lines.slice(0, linesMax), "…"] : lines).join("\n");
};

type Member = ts.ObjectLiteralElementLike & { readonly name: ts.PropertyName };

/** The member of a name in an object literal, and not in one inside it. */
const memberOf = (node: ts.Node, name: string): Member | undefined =>
  ts.isObjectLiteralExpression(node)
    ? node.properties.find((one): one is Member => one.name !== undefined && one.name.getText() === name)
    : undefined;

const findMember = (within: ts.Node, name: string): Member | undefined => {
  for (const node of nodesIn(within)) {
    const found = memberOf(node, name);
    if (found !== undefined) return found;
  }
  return undefined;
};

const declarations = new Map<string, { readonly file: string; readonly node: ts.VariableDeclaration }[]>();
for (const { file, tree } of sources)
  for (const statement of tree.statements.filter(ts.isVariableStatement))
    for (const node of statement.declarationList.declarations) {
      const name = node.name.getText();
      declarations.set(name, [...(declarations.get(name) ?? []), { file, node }]);
    }

const declarationsOf = (name: string) => declarations.get(name) ?? [];

const statements = new Map<string, ts.Node>();
for (const { nodes } of sources)
  for (const node of nodes) if (ts.isStringLiteralLike(node)) statements.set(node.text, node.parent);

/** The call or the object that states a bug: around the text that only this bug has. */
const statementOf = ({ id, change }: KnownBug): ts.Node => {
  let around = statements.get(change);
  while (around !== undefined && !ts.isCallExpression(around) && !ts.isObjectLiteralExpression(around))
    around = around.parent;
  if (around === undefined) throw new Error(`the change of ${id} stands in no file as one text`);
  return around;
};

/** The wrong rule: in the statement of the bug, or in the constant that it names. */
const wrongRule = (bug: KnownBug, rule: string): Member => {
  const statement = statementOf(bug);
  const found = findMember(statement, rule);
  if (found !== undefined) return found;
  for (const node of nodesIn(statement)) {
    if (!ts.isIdentifier(node)) continue;
    for (const { node: declaration } of declarationsOf(node.text)) {
      const inside = findMember(declaration, rule);
      if (inside !== undefined) return inside;
    }
  }
  throw new Error(`${bug.id} changes ${rule}, and no text of it was found`);
};

interface Table {
  readonly file: string;
  /** The name of its interface: `RaftRules`. */
  readonly type: string;
  readonly rules: ts.Expression;
}

/** The tables of correct rules. */
const tables: readonly Table[] = sources.flatMap(({ file, nodes }) =>
  /known-bugs/.test(file)
    ? []
    : nodes.flatMap((node) => {
        if (!ts.isVariableDeclaration(node) || node.initializer === undefined || node.type === undefined) return [];
        const type = node.type.getText();
        return /^\w+Rules$/.test(type) && /Rules$|^re/.test(node.name.getText())
          ? [{ file, type, rules: node.initializer }]
          : [];
      }),
);

const isInTextbook = (file: string): boolean => file.startsWith("src/course/textbook/");

/** Of several tables the one whose type is named where the bug is stated, or where its scenario stands. */
const correctRule = (bug: KnownBug, rule: string): Table => {
  const statement = statementOf(bug);
  const texts = () => {
    const scenario = sources.find(({ tree }) => tree.text.includes(`id: "${bug.scenario}"`));
    return [statement.getText(), statement.getSourceFile().text, scenario?.tree.text ?? ""];
  };
  let having = tables.filter(({ rules }) => memberOf(rules, rule) !== undefined);
  for (const text of having.length > 1 ? texts() : []) {
    const named = having.filter(({ type }) => new RegExp(`\\b${type}\\b`).test(text));
    if (named.length > 0) having = named;
  }
  if (having.length > 1) having = having.filter(({ file }) => isInTextbook(file) === isInTextbook(fileOf(statement)));
  if (having.length === 1) return having[0]!;
  const found = having.map(({ file }) => file).join(", ");
  throw new Error(
    `${bug.id}: the correct ${rule} must stand in one file, and stands in ${found === "" ? "none" : found}`,
  );
};

/** A rule that is a name only stands where that name is declared. */
const placeOf = ({ file, rules }: Table, rule: string): SourceText => {
  const member = memberOf(rules, rule)!;
  const value = ts.isPropertyAssignment(member) ? member.initializer : member.name;
  if (!ts.isIdentifier(value)) return { file, text: textOf(member) };
  const found = declarationsOf(value.text).toSorted(
    (a, b) => Number(dirname(b.file) === dirname(file)) - Number(dirname(a.file) === dirname(file)),
  )[0];
  return found === undefined ? { file, text: textOf(member) } : { file: found.file, text: textOf(found.node) };
};

const interfaces = sources.flatMap(({ tree }) => tree.statements.filter(ts.isInterfaceDeclaration));

/** What the comment at the rule says, as one line. */
const aboutOf = ({ type }: Table, rule: string): string | undefined => {
  const member = interfaces.find(({ name }) => name.text === type)?.members.find((one) => one.name?.getText() === rule);
  const [comment] = member === undefined ? [] : ts.getJSDocCommentsAndTags(member);
  const text = comment === undefined ? undefined : ts.getTextOfJSDocComment(comment.comment as string | undefined);
  return text?.replaceAll(/\s+/g, " ");
};

const isYesOrNo = (text: string): boolean => /(^|: |=> )(true|false),?$/.test(text);

/** The first line of the protocol that asks for a rule. */
const askedAt = ({ file }: Table, rule: string): SourceText | undefined => {
  const asks = new RegExp(`^(?!\\s*(?:[*/]|readonly |\\w+\\(.*\\): )).*(?:\\b${rule}\\(|\\(!?${rule}\\b).*$`, "m");
  const folder = dirname(file);
  const near = sources.filter((one) => dirname(one.file) === folder && !/scenario|known-bugs/.test(one.file));
  for (const source of near.toSorted((a, b) => Number(b.file === file) - Number(a.file === file))) {
    const line = asks.exec(source.tree.text)?.[0];
    if (line !== undefined) return { file: source.file, text: line.trim() };
  }
  return undefined;
};

const changeOf = (bug: KnownBug, rule: string): ChangedRule => {
  const table = correctRule(bug, rule);
  const correct = placeOf(table, rule);
  const about = aboutOf(table, rule);
  const asked = isYesOrNo(correct.text) ? askedAt(table, rule) : undefined;
  return {
    ...(about === undefined ? {} : { about }),
    correct,
    wrong: textOf(wrongRule(bug, rule)),
    ...(asked === undefined ? {} : { asked }),
  };
};

/** A comparison with the name of a bug, `bug === "quorum-2f"`, as protocols have it whose bugs stand in their own code. */
const isNamed =
  (name: string) =>
  (node: ts.Node): node is ts.BinaryExpression =>
    ts.isBinaryExpression(node) && ts.isStringLiteral(node.right) && node.right.text === name;

const isStatement = (node: ts.Node): boolean =>
  ts.isStatement(node) || ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node);

/** The code around the name of a bug, once without the bug and once with it. */
const inlineChange = ({ id }: KnownBug, name: string): ChangedRule => {
  for (const { file, tree, nodes } of sources) {
    const named = /known-bugs/.test(file) || !tree.text.includes(`"${name}"`) ? undefined : nodes.find(isNamed(name));
    if (named === undefined) continue;
    const { parent } = named;
    const place = { file, anchor: named.getText() };
    if (ts.isIfStatement(parent)) return { correct: { ...place, text: "" }, wrong: textOf(parent.thenStatement) };
    // `condition || bug === "name"`: with the bug the condition is always true.
    if (ts.isBinaryExpression(parent))
      return {
        correct: { ...place, text: textOf(parent.left === named ? parent.right : parent.left) },
        wrong: "true",
      };
    if (!ts.isConditionalExpression(parent)) break;
    let around: ts.Node = parent;
    while (!isStatement(around)) around = around.parent;
    const withText = (part: ts.Node): string => textOf(around).replace(parent.getText(), () => part.getText());
    return { correct: { ...place, text: withText(parent.whenFalse) }, wrong: withText(parent.whenTrue) };
  }
  throw new Error(
    `${id}: the changed line is neither a condition nor a choice by "${name}": state it in scripts/build/changed-modules.ts`,
  );
};

const changesOf = (bug: KnownBug): readonly ChangedRule[] => {
  const { bug: name } = bug.rules as { readonly bug?: unknown };
  if (typeof name === "string") return [inlineChange(bug, name)];
  return Object.keys(bug.rules).map((rule) => changeOf(bug, rule));
};

export const changedRulesOf = (bug: KnownBug): readonly ChangedRule[] => changedModules[bug.id] ?? changesOf(bug);
