// Keeps the compiled form of a scenario file up to date. It compares the files' metadata when the page asks, instead of
// watching them: that also works for editors that save by renaming, and on network drives.
import { statSync } from "node:fs";
import { type CompiledFile, digestOf } from "./studio-modules.ts";

/** The file as it is now. Its `version` changes whenever the page would show something else. */
export type FileState = { readonly version: string } & (
  | { readonly kind: "compiled"; readonly file: CompiledFile }
  | { readonly kind: "broken"; readonly sentence: string }
);

/**
 * How many compiled versions are kept. If the newer versions fail, the page still needs the code of the run that it
 * shows.
 */
const versionsMax = 64;
/**
 * A broken file is compiled again after this time even if it seems unchanged, because the error may be in an imported
 * file that no build has listed yet.
 */
const retryMs = 1_000;

const stampOf = (path: string): string => {
  try {
    const { ino, size, mtimeNs, ctimeNs } = statSync(path, { bigint: true });
    return `${ino} ${size} ${mtimeNs} ${ctimeNs}`;
  } catch {
    return "missing";
  }
};

export class ServedFile {
  readonly #compile: () => Promise<CompiledFile>;
  readonly #codeByUrl = new Map<string, string>();
  #inputs: readonly string[] = [];
  #last: { readonly state: FileState; readonly stamps: string; readonly atMs: number } | undefined;
  #pending: Promise<FileState> | undefined;

  constructor(compile: () => Promise<CompiledFile>) {
    this.#compile = compile;
  }

  codeAt(url: string): string | undefined {
    return this.#codeByUrl.get(url);
  }

  /** Compiles the file if it or one of its imports has changed. */
  current(): Promise<FileState> {
    this.#pending ??= this.#refresh().finally(() => {
      this.#pending = undefined;
    });
    return this.#pending;
  }

  async #refresh(): Promise<FileState> {
    // Taken before the build reads the files, so that a save during the build causes another build.
    const stamps = this.#inputs.map(stampOf).join();
    const last = this.#last;
    if (last?.stamps === stamps && (last.state.kind === "compiled" || performance.now() - last.atMs < retryMs))
      return last.state;
    const state = await this.#build();
    this.#last = { state, stamps, atMs: performance.now() };
    return state;
  }

  async #build(): Promise<FileState> {
    try {
      const file = await this.#compile();
      const { url, version } = file.description;
      this.#inputs = file.inputs;
      this.#codeByUrl.delete(url);
      this.#codeByUrl.set(url, file.code);
      if (this.#codeByUrl.size > versionsMax) this.#codeByUrl.delete(this.#codeByUrl.keys().next().value!);
      return { kind: "compiled", version, file };
    } catch (thrown) {
      const sentence = (thrown as Error).message;
      return { kind: "broken", version: digestOf(sentence), sentence };
    }
  }
}
