// A client of the inspector protocol that sets breakpoints as editors do: through each script's source map.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { get } from "node:http";
import { SourceMap } from "node:module";
import type { Socket } from "node:net";

interface Script {
  readonly url: string;
  readonly sourceMapURL: string;
  readonly endLine: number;
}

interface Pause {
  readonly hitBreakpoints: readonly string[];
  readonly callFrames: readonly { readonly callFrameId: string }[];
}

const closeFrame = 0x88;

/** A WebSocket frame with a short text. Its mask is zero. */
const frameOf = (text: string): Buffer => {
  const bytes = Buffer.from(text);
  const length = bytes.length < 126 ? [0x80 | bytes.length] : [0x80 | 126, bytes.length >> 8, bytes.length & 0xff];
  return Buffer.concat([Buffer.from([0x81, ...length, 0, 0, 0, 0]), bytes]);
};

/** Where the text of the first frame begins and ends, if all of it has arrived. */
const firstFrameIn = (bytes: Buffer): readonly [from: number, to: number] | undefined => {
  const short = bytes[1] ?? 0;
  const from = short < 126 ? 2 : short === 126 ? 4 : 10;
  if (bytes.length < from) return undefined;
  const to = from + (short < 126 ? short : short === 126 ? bytes.readUInt16BE(2) : bytes.readUInt32BE(6));
  return to <= bytes.length ? [from, to] : undefined;
};

/** The first line of a script that comes from a line of a source. Both count from 0. */
const lineIn = ({ url, sourceMapURL, endLine }: Script, source: string, line: number): number | undefined => {
  if (sourceMapURL === "") return url === source ? line : undefined;
  const [, inline] = sourceMapURL.split(";base64,");
  const base = inline === undefined ? new URL(sourceMapURL, url) : new URL(url);
  const map = new SourceMap(JSON.parse(String(inline ? Buffer.from(inline, "base64") : readFileSync(base))));
  return Array.from({ length: endLine }, (_, at) => at).find((at) => {
    const entry = map.findEntry(at, 1_000);
    return (
      "originalLine" in entry && entry.originalLine === line && new URL(entry.originalSource, base).href === source
    );
  });
};

export class Debugger {
  readonly #socket: Socket;
  readonly #scripts: Script[] = [];
  readonly #answers: ((result: never) => void)[] = [];
  #onPause: (pause?: Pause) => void = () => undefined;
  #unread = Buffer.alloc(0);

  constructor(socket: Socket) {
    this.#socket = socket.on("data", (chunk: Buffer) => this.#read(chunk));
    socket.on("error", () => undefined).on("close", () => this.#onPause());
  }

  static async attach(url: string): Promise<Debugger> {
    const headers = { connection: "Upgrade", upgrade: "websocket", "sec-websocket-key": "AAAAAAAAAAAAAAAAAAAAAA==" };
    const [, socket] = await once(get(url.replace("ws:", "http:"), { headers }), "upgrade");
    const attached = new Debugger(socket);
    await attached.#send("Debugger.enable");
    return attached;
  }

  #read(chunk: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, chunk]);
    for (let frame = firstFrameIn(this.#unread); frame !== undefined; frame = firstFrameIn(this.#unread)) {
      if (this.#unread[0] === closeFrame) return void this.#socket.destroy();
      const { id, result, method, params } = JSON.parse(this.#unread.toString("utf8", ...frame));
      this.#unread = this.#unread.subarray(frame[1]);
      this.#answers[id]?.(result as never);
      if (method === "Debugger.scriptParsed") this.#scripts.push(params);
      if (method === "Debugger.paused") this.#onPause(params);
    }
  }

  #send<Result>(method: string, params: object = {}): Promise<Result> {
    return new Promise((resolve) =>
      this.#socket.write(frameOf(JSON.stringify({ id: this.#answers.push(resolve) - 1, method, params }))),
    );
  }

  /** Sends a command that lets the program run. Resolves with its next pause, or with undefined at its end. */
  run(method = "Debugger.resume"): Promise<Pause | undefined> {
    return new Promise((resolve) => {
      this.#onPause = resolve;
      void this.#send(method);
    });
  }

  /** Sets a breakpoint at a line of a source, which counts from 1. The file with the URL `url` has that source's code. */
  async breakAt(url: string, source: string, line: number): Promise<string> {
    const lineNumber = lineIn(this.#scripts.find((script) => script.url === url)!, source, line - 1);
    return (await this.#send<{ breakpointId: string }>("Debugger.setBreakpointByUrl", { url, lineNumber }))
      .breakpointId;
  }

  async evaluate({ callFrames: [frame] }: Pause, expression: string): Promise<unknown> {
    const params = { callFrameId: frame!.callFrameId, expression };
    return (await this.#send<{ result: { value: unknown } }>("Debugger.evaluateOnCallFrame", params)).result.value;
  }
}
