import type { X509Certificate } from "node:crypto";
import type { Dispatcher } from "../dispatcher.ts";
import type { RequestHeaders } from "../http2/fields.ts";
import type { Http2Stream } from "../http2/stream.ts";
import { codes, Status, statusOf } from "../statuses.ts";
import { timeoutMsOf } from "../timeouts.ts";
import { allowsCompression } from "./compression.ts";
import { GrpcCall, refuseStream } from "./grpc-call.ts";
import { routes } from "./routes.ts";

/** Serves a stream for which `isGrpc` holds. */
export const serveGrpc = (
  dispatcher: Dispatcher,
  stream: Http2Stream,
  headers: RequestHeaders,
  certificate: X509Certificate | null,
): void => {
  const route = routes.get(headers[":path"] ?? "");
  if (route === undefined)
    return refuseStream(stream, new Status(codes.unimplemented, `unknown method ${headers[":path"]}`));
  const token = headers["token"] ?? headers["authorization"];
  const head = { method: route.method, certificate, token, requiresLeader: headers["hasleader"] === "true" };
  try {
    const timeoutMs = timeoutMsOf(headers);
    new GrpcCall(stream, route, head, dispatcher, allowsCompression(headers["grpc-encoding"])).start(timeoutMs);
  } catch (error) {
    const status = statusOf(error);
    dispatcher.onRefused(route.method, status);
    refuseStream(stream, status);
  }
};
