import { decimalOf } from "../decimals.ts";
import type { SourceText } from "./source-text.ts";

/** A parsed value and its start offset. */
export interface Form {
  readonly value: unknown;
  readonly offset: number;
}

/** The nesting limit, which protects the call stack. Real histories are much shallower. */
const depthMax = 64;

const quote = 34;
const backslash = 92;

const escapes: { readonly [letter: string]: string } = {
  '"': '"',
  "\\": "\\",
  "/": "/",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
};

const hex = /^[0-9a-fA-F]{4}$/;

/** The base of the JSON and EDN parsers: a cursor over the text, and the parsing of strings, numbers and map keys. */
export abstract class FormScanner {
  protected readonly source: SourceText;
  protected readonly text: string;
  /** The offset of the next character. */
  protected at = 0;
  #depth = 0;

  constructor(source: SourceText) {
    this.source = source;
    this.text = source.text;
  }

  /** Skips whitespace and other separators. */
  protected abstract skip(): void;

  /** Parses the value at the cursor. */
  protected abstract read(): unknown;

  /** Parses all top-level values. If the text starts with a bracket in `opening`, returns the elements of that list. */
  forms(opening: string): readonly Form[] {
    const forms: Form[] = [];
    this.skip();
    const list = opening.indexOf(this.text[this.at] ?? " ");
    const closing = list < 0 ? undefined : this.closings[opening[list]!]!;
    if (closing !== undefined) this.at++;
    for (;;) {
      this.skipBetween(closing !== undefined && forms.length > 0, closing);
      if (this.at >= this.text.length) {
        if (closing !== undefined) throw this.source.expected(`"${closing}" at the end of the list`, this.at);
        return forms;
      }
      if (closing !== undefined && this.text[this.at] === closing) break;
      forms.push({ offset: this.at, value: this.read() });
    }
    this.at++;
    this.skip();
    if (this.at < this.text.length) throw this.source.expected("nothing after the list", this.at);
    return forms;
  }

  protected readonly closings: { readonly [opening: string]: string } = { "[": "]", "(": ")", "{": "}" };

  /** Skips the separator between two top-level values. */
  protected skipBetween(_isInList: boolean, _closing: string | undefined): void {
    this.skip();
  }

  /** Parses a nested value, enforcing the nesting limit. */
  protected nested<Value>(read: () => Value): Value {
    this.#depth++;
    if (this.#depth > depthMax) throw this.source.error(`nested more than ${depthMax} deep`, this.at);
    const value = read();
    this.#depth--;
    return value;
  }

  /** Parses a string. The cursor must be at its opening quote. */
  protected readString(): string {
    const start = ++this.at;
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code === quote) return this.text.slice(start, this.at++);
      if (code === backslash || Number.isNaN(code)) return this.#readEscaped(start);
      this.at++;
    }
  }

  #readEscaped(start: number): string {
    let value = this.text.slice(start, this.at);
    for (;;) {
      const letter = this.text[this.at];
      if (letter === undefined) throw this.source.error("this string has no closing quote", start - 1);
      this.at++;
      if (letter === '"') return value;
      value += letter === "\\" ? this.#readEscape() : letter;
    }
  }

  #readEscape(): string {
    const letter = this.text[this.at] ?? "";
    const digits = this.text.slice(this.at + 1, this.at + 5);
    if (letter === "u" && hex.test(digits)) {
      this.at += 5;
      return String.fromCharCode(Number.parseInt(digits, 16));
    }
    const value = escapes[letter];
    if (value === undefined) throw this.source.expected("an escape such as \\n or \\u00e9", this.at - 1);
    this.at++;
    return value;
  }

  /** Converts a numeric literal. One that a double would round stays a string, so that two values cannot merge. */
  protected numberOf(written: string): number | string {
    const value = Number(written);
    return written.length < 16 && value !== 0 && Number.isSafeInteger(value) ? value : (decimalOf(written) ?? written);
  }

  /** Adds an entry to a map. Throws on a duplicate key. */
  protected put(map: { [key: string]: unknown }, key: string, value: unknown, offset: number): void {
    if (Object.hasOwn(map, key))
      throw this.source.error(`the key ${JSON.stringify(key)} appears twice in one map`, offset);
    if (key === "__proto__") Object.defineProperty(map, key, { value, enumerable: true });
    else map[key] = value;
  }
}
