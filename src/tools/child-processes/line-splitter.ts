const newline = 0x0a;

/** Splits a stream of UTF-8 into lines, in bounded memory. */
export class LineSplitter {
  readonly #bytesMax: number;
  readonly #onLine: (line: string, isWhole: boolean) => void;
  #parts: Buffer[] = [];
  #bytes = 0;
  /** The beginning of the current line was reported already, and the rest is skipped. */
  #isSkipping = false;

  /** If a line is longer than `bytesMax`, `onLine` gets only its beginning, as soon as that has arrived. */
  constructor(bytesMax: number, onLine: (line: string, isWhole: boolean) => void) {
    this.#bytesMax = bytesMax;
    this.#onLine = onLine;
  }

  /** The text after the last newline. */
  get unfinished(): string {
    return Buffer.concat(this.#parts).toString();
  }

  push(chunk: Buffer): void {
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      if (this.#bytes === 0 && !this.#isSkipping && end - start <= this.#bytesMax)
        this.#onLine(chunk.toString("utf8", start, end), true);
      else {
        this.#append(chunk.subarray(start, end));
        this.#finishLine();
      }
      start = end + 1;
    }
    this.#append(chunk.subarray(start));
  }

  /** The stream has ended: reports a last line that lacks its newline. */
  end(): void {
    if (this.#bytes > 0) this.#finishLine();
  }

  #append(part: Buffer): void {
    if (this.#isSkipping || part.length === 0) return;
    this.#parts.push(part);
    this.#bytes += part.length;
    if (this.#bytes <= this.#bytesMax) return;
    this.#isSkipping = true;
    this.#onLine(this.#take(), false);
  }

  #finishLine(): void {
    if (this.#isSkipping) this.#isSkipping = false;
    else this.#onLine(this.#take(), true);
  }

  #take(): string {
    const text = Buffer.concat(this.#parts, Math.min(this.#bytes, this.#bytesMax)).toString();
    this.#parts = [];
    this.#bytes = 0;
    return text;
  }
}
