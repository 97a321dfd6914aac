// A small gRPC client for etcd's API, without retries or reconnection.
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from "node:http2";
import type { ConnectionOptions } from "node:tls";
import { errorText } from "../../../../host/error-text.ts";
import type { Decoded, Encodable } from "../schema/message-types.ts";
import { grpcPathOf, type MethodName, type methods } from "../schema/methods.ts";
import { Status } from "../statuses.ts";
import { FrameReader, frameOf } from "./framing.ts";
import { type Route, routes } from "./routes.ts";

export type GrpcRequest<Name extends MethodName> = Encodable<(typeof methods)[Name][2]>;
export type GrpcResponse<Name extends MethodName> = Decoded<(typeof methods)[Name][3]>;

/** The code of a call that has ended without a status, such as one whose connection broke. */
export const noStatus = -1;

const decodedText = (text: string): string => {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
};

/** One call. Responses are read only on demand. */
export class GrpcClientCall<Name extends MethodName> {
  readonly stream: ClientHttp2Stream;
  readonly #route: Route;
  readonly #reader: FrameReader;
  readonly #chunks: AsyncIterator<Buffer>;
  #headers: IncomingHttpHeaders = {};
  #failure = "the call was reset";

  /** @throws if the session has ended. */
  constructor(session: ClientHttp2Session, method: Name, metadata: OutgoingHttpHeaders, bytesMax: number = 2 ** 31) {
    const path = grpcPathOf(method);
    this.#route = routes.get(path)!;
    this.#reader = new FrameReader(bytesMax);
    const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc", te: "trailers" };
    this.stream = session.request({ ...headers, ...metadata });
    const keep = (received: IncomingHttpHeaders): void => {
      this.#headers = received;
    };
    this.stream.on("response", keep).on("trailers", keep);
    this.stream.on("error", (error: Error) => {
      this.#failure = errorText(error.cause ?? error);
    });
    this.#chunks = this.stream.iterator({ destroyOnReturn: false });
  }

  send(request: GrpcRequest<Name>): this {
    this.stream.write(frameOf(this.#route.request, request));
    return this;
  }

  end(): this {
    this.stream.end();
    return this;
  }

  cancel(error?: Error): void {
    this.stream.destroy(error);
  }

  /** The next response, or null if the call has ended successfully. @throws Status. */
  async next(): Promise<GrpcResponse<Name> | null> {
    for (;;) {
      const bytes = this.#reader.next();
      if (bytes !== null) return this.#decode(bytes);
      const chunk = await this.#chunks.next().catch(() => null);
      if (chunk === null || chunk.done === true) break;
      this.#reader.add(chunk.value);
    }
    const { "grpc-status": code, "grpc-message": message = "" } = this.#headers;
    if (code === "0") return null;
    throw code === undefined
      ? new Status(noStatus, this.#failure)
      : new Status(Number(code), decodedText(String(message)));
  }

  /** Makes a unary call. @throws Status. */
  async exchange(request: GrpcRequest<Name>): Promise<GrpcResponse<Name>> {
    const response = await this.send(request).end().next();
    if (response === null) throw new Status(noStatus, "the call has ended without a response");
    await this.next();
    return response;
  }

  #decode(bytes: Buffer): GrpcResponse<Name> {
    try {
      return this.#route.response.decode(bytes) as unknown as GrpcResponse<Name>;
    } catch {
      throw new Status(noStatus, "the response is not valid protobuf");
    }
  }
}

/**
 * In megabytes. Requests that wait to be read count towards this limit, and above it Node resets the streams of
 * responses.
 */
const maxSessionMemory = 1_024;

/** Opens an HTTP/2 connection. If the connection fails, the error is reported by its calls. */
export const connectGrpc = (url: string, tls: ConnectionOptions = {}): ClientHttp2Session =>
  connect(url, { maxSessionMemory, ...tls }).on("error", () => undefined);
