import { decode } from "@jridgewell/sourcemap-codec";
import ts from "typescript";
import { HandInError } from "../hand-in-error.ts";

/** One of the student's files, as a JavaScript module without types. */
export interface Unit {
  readonly name: string;
  readonly script: ts.SourceFile;
  /** For each line of the script, its place in the student's file. */
  readonly places: readonly (string | null)[];
  /** The names of the student's files that it imports, by their specifiers. */
  readonly links: Map<string, string>;
  /** The specifiers of its other imports. */
  readonly externals: Set<string>;
}

export const commonOptions: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2023,
  moduleDetection: ts.ModuleDetectionKind.Force,
  newLine: ts.NewLineKind.LineFeed,
  removeComments: true,
  sourceMap: true,
};

export const messageOf = ({ messageText }: ts.Diagnostic): string => ts.flattenDiagnosticMessageText(messageText, " ");

/** For each generated line, the index of the source line in which it begins. */
export const originsOf = (sourceMap: string): readonly (number | undefined)[] =>
  decode(JSON.parse(sourceMap).mappings).map(([first]) => first?.[2]);

export const placeAt = ({ script, places }: Unit, position: number): string | null =>
  places[script.getLineAndCharacterOfPosition(position).line] ?? null;

/** The name under which the compiler knows a unit's script. */
export const scriptPathOf = (name: string): string => `/${name}.js`;

/** Removes the types, and the imports that only types use. Throws a HandInError for a syntax error. */
export const unitOf = (name: string, text: string): Unit => {
  const { outputText, sourceMapText, diagnostics } = ts.transpileModule(text.replace(/^#!.*/, ""), {
    fileName: "file.ts",
    reportDiagnostics: true,
    compilerOptions: { ...commonOptions, module: ts.ModuleKind.ESNext },
  });
  const [error] = diagnostics ?? [];
  if (error !== undefined)
    throw new HandInError(
      messageOf(error),
      `${name}:${error.file!.getLineAndCharacterOfPosition(error.start!).line + 1}`,
    );
  return {
    name,
    script: ts.createSourceFile(scriptPathOf(name), outputText, ts.ScriptTarget.ES2023, true),
    places: originsOf(sourceMapText!).map((line) => (line === undefined ? null : `${name}:${line + 1}`)),
    links: new Map(),
    externals: new Set(),
  };
};

export const nodesOf = ({ script }: Unit): readonly ts.Node[] => {
  const nodes: ts.Node[] = [script];
  for (const node of nodes) node.forEachChild((child) => void nodes.push(child));
  return nodes;
};
