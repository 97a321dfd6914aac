// Draws what a client sends: mostly valid frames and field blocks, some of them mutated.
import type { Frame } from "../../src/service/server/frontends/etcd/http2/frames.ts";
import { codeLengths } from "../../src/service/server/frontends/etcd/http2/hpack-tables.ts";
import type { Draw } from "../../src/tools/simulator/index.ts";
import { drawText } from "./fuzz.ts";
import { credit, frame, framesIn, integer, ping, plainString, priority, reset, setting } from "./raw-frames.ts";

/** Built from the server's own table. Node decodes these strings too, so a wrong length shows. */
const codes: string[] = [];
for (let [bits, code] = [1, 0]; bits <= 30; bits++, code *= 2)
  for (const [symbol, length] of codeLengths.entries())
    if (length === bits) codes[symbol] = (code++).toString(2).padStart(bits, "0");

const huffmanString = (text: string): Buffer => {
  const bits = [...text].map((one) => codes[one.charCodeAt(0)]).join("");
  const bytes = (bits.match(/.{1,8}/g) ?? []).map((byte) => Number.parseInt(byte.padEnd(8, "1"), 2));
  return Buffer.concat([integer(bytes.length, 7, 0x80), Buffer.from(bytes)]);
};

const oddFields = [
  ...[
    "te=trailers",
    "te=gzip",
    "connection=close",
    "keep-alive=1",
    "proxy-connection=a",
    "transfer-encoding=a",
    "upgrade=a",
  ],
  ...["content-length=0", "content-length=5", "content-length=x", "cookie=a", "cookie=b", "A=a", "=a", "a= a", "a=a\t"],
  ...["a=a\nb", "a=a\rb", "a=a\0b", ":path=/", ":path=", ":path=*", ":method=CONNECT", ":status=200", ":protocol=a"],
  ...[":authority=a:1", ":authority=http://a", ":method=OPTIONS", ":method=a b", ":scheme=a", "host=a"],
].map((text) => text.split("=") as [string, string]);

const numbers = [0, 1, 2, 100, 4_096, 16_383, 16_384, 2 ** 24 - 1, 2 ** 24, 2 ** 31 - 65_536, 2 ** 31 - 1, 2 ** 31];

export class DrawnClient {
  readonly #draw: Draw;
  /** The chance of each kind of mistake. */
  readonly #mistakes: number;
  #nextId = 1;
  #openIds: number[] = [];
  /** The sizes of the dynamic table's entries, as far as the client knows them. */
  #entries: number[] = [];
  #tableBytes = 4_096;

  constructor(draw: Draw) {
    this.#draw = draw;
    this.#mistakes = draw.pick("mistakes", [0.01, 0.04, 0.15]);
  }

  /** One frame, or the frames of one field block. */
  next(): readonly Frame[] {
    const frames = framesIn(this.#step());
    const at = this.#draw.below("frame", frames.length);
    if (this.#errs()) frames[at] = this.#mutated(frames[at]!);
    // Node decodes fragments as they arrive, and our server decodes whole blocks. So no step ends within a block.
    const { type, flags } = frames.at(-1)!;
    return [1, 5, 9].includes(type) && (flags & 4) === 0 ? [...frames, ...framesIn(ping())] : frames;
  }

  #errs(): boolean {
    return this.#draw.chance("mistake", this.#mistakes);
  }

  #step(): Buffer {
    const draw = this.#draw;
    const kind = draw.below("kind", 10);
    if (kind < 4 || this.#openIds.length === 0) return this.#request();
    const id = this.#errs() ? draw.below("id", this.#nextId + 3) : draw.pick("id", this.#openIds);
    if (kind > 7) return this.#control(id);
    const ends = kind > 5;
    if (ends) this.#openIds = this.#openIds.filter((open) => open !== id);
    if (kind < 7)
      return this.#padded(
        0,
        Number(ends),
        id,
        Buffer.from(drawText(draw, draw.pick("bytes", [0, 5, 300]), 0, 255), "latin1"),
      );
    return draw.chance("reset", 0.5) ? reset(id) : this.#block(id, 1, this.#fields([]));
  }

