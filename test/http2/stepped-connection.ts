import { Http2Connection } from "../../src/service/server/frontends/etcd/http2/connection.ts";
import type { RequestHeaders } from "../../src/service/server/frontends/etcd/http2/fields.ts";
import type { Frame } from "../../src/service/server/frontends/etcd/http2/frames.ts";
import { encodeFields } from "../../src/service/server/frontends/etcd/http2/hpack-encoder.ts";
import type { Http2Stream } from "../../src/service/server/frontends/etcd/http2/stream.ts";
import type { Census, StreamHandler } from "../../src/service/server/frontends/etcd/http2/stream-table.ts";
import { framesIn, greeting, textOf } from "./raw-frames.ts";

export const ok: Buffer = encodeFields({ ":status": 200 });

/** Sends a whole response. */
export const answer = (stream: Http2Stream, bytes: number): void => {
  stream.respond(ok);
  stream.write(Buffer.alloc(bytes));
  stream.end(ok);
};

export interface Received {
  readonly stream: Http2Stream;
  readonly headers: RequestHeaders;
  body: string;
  hasEnded: boolean;
}

export interface SteppedOptions {
  readonly onStream?: StreamHandler;
  readonly census?: Census;
  readonly greets?: boolean;
}

/** The state machine, with the test in place of the socket, the clock and the application. */
export class SteppedConnection {
  readonly connection: Http2Connection;
  readonly received = new Map<number, Received>();
  readonly refusals: string[] = [];

  constructor({ onStream, census = { streams: 0 }, greets = true }: SteppedOptions = {}) {
    const record: StreamHandler = (stream, headers) => {
      const received: Received = { stream, headers, body: "", hasEnded: false };
      this.received.set(stream.id, received);
      stream.read(
        (bytes) => {
          received.body += bytes.toString("latin1");
        },
        () => {
          received.hasEnded = true;
        },
      );
      onStream?.(stream, headers);
    };
    this.connection = new Http2Connection(
      census,
      record,
      () => undefined,
      (why) => this.refusals.push(why),
    );
    if (greets) this.send(greeting);
  }

  stream(id: number): Http2Stream {
    return this.received.get(id)!.stream;
  }

  /** Delivers the bytes, and reads all output. */
  exchange(...bytes: readonly Buffer[]): Frame[] {
    const output: Buffer[] = [];
    this.connection.receive(Buffer.concat(bytes));
    do {
      this.connection.process(Number.POSITIVE_INFINITY);
      while (this.connection.hasOutput) output.push(this.connection.takeOutput()!);
    } while (this.connection.hasInput);
    return framesIn(Buffer.concat(output));
  }

  /** The same, with the output in words. */
  send(...bytes: readonly Buffer[]): string[] {
    return this.exchange(...bytes).map(textOf);
  }

  /** Advances the clock, while the client reads. */
  tick(count = 1): string[] {
    return Array.from({ length: count }).flatMap(() => {
      this.connection.tick();
      return this.send();
    });
  }
}
