import { Buffer } from "node:buffer";
import type { EventId, NodeId } from "../../model/index.ts";
import { counted } from "../../model/text/numbers.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import { type Piece, type StoryFacts, storyMarks } from "../../tools/trace/view/story-facts.ts";
import { shortened } from "../shortened.ts";
import { dataText, frameIn, splitsCharacter, splitText } from "./data-text.ts";
import type { Dialogue, Statement, Utterance } from "./dialogue.ts";
import { greeting } from "./greeting.ts";
import { HttpMessage, isInterim, requestLine, statusLine } from "./http-message.ts";

type Side = 0 | 1;

/** A part of a write that the story shows, while it is in flight. */
interface Said {
  readonly text: string;
  readonly data: StoryFacts;
  /** The number of bytes in its direction, up to its start and up to its end. */
  readonly start: number;
  readonly end: number;
  readonly send: EventId;
  /** Its bytes, if a split matters in them. They end where it ends. */
  readonly payload: string;
  /** Where it was first split. */
  split?: string;
}

/** An HTTP message that has begun. */
interface Message {
  readonly reader: HttpMessage;
  readonly facts: StoryFacts & { readonly head: string; readonly request: string };
  /** For a response. */
  readonly status?: string;
  /** The send of its first piece. */
  first?: EventId;
}

const bodyLengthMax = 48;
/** These make a request that is sent again differ from the first one, or not. */
const shownHeaders = ["range", "last-event-id", "idempotency-key"];

const bodyText = (body: string): string =>
  body === "" ? "" : (dataText(body, bodyLengthMax) ?? `(${counted(body.length, "byte")})`);

const headersText = ({ headers }: HttpMessage): string =>
  shownHeaders.map((name) => (headers.has(name) ? ` [${name}: ${shortened(headers.get(name)!, 20)}]` : "")).join("");

/** The text of a piece that is not the first of its message. */
export const laterPieceText = (request: string, { isLast, body }: Piece): string =>
  `${isLast ? "end" : "more"} of ${request} ${body}`.trimEnd();

const pieceText = ({ reader, facts }: Message, piece: Piece): string =>
  piece.first === undefined
    ? `${facts.head}${headersText(reader)} ${piece.body}`.trimEnd()
    : laterPieceText(facts.request, piece);

/**
 * Tells the story of one connection: a message for each write, with HTTP for each piece of a request or a response,
 * with WebSocket for each frame, and with a database for each statement and result.
 * Handshakes, acknowledgements and the segments of a write don't appear.
 */
export class Conversation {
  readonly #engine: BoxEngine;
  /** The client's host and the server's. The other pairs are indexed alike, by the side that writes. */
  readonly #nodes: readonly [NodeId, NodeId];
  readonly #inFlight: readonly [Said[], Said[]] = [[], []];
  readonly #written: [number, number] = [0, 0];
  readonly #arrived: [number, number] = [0, 0];
  readonly #unfinished: [Message | undefined, Message | undefined] = [undefined, undefined];
  /** The requests whose response has not begun. */
  readonly #requests: string[] = [];
  /** With WebSocket, the start of a frame whose rest is not written yet. */
  #frames: [string, string] | undefined;
  /** Only the first end is told. The other side's end follows from it. */
  #hasEnded = false;
  #dialogue: Dialogue | undefined;
  readonly #statements = new WeakMap<Statement, EventId>();

  constructor(engine: BoxEngine, client: NodeId, server: NodeId) {
    this.#engine = engine;
    this.#nodes = [client, server];
  }

  /** Call it before the first write. */
  follow(dialogue: Dialogue): void {
    this.#dialogue = dialogue;
  }

