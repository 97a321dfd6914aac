import { closeSync, openSync, writeSync } from "node:fs";

/** How many characters are kept from the beginning of a log. At least a quarter as many are kept from its end. */
const partLengthMax = 4 * 1024 * 1024;
const bufferLengthMax = 64 * 1024;

/** Saves the standard error of a node in a file. The middle of a long log is left out. */
export class NodeLog {
  readonly #file: number;
  #buffer = "";
  #length = 0;
  /** The end of a long log, in two buffers. When `#newer` is full, it replaces `#older`. */
  #older = "";
  #newer = "";
  #omitted = 0;

  constructor(path: string) {
    this.#file = openSync(path, "w");
  }

  add(line: string): void {
    const text = `${line.slice(0, bufferLengthMax)}\n`;
    this.#length += text.length;
    if (this.#length <= partLengthMax) this.#buffer += text;
    else this.#newer += text;
    if (this.#buffer.length >= bufferLengthMax) this.flush();
    if (this.#newer.length < partLengthMax / 4) return;
    this.#omitted += this.#older.length;
    this.#older = this.#newer;
    this.#newer = "";
  }

  flush(): void {
    const text = this.#buffer;
    this.#buffer = "";
    try {
      if (text !== "") writeSync(this.#file, text);
    } catch {
      // A full disk must not end the run. It is reported when the history is saved.
    }
  }

  close(): void {
    const gap = this.#omitted === 0 ? "" : `[quorate left out ${this.#omitted} characters here]\n`;
    this.#buffer += gap + this.#older + this.#newer;
    this.flush();
    closeSync(this.#file);
  }
}
