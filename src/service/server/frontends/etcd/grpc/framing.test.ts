import { expect, it } from "vitest";
import { codecOf } from "../schema/codec.ts";
import { FrameReader, piecesOf } from "./framing.ts";

it.each([
  [10, 1],
  [2_000, 2],
])(
  "a response with %i shared bytes is one message in %i pieces, and large shared bytes are not copied",
  (bytes, count) => {
    const codec = codecOf("WatchResponse");
    const shared = { events: [{ kv: { value: Buffer.alloc(bytes, 7) } }] };
    const [one, other] = [1, 2].map((id) => piecesOf(codec, { watch_id: id }, shared));
    expect(one).toHaveLength(count);
    expect(one!.at(-1) === other!.at(-1)).toBe(count === 2);
    const reader = new FrameReader(10_000);
    for (const piece of [...one!, ...other!]) reader.add(piece);
    for (const id of [1, 2])
      expect(codec.toObject(codec.decode(reader.next()!), { longs: Number })).toEqual({ watch_id: id, ...shared });
    expect(reader.bytes).toBe(0);
  },
);
