import { type ServerResponse, STATUS_CODES } from "node:http";
import { isUint8Array } from "../../../../model/plain/realm.ts";

/** A response with JSON, with the bytes of a value, or without content. */
export interface Reply {
  readonly status: number;
  readonly body: object | null;
  readonly headers?: { readonly [name: string]: string };
}

/** The response to a request that had no effect. */
export const refusal = (status: number, why: string, message: string): Reply => ({
  status,
  body: { why, message, happened: "no" },
});

/** The response to an invalid request. */
export const malformed = (message: string): Reply => refusal(400, "malformed", message);

export const send = (response: ServerResponse, { status, body, headers }: Reply): void => {
  const common = { ...headers, "x-content-type-options": "nosniff", "cache-control": "no-store" };
  if (body === null) return void response.writeHead(status, common).end();
  const isRaw = isUint8Array(body);
  const bytes = isRaw ? body : Buffer.from(`${JSON.stringify(body)}\n`);
  const type = isRaw ? "application/octet-stream" : "application/json";
  response.writeHead(status, { ...common, "content-type": type, "content-length": bytes.length }).end(bytes);
};

/**
 * The raw text of a connection's last response, for input that Node could not parse and so gave no `ServerResponse`.
 */
export const closingText = ({ status, body }: Reply): string =>
  `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: application/json\r\nconnection: close\r\n\r\n${JSON.stringify(body)}\n`;
