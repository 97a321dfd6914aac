import { readFileSync } from "node:fs";
import { dirname, extname } from "node:path";
import { parse } from "es-module-lexer/minimal";
import { type CompiledModule, compileModule } from "./compile-module.ts";
import { isModulePath, needsCompiler } from "./module-path.ts";
import { type ImportKind, resolveAsTypeScript } from "./resolve-module.ts";

/** An import or `require` with a literal path. */
export interface LiteralImport {
  readonly specifier: string;
  readonly kind: ImportKind;
}

/** In a compiled ES module, `require` has the name `$require$`. A match in a comment only adds a file. */
const requireCall = /\brequire\$?\s*\(\s*(["'`])([^"'`\n]+)\1\s*\)/g;

const importsIn = (code: string): readonly LiteralImport[] => {
  const imports = parse(code)[0].flatMap(({ n: specifier, d: dynamicAt }): LiteralImport[] =>
    specifier === undefined ? [] : [{ specifier, kind: dynamicAt === -1 ? "import-statement" : "dynamic-import" }],
  );
  const requires = code.matchAll(requireCall).map((call) => ({ specifier: call[2]!, kind: "require-call" }) as const);
  return [...imports, ...requires];
};

/** Compiles and resolves users' files, each once. It doesn't notice later edits. */
export class Project {
  readonly #compiled = new Map<string, CompiledModule>();
  readonly #resolved = new Map<string, string | undefined>();

  compile(path: string): CompiledModule {
    return this.#compiled.getOrInsertComputed(path, () => compileModule(path));
  }

  /** The paths of the files that were compiled so far. */
  get compiledFiles(): readonly string[] {
    return [...this.#compiled.keys()];
  }

  compiledSoFar(path: string): CompiledModule | undefined {
    return this.#compiled.get(path);
  }

  resolve(specifier: string, importer: string, kind: ImportKind): string | undefined {
    const folder = dirname(importer);
    const key = [specifier, folder, kind].join("\0");
    return this.#resolved.getOrInsertComputed(key, () => resolveAsTypeScript(specifier, folder, kind));
  }

  /** What a file imports by literal paths, whether or not those imports run. */
  importsOf(path: string): readonly LiteralImport[] {
    if (!isModulePath(path) && extname(path) !== "") return [];
    try {
      return importsIn(needsCompiler(path) ? this.compile(path).source : readFileSync(path, "utf8"));
    } catch {
      // If the file is ever loaded, that reports the error.
      return [];
    }
  }
}
