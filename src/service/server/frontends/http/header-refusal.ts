import type { IncomingMessage } from "node:http";
import { malformed, type Reply, refusal } from "./reply.ts";

const methodOverrides = ["x-http-method-override", "x-http-method", "x-method-override"];

/** Whether a header is absent, or has this value. */
const isAtMost = (field: string | undefined, value: string): boolean => !field || field.toLowerCase() === value;

const writeRefusalOf = ({ method, headers }: IncomingMessage): Reply | null => {
  if (headers["content-range"] !== undefined || headers.range !== undefined)
    return malformed("a value is written or deleted as a whole: leave out Content-Range and Range");
  if (headers["if"] !== undefined) return malformed("the header If is not supported: use If-Match");
  if (method !== "PUT" || isAtMost(headers["content-encoding"], "identity")) return null;
  return {
    ...refusal(415, "unsupported", "a value is stored as it is sent, without its Content-Encoding: leave that out"),
    headers: { "accept-encoding": "identity" },
  };
};

/**
 * Refuses headers that change the meaning of a request in a way that the gateway does not support.
 *
 * Source: RFC 9110, sections 8.4, 10.1.1 and 14.5; RFC 9112, sections 3.2 and 6.1.
 */
export const headerRefusalOf = (request: IncomingMessage): Reply | null => {
  const { method, headers, headersDistinct, httpVersion } = request;
  const hosts = headersDistinct["host"]?.length ?? 0;
  if (hosts > 1 || (hosts === 0 && httpVersion === "1.1")) return malformed("send exactly one Host header");
  if (httpVersion === "1.0" && headers["transfer-encoding"] !== undefined)
    return { ...malformed("HTTP/1.0 has no Transfer-Encoding: send Content-Length"), headers: { connection: "close" } };
  if (!isAtMost(headers["transfer-encoding"], "chunked"))
    return refusal(501, "unsupported", "the only supported Transfer-Encoding is chunked");
  if (!isAtMost(headers.expect, "100-continue"))
    return refusal(417, "unsupported", "the only supported Expect is 100-continue");
  const override = methodOverrides.find((name) => (headers[name] ?? method) !== method);
  if (override !== undefined) return malformed(`${override} is not supported: send the request with that method`);
  return method === "PUT" || method === "DELETE" ? writeRefusalOf(request) : null;
};
