import { DistinctNames } from "./distinct-names.ts";
import { characterOf, orderedSet } from "./edn-values.ts";
import { type Form, FormScanner } from "./form-scanner.ts";
import { contentText } from "./key-names.ts";
import { eventFields } from "./record-fields.ts";
import type { SourceText } from "./source-text.ts";

const number = /[+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?(?:\/\d+)?[NM]?(?=[\s,;()[\]{}"]|$)/y;
const hexNumber = /[+-]?0[xX][0-9a-fA-F]+(?=[\s,;()[\]{}"]|$)/y;
const symbol = /[^\s,;()[\]{}"\\@^`~]+/y;
/** Matches a float with an integer value. In EDN, `1.0` and `1` are different values. */
const wholeFloat = /\d(?:\.0*|[eE]\+?\d+)(?=[\s,;()[\]{}"]|$)/;
const words: { readonly [name: string]: boolean | null } = { true: true, false: false, nil: null };

/**
 * Keywords that name transaction operations. They are registered with `DistinctNames` first, so that they always keep
 * their plain spelling.
 */
const functions: readonly string[] = ["append", "r", "w", "read", "write", "get", "put", "send", "poll"];

/**
 * The event fields whose values the checkers compare. In these fields, distinct EDN values such as `:a` and `"a"` must
 * stay distinct after parsing.
 */
const comparedFields: ReadonlySet<unknown> = new Set(["value", "key", "input", "output"]);

/**
 * Parses EDN, Clojure's data notation. Keywords and symbols become strings; vectors, lists and sets become arrays; maps
 * become objects. Tags are skipped. Values that differ in EDN remain different.
 */
class EdnReader extends FormScanner {
  readonly #names = new DistinctNames();
  readonly #fields = new DistinctNames();
  /**
   * Records whether each whole number first appeared as a float (`1.0`) or as an integer (`1`). Undefined if the text
   * has no such float.
   */
  readonly #isFloat: Map<number, boolean> | undefined;
  /** True while parsing one of the `comparedFields`. */
  #isCompared = false;

  constructor(source: SourceText) {
    super(source);
    for (const name of functions) this.#names.of("keyword", name);
    this.#isFloat = wholeFloat.test(source.text) ? new Map() : undefined;
  }

  protected override skip(): void {
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code === 32 || code === 10 || code === 13 || code === 9 || code === 44 || code === 12) this.at++;
      else if (code === 59) this.#skipLine();
      else if (code === 35 && this.text[this.at + 1] === "_") this.#discard();
      else if (code === 94) this.#discardMetadata();
      else return;
    }
  }

  protected override read(): unknown {
    const first = this.text[this.at];
    switch (first) {
      case '"':
        return this.#named("text", this.readString());
      case "{":
        return this.nested(() => this.#map());
      case "[":
      case "(":
        return this.nested(() => this.#list(this.closings[first]!));
      case ":":
        this.at++;
        return this.#named("keyword", this.#symbol("a keyword"));
      case "#":
        return this.#dispatched();
      case "\\":
        return this.#named("character", this.#character());
      default:
        return this.#scalar();
    }
  }

  /** Parses the event value that starts at `offset`, and returns it with its end offset. */
  valueAt(offset: number): { readonly value: unknown; readonly end: number } {
    this.at = offset;
    this.#isCompared = true;
    this.skip();
    return { value: this.read(), end: this.at };
  }

  #named(kind: string, text: string): string {
    return this.#isCompared ? this.#names.of(kind, text) : text;
  }

  #skipLine(): void {
    const end = this.text.indexOf("\n", this.at);
    this.at = end < 0 ? this.text.length : end;
  }

  #discard(): void {
    this.at += 2;
    this.skip();
    this.nested(() => this.read());
  }

  /** Skips `^metadata`, which precedes the value it annotates. */
  #discardMetadata(): void {
    this.at++;
    this.skip();
    this.nested(() => this.read());
  }

  #symbol(what: string): string {
    symbol.lastIndex = this.at;
    const name = symbol.exec(this.text)?.[0];
    if (name === undefined) throw this.source.expected(what, this.at);
    this.at += name.length;
    return name;
  }

  #scalar(): unknown {
    const digits = this.#match(number);
    if (digits !== undefined) return this.#number(digits.replace(/[NM]$/, ""));
    const hex = this.#match(hexNumber);
    if (hex !== undefined) return this.#number(`${hex.startsWith("-") ? "-" : ""}${BigInt(hex.replace(/^[+-]/, ""))}`);
    const name = this.#symbol("a value");
    return Object.hasOwn(words, name) ? words[name] : this.#named("symbol", name);
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  #number(digits: string): number | string {
    const value = digits.includes("/") ? digits : this.numberOf(digits);
    if (typeof value === "string") return this.#named("number", value);
    if (this.#isFloat === undefined || !this.#isCompared || !Number.isInteger(value)) return value;
    const isFloat = /[.eE]/.test(digits);
    const first = this.#isFloat.get(value);
    if (first === undefined) this.#isFloat.set(value, isFloat);
    return first === undefined || first === isFloat
      ? value
      : this.#names.of("number", isFloat ? `${value}.0` : `${value}`);
  }

  #character(): string {
    const { text, length } = characterOf(this.text.slice(this.at + 1, this.at + 11));
    this.at += 1 + length;
    return text;
  }

  /** Parses a form that starts with "#": a set, a regex, a number such as ##Inf, a namespaced map or a tagged value. */
  #dispatched(): unknown {
    const next = this.text[this.at + 1] ?? "";
    this.at++;
    if (next === "{") return this.nested(() => orderedSet(this.#list("}")));
    if (next === '"') return this.#named("pattern", this.#pattern());
    if (next === "#") return this.#named("number", this.#symbol("a number such as ##Inf"));
    if (next === ":") return this.nested(() => this.#mapOfNamespace());
    if (next === "<") return this.#unreadable();
    if (next === "'") return this.#named("symbol", this.#symbol("a symbol"));
    if (!/[a-zA-Z]/.test(next)) throw this.source.expected("an EDN value", this.at - 1);
    const tag = this.#symbol("a tag");
    this.skip();
    if (this.text[this.at] === '"') return this.#named(tag, this.readString());
    return this.nested(() => this.read());
  }

  /** Parses a regex literal, keeping its backslashes. */
  #pattern(): string {
    const start = this.at + 1;
    for (let at = start; at < this.text.length; at++) {
      if (this.text[at] === "\\") at++;
      else if (this.text[at] === '"') {
        this.at = at + 1;
        return this.text.slice(start, at);
      }
    }
    throw this.source.error("this pattern has no closing quote", start - 1);
  }

  /** Parses an object as old Clojure versions print it: #<TimeoutException …>. */
  #unreadable(): string {
    const start = this.at;
    const end = this.text.indexOf(">", start);
    if (end < 0) throw this.source.error('expected ">" for the "#<" that opens here', start - 1);
    this.at = end + 1;
    return this.text.slice(start, this.at);
  }

  #list(closing: string): readonly unknown[] {
    const values: unknown[] = [];
    const start = this.at++;
    for (;;) {
      this.skip();
      if (this.text[this.at] === closing) break;
      this.#expectMore(start, closing);
      values.push(this.read());
    }
    this.at++;
    return values;
  }

  #mapOfNamespace(): object {
    this.at++;
    const namespace = this.#symbol("a namespace").replace(/^:/, "");
    this.skip();
    if (this.text[this.at] !== "{") throw this.source.expected("a map after its namespace", this.at);
    return this.#map(`${namespace}/`);
  }

  #map(namespace = ""): object {
    const map: { [key: string]: unknown } = {};
    const isOuter = !this.#isCompared;
    const start = this.at++;
    for (;;) {
      this.skip();
      if (this.text[this.at] === "}") break;
      this.#expectMore(start, "}");
      const offset = this.at;
      const field = this.#field(namespace);
      this.skip();
      if (this.text[this.at] === "}") throw this.source.expected("a value for the last key of this map", this.at);
      if (isOuter) this.#isCompared = comparedFields.has(eventFields.fieldOf(field));
      this.put(map, field, this.read(), offset);
      if (isOuter) this.#isCompared = false;
    }
    this.at++;
    return map;
  }

  /** Parses a map key and converts it to a string. */
  #field(namespace: string): string {
    const isKeyword = this.text[this.at] === ":";
    const isText = this.text[this.at] === '"';
    const isCompared = this.#isCompared;
    this.#isCompared = false;
    const key = this.read();
    this.#isCompared = isCompared;
    const text = typeof key === "string" ? key : contentText(key);
    const name = isKeyword && namespace !== "" && !text.includes("/") ? namespace + text : text;
    return isCompared
      ? this.#fields.of(isKeyword ? "keyword" : isText ? "text" : "value", name.replace(/^_\//, ""))
      : name;
  }

  #expectMore(start: number, closing: string): void {
    if (this.at < this.text.length) return;
    throw this.source.error(
      `expected "${closing}" for the "${this.text[start]}" that opens here, found the end of the text`,
      start,
    );
  }
}

/** Parses a sequence of EDN values, or the elements of one top-level vector or list. */
export const readEdn = (source: SourceText): readonly Form[] => new EdnReader(source).forms("[(");

/** A parser for individual EDN values embedded in other text, such as a log. */
export const ednValues = (source: SourceText): Pick<EdnReader, "valueAt"> => new EdnReader(source);