  wrote(side: Side, bytes: Uint8Array): void {
    const end = this.#written[side] + bytes.length;
    if (this.#dialogue === undefined) this.#readText(side, bytes, end);
    else for (const utterance of this.#dialogue.read(side, Buffer.from(bytes))) this.#sayUtterance(side, utterance);
    this.#written[side] = end;
  }

  #sayUtterance(side: Side, { text, details = "", start, end, statement }: Utterance): void {
    this.#written[side] = start;
    if (statement === undefined) return this.#sayPlainly(side, end - start, text);
    const { head: request } = statement;
    const facts = { request, head: request };
    if (side === 0)
      this.#statements.set(statement, this.#say(side, end - start, text + details, { ...facts, statement: text }));
    else
      this.#say(side, end - start, request + storyMarks.result + text, {
        ...facts,
        resultOf: this.#statements.get(statement)!,
      });
  }

  #readText(side: Side, bytes: Uint8Array, end: number): void {
    const all = Buffer.from(bytes).toString("latin1");
    let rest = all.startsWith(greeting) ? all.slice(greeting.length) : all;
    while (rest !== "") {
      this.#written[side] = end - rest.length;
      rest = this.#frames === undefined ? this.#readHttp(side, rest) : this.#readFrame(side, rest, this.#frames);
    }
  }

  /** The program at `side` will write no more. The last `unsentBytes` of its last write stay in its memory. */
  ended(side: Side, how: "closed" | "reset", unsentBytes: number): void {
    const unsent = this.#cutWrite(side, unsentBytes);
    if (this.#hasEnded && unsent === undefined) return;
    this.#hasEnded = true;
    const own = this.#unfinished[side];
    if (unsent === undefined && how === "closed" && own?.reader.endsWithClose === true) {
      this.#sayPiece(side, own, "", 0, true);
      return this.arrived(side, this.#arrived[side]);
    }
    const what = unsent ?? this.#cutText(side);
    const data: StoryFacts = { isClose: true };
    const verb = how === "closed" ? "closes" : "resets";
    if (what !== undefined) this.#engine.tell("note", this.#nodes[side], `${verb} the connection ${what}`, { data });
  }

  /** The first `count` bytes that `side` wrote have arrived. */
  arrived(side: Side, count: number): void {
    const inFlight = this.#inFlight[side];
    this.#arrived[side] = count;
    while (inFlight.length > 0 && inFlight[0]!.end <= count) {
      const { send, text, data, split } = inFlight.shift()!;
      const receiver = this.#nodes[1 - side]!;
      this.#engine.tell("deliver", receiver, text, { peer: this.#nodes[side], cause: send, data });
      if (split !== undefined) this.#engine.tell("note", receiver, split);
    }
    const [next] = inFlight;
    const at = next === undefined ? 0 : count - (next.end - next.payload.length);
    if (next === undefined || at <= 0) return;
    if (next.split === undefined || splitsCharacter(next.payload, at)) next.split = splitText(next.payload, at);
  }

  /** What `side` wrote will never arrive. Returns whether the story had any of it. */
  lost(side: Side, connection: "closed" | "reset" | "gone"): boolean {
    const lost = this.#inFlight[side].splice(0);
    const how = connection === "closed" ? "already closed by the receiver" : connection;
    for (const { send, text, data, start, end } of lost) {
      const count = this.#arrived[side] - start;
      const after = count > 0 ? ` after ${count} of ${end - start} bytes` : "";
      this.#engine.tell("drop", this.#nodes[1 - side]!, `lost, connection ${how}${after}: ${text}`, {
        peer: this.#nodes[side],
        cause: send,
        data: { ...data, isReset: connection === "reset" },
      });
    }
    return lost.length > 0;
  }

  /** Shortens the writes in flight to what the kernel has taken, and says what is missing. */
  #cutWrite(side: Side, unsentBytes: number): string | undefined {
    const inFlight = this.#inFlight[side];
    const end = this.#written[side] - unsentBytes;
    const at = inFlight.findIndex((said) => said.end > end);
    if (at < 0) return undefined;
    const [cut] = inFlight.splice(at) as [Said];
    const { piece: _, ...data } = cut.data;
    if (cut.start < end) inFlight.push({ ...cut, end, payload: "", text: `unfinished: ${cut.text}`, data });
    this.arrived(side, this.#arrived[side]);
    return `${counted(unsentBytes, "byte")} before the end of ${cut.data.head ?? cut.text}`;
  }

  /** What an end at `side` leaves unfinished, if anything. */
  #cutText(side: Side): string | undefined {
    if (this.#dialogue !== undefined) return this.#dialogue.unfinished;
    const cut = this.#unfinished[side] ?? this.#unfinished[1 - side];
    if (cut !== undefined) {
      const { missingBytes } = cut.reader;
      return `${missingBytes > 0 ? `${counted(missingBytes, "byte")} ` : ""}before the end of ${cut.facts.head}`;
    }
    if (this.#frames !== undefined) return "without a close frame";
    // The server doesn't know of a request that is in flight, and the client doesn't know of such a response.
    const waiting = side === 0 ? (this.#inFlight[1][0]?.data.request ?? this.#requests[0]) : this.#requests[0];
    if (waiting === undefined || (side === 1 && this.#inFlight[0].length > 0)) return undefined;
    return side === 0 ? `while it waits for ${waiting}` : `without a reply to ${waiting}`;
  }

  /** Tells the next `length` bytes of `side`. */
  #say(side: Side, length: number, text: string, data: StoryFacts, payload = ""): EventId {
    const send = this.#engine.tell("send", this.#nodes[side], text, { peer: this.#nodes[1 - side]!, data });
    const start = this.#written[side];
    this.#inFlight[side].push({ start, end: start + length, send, text, data, payload });
    return send;
  }

  #sayPlainly(side: Side, length: number, text: string | undefined, payload = ""): void {
    this.#say(
      side,
      length,
      text ?? `${length}${storyMarks.bytes}`,
      text === undefined ? { isBinary: true } : {},
      payload,
    );
  }

  #sayPiece(side: Side, message: Message, body: string, length: number, isLast: boolean, payload = ""): void {
    const { first, facts } = message;
    const piece = { isLast, body: bodyText(body), ...(first !== undefined && { first }) };
    const send = this.#say(side, length, pieceText(message, piece), { ...facts, piece }, payload);
    message.first ??= send;
    this.#unfinished[side] = isLast ? undefined : message;
  }

  /** Tells the start of `data`, and returns the rest. */
  #readHttp(side: Side, data: string): string {
    const message = this.#unfinished[side] ?? (side === 0 ? this.#requestIn(data) : this.#responseIn(data));
    if (message === undefined) {
      this.#sayPlainly(side, data.length, dataText(data), data);
      return "";
    }
    const { reader, status } = message;
    const { body, rest } = reader.read(data);
    const length = data.length - rest.length;
    // Node's parser hides a split in the headers.
    const payload = body === "" ? "" : data.slice(Math.max(0, data.lastIndexOf(body, length - body.length)), length);
    this.#sayPiece(side, message, body, length, reader.hasEnded, payload);
    const isUpgrade = status === "101" && /websocket/i.test(reader.headers.get("upgrade") ?? "");
    if (reader.hasEnded && isUpgrade) this.#frames = ["", ""];
    return rest;
  }

  #requestIn(data: string): Message | undefined {
    const [, method, path] = requestLine.exec(data) ?? [];
    if (path === undefined) return undefined;
    const request = shortened(`${method} ${path}`);
    this.#requests.push(request);
    return { reader: new HttpMessage("empty"), facts: { request, head: request } };
  }

  #responseIn(data: string): Message | undefined {
    const [, status] = statusLine.exec(data) ?? [];
    if (status === undefined) return undefined;
    const request = (isInterim(status) ? this.#requests[0] : this.#requests.shift()) ?? "HTTP";
    const hasNoBody = /^(1..|204|304) |^... HEAD |^2.. CONNECT /.test(`${status} ${request}`);
    const reader = new HttpMessage(hasNoBody ? "none" : "until close");
    return { reader, status, facts: { request, head: request + storyMarks.result + status, isResponse: true } };
  }

  /** Tells the frame that ends first in `data`, and returns the rest. */
  #readFrame(side: Side, data: string, frames: [string, string]): string {
    const begun = frames[side];
    const frame = frameIn(begun + data);
    frames[side] = frame === undefined ? begun + data : "";
    if (frame === undefined) return "";
    this.#written[side] -= begun.length;
    this.#sayPlainly(side, frame.length, frame.text);
    if (frame.isClose) this.#hasEnded = true;
    return data.slice(frame.length - begun.length);
  }
}
