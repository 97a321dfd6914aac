import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { undoDepth } from "@codemirror/commands";
import { type Diagnostic, linter } from "@codemirror/lint";
import type { EditorState, Extension } from "@codemirror/state";
import { hoverTooltip, type Tooltip } from "@codemirror/view";
import { type Signal, signal } from "@preact/signals";
import { fetchFile } from "../../course/course-index.ts";
import type { Description, LanguageCalls, Source } from "./worker/messages.ts";
import { editorFile, WorkerClient } from "./worker-client.ts";

const element = (tag: string, text: string): HTMLElement =>
  Object.assign(document.createElement(tag), { textContent: text });

const drawn = ({ signature, docstring }: Description): HTMLElement => {
  const box = Object.assign(element("div", ""), { className: "description" });
  const paragraphs = docstring === "" ? [] : docstring.split(/\n\s*\n/);
  for (const paragraph of paragraphs) {
    const parts = paragraph.split("`").map((part, at) => (at % 2 === 1 ? element("code", part) : part));
    box.appendChild(element("p", "")).append(...parts);
  }
  box.append(element("pre", signature));
  return box;
};

/** CodeMirror's icons for TypeScript's kinds of symbol. Other kinds are variables. */
const icons: { readonly [kind: string]: string } = {
  keyword: "keyword",
  property: "property",
  method: "method",
  function: "function",
  class: "class",
  interface: "interface",
  type: "type",
  string: "text",
};

/** The worker's start takes seconds of a core. Unless the student needs it sooner, the compiler and a first check go first. */
const idleStartMs = 5_000;

/** Completion, type errors and docstrings in the editor. The worker starts when the editor first needs it. */
export class LanguageSupport {
  /** A sentence if the language service has failed, and otherwise empty. */
  readonly notice: Signal<string> = signal("");
  readonly #mayImport: readonly string[];
  #worker: WorkerClient<LanguageCalls> | undefined;
  #configured: Promise<void> | undefined;
  #isClosed = false;

  constructor(mayImport: readonly string[]) {
    this.#mayImport = mayImport;
  }

  /** The extensions for one file. `source` returns its current text and that of the other files. */
  extensions(source: () => Source): Extension {
    return [
      linter(({ state }) => this.#problems(state, source()), { delay: 500 }),
      autocompletion({ override: [(context) => this.#complete(source(), context)] }),
      hoverTooltip((_view, at) => this.#hover(source(), at), { hideOnChange: true }),
    ];
  }

  close(): void {
    this.#isClosed = true;
    this.#worker?.close();
  }

  async #problems(state: EditorState, source: Source): Promise<readonly Diagnostic[]> {
    if (this.#worker === undefined && undoDepth(state) === 0) await new Promise((go) => setTimeout(go, idleStartMs));
    return ((await this.#call("problems", source)) ?? []).map((problem) => ({ ...problem, severity: "error" }));
  }

  async #complete(source: Source, context: CompletionContext): Promise<CompletionResult | null> {
    const word = context.matchBefore(/[\w$]*/)!;
    const isTriggered = /^[A-Za-z_$]/.test(word.text) || context.matchBefore(/[\w$)\]!?]\./) !== null;
    if (!isTriggered && !context.explicit) return null;
    const cursor = { ...source, at: context.pos };
    const found = await this.#call("suggestions", cursor);
    if (found === null) return null;
    const options = found.all.map(({ label, kind, rank }) => ({
      label,
      type: icons[kind] ?? "variable",
      boost: -rank,
      info: async () => {
        const description = await this.#call("describeSuggestion", cursor, label);
        return description && drawn(description);
      },
    }));
    return { from: found.span?.from ?? word.from, options, validFor: /^[\w$]*$/ };
  }

  async #hover(source: Source, at: number): Promise<Tooltip | null> {
    const found = await this.#call("describe", { ...source, at });
    return found && { pos: found.from, end: found.to, above: true, create: () => ({ dom: drawn(found) }) };
  }

  /** Returns null if the call fails, because the editor is usable without its result. */
  async #call<Name extends keyof LanguageCalls>(
    name: Name,
    ...args: Parameters<LanguageCalls[Name]>
  ): Promise<ReturnType<LanguageCalls[Name]> | null> {
    if (this.#isClosed) return null;
    this.#worker ??= new WorkerClient("language-worker.js");
    this.#configured ??= this.#configure(this.#worker);
    await this.#configured;
    try {
      return await this.#worker.call(name, ...args);
    } catch (thrown) {
      if (this.#worker.hasFailed)
        this.notice.value = `Completion and type errors are off, because their worker failed: ${(thrown as Error).message}. Reload the page to get them back.`;
      return null;
    }
  }

  /** The page downloads the declarations, because the worker's policy allows no connection. */
  async #configure(worker: WorkerClient<LanguageCalls>): Promise<void> {
    try {
      const response = await fetchFile(editorFile("declarations.json").href);
      await worker.call("configure", await response.text(), this.#mayImport);
    } catch {
      worker.close("its files could not be loaded");
    }
  }
}
