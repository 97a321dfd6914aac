import type { IncomingHttpHeaders } from "node:http";
import type { RequestBody, ResponseBody } from "../bodies.ts";
import type { RequestHeaders } from "../http2/fields.ts";
import { encodeFields } from "../http2/hpack-encoder.ts";
import type { Http2Stream } from "../http2/stream.ts";
import { codes, type Status } from "../statuses.ts";

/** Names are in lower case. */
type ResponseHeaders = { readonly [name: string]: string | number };

/** One request and its response, in either version of HTTP. */
export interface Exchange {
  /** Identifies the connection. */
  readonly connection: object;
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: RequestBody;
  readonly output: ResponseBody;
  readonly respond: (status: number, headers: ResponseHeaders) => void;
  /** Aborts the response, and discards its unsent bytes. */
  readonly reset: () => void;
}

const goOn = encodeFields({ ":status": 100 });

/** Like Node's server for HTTP/1.1, it tells a client that waits for status 100 to send its body. */
export const http2Exchange = (stream: Http2Stream, headers: RequestHeaders): Exchange => {
  if (headers["expect"]?.toLowerCase() === "100-continue") stream.inform(goOn);
  return {
    connection: stream.connection,
    method: headers[":method"]!,
    url: headers[":path"] ?? "",
    headers: { ...headers, host: headers[":authority"] ?? headers["host"] },
    body: stream,
    output: stream,
    respond: (status, more) => stream.respond(encodeFields({ ":status": status, ...more })),
    reset: () => stream.reset("internal"),
  };
};

export const jsonType = "application/json";
export const textType = "text/plain; charset=utf-8";

/** Sends a whole response. */
export const sendParts = (
  { respond, output, method }: Exchange,
  status: number,
  headers: ResponseHeaders,
  parts: readonly (string | Buffer)[],
): void => {
  const length = parts.reduce((sum, part) => sum + Buffer.byteLength(part), 0);
  respond(status, { ...headers, "content-length": length, "x-content-type-options": "nosniff" });
  if (method !== "HEAD") for (const part of parts) output.write(typeof part === "string" ? Buffer.from(part) : part);
  output.end();
};

const httpStatuses: Readonly<Record<number, number>> = {
  [codes.canceled]: 499,
  [codes.invalidArgument]: 400,
  [codes.deadlineExceeded]: 504,
  [codes.notFound]: 404,
  [codes.permissionDenied]: 403,
  [codes.resourceExhausted]: 429,
  [codes.failedPrecondition]: 400,
  [codes.outOfRange]: 400,
  [codes.unimplemented]: 501,
  [codes.unavailable]: 503,
  [codes.unauthenticated]: 401,
};

export const statusJson = ({ code, message }: Status): string => JSON.stringify({ code, message });

export const sendStatus = (exchange: Exchange, status: Status, text: string = statusJson(status)): void =>
  sendParts(exchange, httpStatuses[status.code] ?? 500, { "content-type": jsonType }, [text]);
