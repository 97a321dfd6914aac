// Finds in the sources what each known bug changes: the correct rule, the wrong one, and where the protocol asks for it.
// `quorate run --bug` shows these lines.
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type * as TypeScript from "typescript";
import type { ChangedRule, KnownBug, SourceText } from "../../src/tools/reports/known-bug.ts";
import { changedModules } from "./changed-modules.ts";

// An `import` would first scan the whole compiler for its exports.
const ts: typeof TypeScript = createRequire(import.meta.url)("typescript");

const root = fileURLToPath(new URL("../..", import.meta.url));
const linesMax = 12;

interface Source {
  readonly file: string;
  readonly text: string;
}

interface Parsed extends Source {
  readonly tree: TypeScript.SourceFile;
  readonly nodes: readonly TypeScript.Node[];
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

const sources: readonly Source[] = folders
  .flatMap((folder) => filesIn(`src/${folder}`))
  .map((file) => ({ file, text: readFileSync(join(root, file), "utf8") }));

const nodesIn = (node: TypeScript.Node, all: TypeScript.Node[] = []): readonly TypeScript.Node[] => {
  all.push(node);
  ts.forEachChild(node, (child) => void nodesIn(child, all));
  return all;
};

const parsed = new Map<Source, Parsed>();

const parse = (source: Source): Parsed => {
  if (!parsed.has(source)) {
    const tree = ts.createSourceFile(source.file, source.text, ts.ScriptTarget.ESNext, true);
    parsed.set(source, { ...source, tree, nodes: nodesIn(tree) });
  }
  return parsed.get(source)!;
};

/** The sources that contain a text. Only these are parsed, since parsing all would take seconds of each build. */
const parsedWith = (wanted: string | RegExp): readonly Parsed[] =>
  sources.filter(({ text }) => (typeof wanted === "string" ? text.includes(wanted) : wanted.test(text))).map(parse);

const fileOf = (node: TypeScript.Node): string => node.getSourceFile().fileName;

/** The text of a node with its first column at the margin. */
const textOf = (node: TypeScript.Node): string => {
  const tree = node.getSourceFile();
  const start = node.getStart();
  const lineStart = tree.getLineStarts()[tree.getLineAndCharacterOfPosition(start).line]!;
  const indent = /^ */.exec(tree.text.slice(lineStart))![0];
  const lines = node.getText().split(`\n${indent}`);
  return (lines.length > linesMax ? [...lines.slice(0, linesMax), "…"] : lines).join("\n");
};

type Member = TypeScript.ObjectLiteralElementLike & { readonly name: TypeScript.PropertyName };

/** The member of a name in an object literal, and not in one inside it. */
const memberOf = (node: TypeScript.Node, name: string): Member | undefined =>
  ts.isObjectLiteralExpression(node)
    ? node.properties.find((one): one is Member => one.name !== undefined && one.name.getText() === name)
    : undefined;

const findMember = (within: TypeScript.Node, name: string): Member | undefined => {
  for (const node of nodesIn(within)) {
    const found = memberOf(node, name);
    if (found !== undefined) return found;
  }
  return undefined;
};

interface Declaration {
  readonly file: string;
  readonly node: TypeScript.VariableDeclaration;
}

const sourcesByConstant = new Map<string, Source[]>();
for (const source of sources)
  for (const [, name = ""] of source.text.matchAll(/^(?:export )?const (\w+)/gm))
    sourcesByConstant.getOrInsert(name, []).push(source);

const declarationsOf = (name: string): readonly Declaration[] =>
  (sourcesByConstant.get(name) ?? []).map(parse).flatMap(({ file, tree }) =>
    tree.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => declarationList.declarations)
      .filter((node) => node.name.getText() === name)
      .map((node) => ({ file, node })),
  );

/** The last string literal with this value. Its source may have escaped the quotes. */
const literalOf = (value: string): TypeScript.Node | undefined => {
  const [unescaped = ""] = value.split(/["'`\\\n]/).toSorted((one, other) => other.length - one.length);
  return parsedWith(unescaped)
    .flatMap(({ nodes }) => nodes.filter((node) => ts.isStringLiteralLike(node) && node.text === value))
    .at(-1);
};

/** The call or the object that states a bug: around the text that only this bug has. */
const statementOf = ({ id, change }: KnownBug): TypeScript.Node => {
  let around = literalOf(change)?.parent;
  while (around !== undefined && !ts.isCallExpression(around) && !ts.isObjectLiteralExpression(around))
    around = around.parent;
  if (around === undefined) throw new Error(`the change of ${id} stands in no file as one text`);
  return around;
};

/** The wrong rule: in the statement of the bug, or in the constant that it names. */
const wrongRule = (bug: KnownBug, statement: TypeScript.Node, rule: string): Member => {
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
  readonly rules: TypeScript.Expression;
}

/** The tables of correct rules. */
const tables: readonly Table[] = parsedWith(/: \w+Rules =/).flatMap(({ file, nodes }) =>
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
const correctRule = (bug: KnownBug, statement: TypeScript.Node, rule: string): Table => {
  const texts = () => {
    const scenario = sources.find(({ text }) => text.includes(`id: "${bug.scenario}"`));
    return [statement.getText(), statement.getSourceFile().text, scenario?.text ?? ""];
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

const interfaces = parsedWith(/interface \w+Rules\b/).flatMap(({ tree }) =>
  tree.statements.filter(ts.isInterfaceDeclaration),
);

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
    const line = asks.exec(source.text)?.[0];
    if (line !== undefined) return { file: source.file, text: line.trim() };
  }
  return undefined;
};

const changeOf = (bug: KnownBug, rule: string): ChangedRule => {
  const statement = statementOf(bug);
  const table = correctRule(bug, statement, rule);
  const correct = placeOf(table, rule);
  const about = aboutOf(table, rule);
  const asked = isYesOrNo(correct.text) ? askedAt(table, rule) : undefined;
  return {
    ...(about === undefined ? {} : { about }),
    correct,
    wrong: textOf(wrongRule(bug, statement, rule)),
    ...(asked === undefined ? {} : { asked }),
  };
};

/** A comparison with the name of a bug, `bug === "quorum-2f"`, as protocols have it whose bugs stand in their own code. */
const isNamed =
  (name: string) =>
  (node: TypeScript.Node): node is TypeScript.BinaryExpression =>
    ts.isBinaryExpression(node) && ts.isStringLiteral(node.right) && node.right.text === name;

const isStatement = (node: TypeScript.Node): boolean =>
  ts.isStatement(node) || ts.isVariableDeclaration(node) || ts.isPropertyAssignment(node);

/** The code around the name of a bug, once without the bug and once with it. */
const inlineChange = ({ id }: KnownBug, name: string): ChangedRule => {
  for (const { file, nodes } of parsedWith(`"${name}"`)) {
    const named = /known-bugs/.test(file) ? undefined : nodes.find(isNamed(name));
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
    let around: TypeScript.Node = parent;
    while (!isStatement(around)) around = around.parent;
    const withText = (part: TypeScript.Node): string => textOf(around).replace(parent.getText(), () => part.getText());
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
