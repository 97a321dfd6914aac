import { once } from "node:events";
import { performServerHandshake } from "node:http2";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, it } from "vitest";
import { AcceptedStreams } from "./accepted-streams.ts";

const [headers, reset, settings, ping, goaway] = [1, 3, 4, 6, 7];

const frame = (type: number, flags: number, stream: number, payload: readonly number[]) => {
  const bytes = Buffer.from([0, 0, payload.length, type, flags, 0, 0, 0, 0, ...payload]);
  bytes.writeUInt32BE(stream, 5);
  return bytes;
};

/** POST http://a/, without a body. */
const request = (stream: number) => frame(headers, 5, stream, [0x83, 0x86, 0x84, 0x01, 1, 0x61]);

/** Sends frames in one write. Returns the streams that were served, and the id in a GOAWAY. */
const outcomeOf = async (
  frames: readonly Buffer[],
  isDone: (served: readonly number[], lastId?: number) => boolean,
) => {
  const served: number[] = [];
  let lastId: number | undefined;
  const server = createServer((socket) => {
    const session = performServerHandshake(socket).on("error", () => undefined);
    const accepted = new AcceptedStreams(session);
    session.on("stream", (stream) => {
      const id = stream.on("error", () => undefined).id!;
      accepted.add(stream, () => served.push(id));
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const socket = connect((server.address() as AddressInfo).port, "127.0.0.1").on("error", () => undefined);
  let input = Buffer.alloc(0);
  socket.on("data", (chunk) => {
    for (
      input = Buffer.concat([input, chunk]);
      input.length >= 9 && input.length >= 9 + input[2]!;
      input = input.subarray(9 + input[2]!)
    ) {
      if (input[3] === goaway) lastId ??= input.readUInt32BE(9);
      if (input[3] === ping && input[4] === 0) socket.write(frame(ping, 1, 0, [...input.subarray(9, 17)]));
    }
  });
  socket.write(Buffer.concat([Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), frame(settings, 0, 0, []), ...frames]));
  await expect.poll(() => isDone(served, lastId)).toBe(true);
  socket.destroy();
  await new Promise((resolve) => server.close(resolve));
  return { served, lastId };
};

it("serves a stream that arrives while frames are queued", async () => {
  expect((await outcomeOf([request(1), request(3)], (served) => served.length === 2)).served).toEqual([1, 3]);
});

it("serves no stream that a GOAWAY calls unprocessed", async () => {
  const resets = Array.from({ length: 1_200 }, () => frame(reset, 0, 1, [0, 0, 0, 8]));
  const { served, lastId } = await outcomeOf(
    [request(1), request(3), ...resets, request(5)],
    (_served, id) => id !== undefined,
  );
  expect(lastId).toBe(3);
  expect(served).not.toContain(5);
});
