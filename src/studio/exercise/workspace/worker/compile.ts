// Compiles a hand-in in the page. The command line's compiler is src/course/hand-ins/compile-hand-in.ts.
import ts from "typescript";
import { sizeRefusal } from "../../../../course/lab/exercises/hand-in-imports.ts";
import { declaredExercise } from "../../../../course/textbook/exercise.setup.ts";
import { type Assignment, type Compiled, type Files, handInNames, mainFileOf, resolveIn } from "../assignment.ts";
import { HandInError } from "../hand-in-error.ts";
import { refuseEarlyErrors } from "./early-errors.ts";
import { guardLoops, hoistVariables } from "./transformers.ts";
import { commonOptions, nodesOf, originsOf, placeAt, scriptPathOf, type Unit, unitOf } from "./unit.ts";

/** A line of code, and its place in the source. */
type Line = readonly [code: string, place: string | null];

const specifierOf = (node: ts.Node): ts.Node | undefined => {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return node.moduleSpecifier;
  if (!ts.isCallExpression(node)) return undefined;
  const { expression: called } = node;
  const isImport =
    called.kind === ts.SyntaxKind.ImportKeyword || (ts.isIdentifier(called) && called.text === "require");
  return isImport ? node.arguments[0] : undefined;
};

/** The exercise's file, followed by the files that it imports. */
const unitsOf = (assignment: Assignment, files: Files): readonly Unit[] => {
  const names = new Set([mainFileOf(assignment)]);
  const downloaded = handInNames(assignment, files);
  const units: Unit[] = [];
  for (const name of names) {
    const excess = sizeRefusal([...names].map((one) => files[one]!));
    if (excess !== undefined) throw new HandInError(excess);
    const unit = unitOf(name, files[name]!);
    units.push(unit);
    for (const specifier of nodesOf(unit).map(specifierOf)) {
      if (specifier === undefined || !ts.isStringLiteralLike(specifier)) continue;
      const found = resolveIn(assignment, files, name, specifier.text);
      const place = placeAt(unit, specifier.getStart());
      if (found.kind === "refused") throw new HandInError(found.reason, place);
      if (found.kind === "external") {
        unit.externals.add(specifier.text);
        continue;
      }
      if (!downloaded.includes(found.name))
        throw new HandInError(`the download would lack ${found.name}: import it at the top of the file`, place);
      unit.links.set(specifier.text, found.name);
      names.add(found.name);
    }
  }
  return units;
};

const programOf = (units: readonly Unit[]): ts.Program => {
  const byPath = new Map(units.map((unit) => [unit.script.fileName, unit]));
  const options = {
    ...commonOptions,
    module: ts.ModuleKind.CommonJS,
    allowJs: true,
    noLib: true,
    types: [],
    outDir: "/out",
  };
  return ts.createProgram([...byPath.keys()], options, {
    getSourceFile: (path) => byPath.get(path)?.script,
    resolveModuleNameLiterals: (specifiers, importer) =>
      specifiers.map(({ text }) => {
        const name = byPath.get(importer)!.links.get(text);
        return {
          resolvedModule:
            name === undefined ? undefined : { resolvedFileName: scriptPathOf(name), extension: ts.Extension.Js },
        };
      }),
    fileExists: (path) => byPath.has(path),
    readFile: () => undefined,
    writeFile: () => undefined,
    getDefaultLibFileName: () => "",
    getCurrentDirectory: () => "/",
    getCanonicalFileName: (path) => path,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => "\n",
  });
};

/** The body of a CommonJS module. */
const linesOf = ({ script, places }: Unit, program: ts.Program): readonly Line[] => {
  const output = { code: "", map: "" };
  const write = (path: string, text: string): void => {
    output[path.endsWith(".map") ? "map" : "code"] = text;
  };
  program.emit(script, write, undefined, false, { before: [guardLoops, hoistVariables] });
  const origins = originsOf(output.map);
  return (
    output.code
      .replace(/\n\/\/# sourceMappingURL=.*$/, "")
      // The top level runs before every handler, and this call would be its slowest part.
      .replace('Object.defineProperty(exports, "__esModule", { value: true });', "exports.__esModule = true;")
      .split("\n")
      .map((line, at) => [line, places[origins[at] ?? -1] ?? null])
  );
};

/**
 * A function from the modules to the `TopLevel`. The modules are its argument, so that none of its variables is in their
 * scope, where it could keep a value between handlers.
 */
const linker = (roles: readonly string[]): string => `(modules) => (require, handOver) => {
  const loaded = [];
  const load = (at) => {
    if (loaded[at] === undefined) {
      const { links, run } = modules[at];
      run((specifier) => (links.has(specifier) ? load(links.get(specifier)) : require(specifier)), (loaded[at] = {}));
    }
    return loaded[at];
  };
  const file = load(0);
  handOver({ ${roles.map((role) => `${JSON.stringify(role)}: file[${JSON.stringify(role)}]`).join(", ")} });
}`;

const link = (assignment: Assignment, files: Files): Compiled => {
  const units = unitsOf(assignment, files);
  const program = programOf(units);
  for (const unit of units) refuseEarlyErrors(unit, program);
  if (declaredExercise(files[mainFileOf(assignment)]!) !== assignment.name)
    throw new HandInError(
      `it needs the line \`export const exercise = "${assignment.name}";\`, and no other such line`,
    );
  const glue = (code: string): readonly Line[] => code.split("\n").map((line) => [line, null]);
  const names = units.map(({ name }) => name);
  const modules = units.flatMap((unit) => {
    const links = JSON.stringify([...unit.links].map(([specifier, name]) => [specifier, names.indexOf(name)]));
    return [...glue(`{ links: new Map(${links}), run(require, exports) {`), ...linesOf(unit, program), ...glue("} },")];
  });
  const lines = [
    ...glue(`(() => { "use strict"; return (${linker(assignment.roles)})([`),
    ...modules,
    ...glue("]); })()"),
  ];
  return {
    kind: "compiled",
    code: lines.map(([code]) => code).join("\n"),
    sourceLines: lines.map(([, place]) => place),
    files: Object.fromEntries(names.map((name) => [name, files[name]!])),
    supplied: assignment.mayImport.filter((specifier) => units.some(({ externals }) => externals.has(specifier))),
  };
};

/** Type errors don't stop the compiler. `files` must have the exercise's file. */
export const compile = (assignment: Assignment, files: Files): Compiled => {
  try {
    return link(assignment, files);
  } catch (thrown) {
    if (!(thrown instanceof HandInError)) throw thrown;
    const sentence = `${mainFileOf(assignment)} cannot be loaded: ${thrown.message.replace(/(?<![.?])$/, ".")}`;
    return { kind: "refused", sentence, ...(thrown.place !== undefined && { place: thrown.place }) };
  }
};
