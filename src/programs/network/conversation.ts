import { Buffer } from "node:buffer";
import type { EventId, NodeId } from "../../model/index.ts";
import type { BoxEngine, StoryFacts } from "../../tools/simulator/engine/black-box.ts";
import { shortened } from "../shortened.ts";
import { greeting } from "./greeting.ts";

/** How the story shows a write. */
interface Told {
  readonly text: string;
  readonly data: StoryFacts;
}

/** A write that the story shows, while it is in flight. */
interface Said extends Told {
  /** The number of bytes in its direction, up to its end. */
  readonly end: number;
  readonly send: EventId;
}

const headBytes = 400;
const requestLine = /^([A-Z]+ \S+) HTTP\/1\.[01]\r\n/;
const statusLine = /^HTTP\/1\.[01] (\d{3})/;

const toldPlainly = (head: string, length: number): Told =>
  /^[\t\n\r -~]*$/.test(head)
    ? { text: JSON.stringify(shortened(head)), data: {} }
    : { text: `${length} bytes`, data: { isBinary: true } };

/**
 * Tells the story of one connection: a message for each write, or with HTTP for each request and response. Handshakes,
 * acknowledgements and the pieces of a write don't appear.
 */
export class Conversation {
  readonly #engine: BoxEngine;
  /** The client's host and the server's. The other pairs are indexed alike, by the side that writes. */
  readonly #nodes: readonly [NodeId, NodeId];
  readonly #inFlight: readonly [Said[], Said[]] = [[], []];
  readonly #written: [number, number] = [0, 0];
  readonly #requests: string[] = [];
  #isHttp = false;

  constructor(engine: BoxEngine, client: NodeId, server: NodeId) {
    this.#engine = engine;
    this.#nodes = [client, server];
  }

  wrote(side: 0 | 1, bytes: Uint8Array): void {
    this.#written[side] += bytes.length;
    const head = Buffer.from(bytes.subarray(0, headBytes)).toString("latin1").replace(greeting, "");
    const told = head === "" ? undefined : this.#told(side, head, bytes.length);
    if (told === undefined) return;
    const { text, data } = told;
    const send = this.#engine.tell("send", this.#nodes[side], text, { peer: this.#nodes[1 - side]!, data });
    this.#inFlight[side].push({ end: this.#written[side], send, ...told });
  }

  /** The program at `side` will write no more. */
  ended(_side: 0 | 1, _how: "closed" | "reset"): void {}

  /** The first `count` bytes that `side` wrote have arrived. */
  arrived(side: 0 | 1, count: number): void {
    const inFlight = this.#inFlight[side];
    while (inFlight.length > 0 && inFlight[0]!.end <= count) {
      const { send, text, data } = inFlight.shift()!;
      this.#engine.tell("deliver", this.#nodes[1 - side]!, text, { peer: this.#nodes[side], cause: send, data });
    }
  }

  /** What `side` wrote will never arrive. Returns whether the story had any of it. */
  lost(side: 0 | 1, connection: "closed" | "reset"): boolean {
    const lost = this.#inFlight[side].splice(0);
    for (const { send, text, data } of lost)
      this.#engine.tell("drop", this.#nodes[1 - side]!, `lost, connection ${connection}: ${text}`, {
        peer: this.#nodes[side],
        cause: send,
        data: { ...data, isReset: connection === "reset" },
      });
    return lost.length > 0;
  }

  #told(side: 0 | 1, head: string, length: number): Told | undefined {
    const [, found] = (side === 0 ? requestLine : statusLine).exec(head) ?? [];
    if (found === undefined) return this.#isHttp ? undefined : toldPlainly(head, length);
    if (side === 0) {
      this.#isHttp = true;
      this.#requests.push(shortened(found));
      return { text: shortened(found), data: { request: shortened(found) } };
    }
    // After 101 the connection speaks another protocol. Any other status below 200 is followed by the real one.
    if (found === "101") this.#isHttp = false;
    const request = (found < "200" && found !== "101" ? this.#requests[0] : this.#requests.shift()) ?? "HTTP";
    return { text: `${request} → ${found}`, data: { request, isResponse: true } };
  }
}
