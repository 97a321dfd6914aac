import { ConfigurationError } from "./configuration-error.ts";
import { readJsonFile } from "./json-file.ts";

/** Reads the fields of a JSON object. Errors name the file, the field and the expected value. */
export class JsonFields {
  readonly #file: string;
  readonly #path: string;
  readonly #fields: { readonly [name: string]: unknown };
  readonly #asked = new Set<string>();

  constructor(file: string, path: string, value: unknown) {
    if (typeof value !== "object" || value === null || Array.isArray(value))
      throw new ConfigurationError(`${file}${path === "" ? "" : `, ${path}`}: expected an object.`);
    this.#file = file;
    this.#path = path;
    this.#fields = value as { readonly [name: string]: unknown };
  }

  /** Reads a file that contains one object. */
  static of(file: string): JsonFields {
    return new JsonFields(file, "", readJsonFile(file));
  }

  has(name: string): boolean {
    this.#asked.add(name);
    return this.#fields[name] !== undefined;
  }

  isList(name: string): boolean {
    return Array.isArray(this.#fields[name]);
  }

  text(name: string): string {
    const value = this.#take(name);
    if (typeof value !== "string" || value === "") throw this.wrong(name, "a non-empty string");
    return value;
  }

  textOrEmpty(name: string): string {
    const value = this.#take(name);
    if (typeof value !== "string") throw this.wrong(name, "a string");
    return value;
  }

  /** Reads a list of strings that all pass `isValid`. */
  texts(name: string, isValid: (text: string) => boolean, expected: string): readonly string[] {
    const value = this.#take(name);
    if (!Array.isArray(value) || !value.every((text) => typeof text === "string" && isValid(text)))
      throw this.wrong(name, expected);
    return value;
  }

  number(name: string, min: number, max: number): number {
    const value = this.#take(name);
    if (typeof value !== "number" || !Number.isInteger(value) || value < min || value > max)
      throw this.wrong(name, `a whole number from ${min} to ${max}`);
    return value;
  }

  /** Checks the format version. There is only one so far. */
  format(): void {
    const value = this.#take("format");
    if (typeof value === "number" && Number.isInteger(value) && value > 1)
      throw this.wrong("format", "1: this file was written by a newer version of quorate, use that one");
    if (value !== 1) throw this.wrong("format", "1");
  }

  boolean(name: string): boolean {
    const value = this.#take(name);
    if (typeof value !== "boolean") throw this.wrong(name, "true or false");
    return value;
  }

  choice<const Option extends string>(name: string, options: readonly Option[]): Option {
    const value = this.#take(name);
    const found = options.find((option) => option === value);
    if (found === undefined) throw this.wrong(name, `one of ${options.join(", ")}`);
    return found;
  }

  object(name: string): JsonFields {
    return new JsonFields(this.#file, this.#pathOf(name), this.#take(name));
  }

  objects(name: string): readonly JsonFields[] {
    const value = this.#take(name);
    if (!Array.isArray(value)) throw this.wrong(name, "a list");
    return value.map((item, at) => new JsonFields(this.#file, `${this.#pathOf(name)}[${at}]`, item));
  }

  /** Rejects fields that were not read. Otherwise a misspelt name would be ignored silently. */
  noOthers(): void {
    const other = Object.keys(this.#fields).find((name) => !this.#asked.has(name));
    if (other !== undefined)
      throw new ConfigurationError(
        `${this.#file}: unknown field ${this.#pathOf(other)}; the fields here are ${[...this.#asked].join(", ")}.`,
      );
  }

  /** The error for a missing or invalid field. */
  wrong(name: string, expected: string): ConfigurationError {
    const found = JSON.stringify(this.#fields[name]) ?? "nothing";
    return new ConfigurationError(`${this.#file}: ${this.#pathOf(name)} must be ${expected}; found ${found}.`);
  }

  #take(name: string): unknown {
    this.#asked.add(name);
    return this.#fields[name];
  }

  #pathOf(name: string): string {
    return this.#path === "" ? name : `${this.#path}.${name}`;
  }
}
