export const requestLine: RegExp = /^([A-Z]+) (\S+) HTTP\/1\.[01]\r\n/;
export const statusLine: RegExp = /^HTTP\/1\.[01] (\d{3})/;

/** After 101 the connection speaks another protocol. Any other status below 200 is followed by the real one. */
export const isInterim = (status: string): boolean => status < "200" && status !== "101";

/** What one write adds to a message. The texts have one character for each byte. */
export interface Reading {
  readonly body: string;
  /** What follows the message's end. */
  readonly rest: string;
}

const lineLengthMax = 1_000;

/** Follows one message of HTTP/1 from its first line on, and takes the framing off its body. */
export class HttpMessage {
  /** By their names in lower case. */
  readonly headers: Map<string, string> = new Map();
  readonly #unframed: "none" | "empty" | "until close";
  #expects: "header" | "body" | "size" | "chunk" | "chunk end" | "trailer" | "nothing" = "header";
  #line = "";
  #leftBytes = 0;

  /** `unframed` is the body of a message whose headers give no length. With `none`, the headers don't count. */
  constructor(unframed: "none" | "empty" | "until close") {
    this.#unframed = unframed;
  }

  get hasEnded(): boolean {
    return this.#expects === "nothing";
  }

  get endsWithClose(): boolean {
    return this.#leftBytes === Number.POSITIVE_INFINITY;
  }

  /** How many bytes the body still lacks of its `Content-Length`; 0 without one. */
  get missingBytes(): number {
    return this.#expects === "body" && !this.endsWithClose ? this.#leftBytes : 0;
  }

  read(text: string): Reading {
    let body = "";
    let rest = text;
    while (rest !== "" && !this.hasEnded) {
      const isData = this.#expects === "body" || this.#expects === "chunk";
      const length = isData ? Math.min(this.#leftBytes, rest.length) : rest.indexOf("\n") + 1 || rest.length;
      const part = rest.slice(0, length);
      rest = rest.slice(length);
      if (isData) {
        body += part;
        this.#leftBytes -= length;
        if (this.#leftBytes === 0) this.#expects = this.#expects === "body" ? "nothing" : "chunk end";
      } else {
        this.#line = (this.#line + part).slice(0, lineLengthMax);
        if (part.endsWith("\n")) this.#endLine();
      }
    }
    return { body, rest };
  }

  #endLine(): void {
    const line = this.#line.trim();
    this.#line = "";
    if (this.#expects === "chunk end") this.#expects = "size";
    else if (this.#expects === "size") {
      this.#leftBytes = Number.parseInt(line, 16);
      this.#expects = this.#leftBytes > 0 ? "chunk" : "trailer";
    } else if (line === "" && this.#expects === "header") this.#beginBody();
    else if (line === "") this.#expects = "nothing";
    else {
      const [, name, value] = /^([\w-]+):\s*(.*)/.exec(line) ?? [];
      if (name !== undefined) this.headers.set(name.toLowerCase(), value!);
    }
  }

  #beginBody(): void {
    const usual = this.#unframed === "until close" ? Number.POSITIVE_INFINITY : 0;
    const length = Number(this.headers.get("content-length") ?? usual);
    if (this.#unframed === "none") this.#expects = "nothing";
    else if (/chunked/i.test(this.headers.get("transfer-encoding") ?? "")) this.#expects = "size";
    else {
      this.#leftBytes = length;
      this.#expects = length > 0 ? "body" : "nothing";
    }
  }
}