  #control(id: number): Buffer {
    const draw = this.#draw;
    const number = draw.pick("number", numbers);
    return draw.pick("control", [
      ping(),
      priority(id, draw.below("parent", 8)),
      credit(draw.pick("window", [0, id]), draw.chance("odd", 0.4) ? number : 1_000),
      setting(draw.below("setting", 8), number),
      frame(draw.between("type", 17, 255), draw.below("flags", 256), id, Buffer.alloc(number % 20)),
    ]);
  }

  #request(): Buffer {
    const [id, ends] = [this.#nextId, this.#draw.chance("ends", 0.3)];
    this.#nextId += this.#errs() ? 4 : 2;
    if (!ends) this.#openIds.push(id);
    const target = [
      [":method", "POST"],
      [":scheme", "http"],
      [":path", "/a"],
      [":authority", "a"],
    ] as const;
    return this.#block(id, Number(ends), this.#fields(target.filter(() => !this.#errs())));
  }

  #fields(target: readonly (readonly [string, string])[]): Buffer {
    const draw = this.#draw;
    const parts = draw.chance("resize", 0.1)
      ? [this.#resize(draw.pick("table", [0, 90, 400, 4_096, 4_096]) + Number(this.#errs()))]
      : [];
    for (const [name, value] of target) {
      if (this.#errs()) parts.push(this.#literal(...draw.pick("odd", oddFields), 0));
      parts.push(this.#literal(name, value, this.#errs() ? 0x40 : 0));
    }
    for (let left = draw.below("fields", 6); left > 0; left--) parts.push(this.#field());
    return this.#errs() ? this.#damaged(Buffer.concat(parts)) : Buffer.concat(parts);
  }

  #field(): Buffer {
    const draw = this.#draw;
    if (this.#errs()) return this.#literal(...draw.pick("odd", oddFields), 0);
    if (draw.chance("static", 0.1)) return integer(draw.between("index", this.#errs() ? 0 : 15, 61), 7, 0x80);
    const indexes = this.#entries.length + Number(this.#errs());
    if (indexes > 0 && draw.chance("dynamic", 0.4)) {
      const index = 62 + (draw.chance("oldest", 0.5) ? indexes - 1 : draw.below("index", indexes));
      return draw.chance("whole", 0.7) ? integer(index, 7, 0x80) : Buffer.concat([integer(index, 4), plainString("v")]);
    }
    const name = this.#errs()
      ? drawText(draw, 2, 32, 128)
      : drawText(draw, draw.between("name", 1, 3), 97, 122).replace("te", "t");
    const [from, to] = this.#errs()
      ? [0, 255]
      : draw.pick("codes", [
          [33, 126],
          [128, 255],
        ] as const);
    const value = drawText(draw, draw.pick("length", [0, 1, 8, 11, 55, 127, 365, 1_500]), from, to);
    return this.#literal(name, value, draw.pick("pattern", [0x40, 0x40, 0, 0x10]));
  }

  #literal(name: string, value: string, pattern: number): Buffer {
    if (pattern === 0x40) this.#entries.unshift(name.length + value.length + 32);
    this.#resize(this.#tableBytes);
    const strings = [name, value].map((text) =>
      (this.#draw.chance("huffman", 0.5) ? huffmanString : plainString)(text),
    );
    return Buffer.concat([Buffer.of(pattern), ...strings]);
  }

  #resize(bytes: number): Buffer {
    this.#tableBytes = bytes;
    while (this.#entries.reduce((sum, entry) => sum + entry, 0) > bytes) this.#entries.pop();
    return integer(bytes, 5, 0x20);
  }

  #block(id: number, flags: number, block: Buffer): Buffer {
    const draw = this.#draw;
    const prefix = draw.chance("priority", 0.1) ? priority(id, this.#errs() ? id : 0).subarray(9) : Buffer.alloc(0);
    const cut = draw.chance("continued", 0.2) ? draw.below("cut", block.length + 1) : null;
    const set = flags | (cut === null ? 4 : 0) | (prefix.length > 0 ? 0x20 : 0);
    const first = this.#padded(1, set, id, Buffer.concat([prefix, block.subarray(0, cut ?? block.length)]));
    return cut === null ? first : Buffer.concat([first, frame(9, 4, id, block.subarray(cut))]);
  }

  #padded(type: number, flags: number, id: number, payload: Buffer): Buffer {
    if (!this.#draw.chance("padded", 0.2)) return frame(type, flags, id, payload);
    const bytes = this.#draw.pick("padding", [0, 1, 255]);
    return frame(type, flags | 8, id, Buffer.concat([Buffer.of(bytes), payload, Buffer.alloc(bytes)]));
  }

  #mutated(one: Frame): Frame {
    const draw = this.#draw;
    return draw.pick("mutation", [
      { ...one, type: draw.below("type", 10) },
      { ...one, flags: one.flags ^ (1 << draw.below("flag", 8)) },
      { ...one, streamId: draw.below("id", this.#nextId + 3) },
      { ...one, payload: this.#damaged(one.payload) },
    ]);
  }

  #damaged(bytes: Buffer): Buffer {
    const draw = this.#draw;
    const at = draw.chance("last", 0.3) ? Math.max(0, bytes.length - 1) : draw.below("at", bytes.length);
    const [before, after] = [bytes.subarray(0, at), bytes.subarray(at + 1)];
    const flipped = Buffer.of((bytes[at] ?? 0) ^ (1 << draw.below("bit", 8)));
    return Buffer.concat(draw.pick("damage", [[before], [before, after], [before, flipped, after], [bytes, flipped]]));
  }
}
