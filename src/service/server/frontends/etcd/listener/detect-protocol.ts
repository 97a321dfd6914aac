import type { Socket } from "node:net";

export type HttpProtocol = "h2" | "http/1.1";

/** The start of the connection preface of HTTP/2 (RFC 9113, section 3.4). No method of HTTP/1.1 is named `PRI`. */
const preface = "PRI ";
const tlsHandshakeRecord = 0x16;
/** A complete first line that is not an HTTP/1 request line. It counts as an invalid preface, and gets no HTTP/1 reply. */
const foreignLine = /^[^\r\n]+(?<! HTTP\/1\.\d)\r?\n/;

/** Detects the protocol from the first bytes of a connection, and leaves the socket paused with nothing consumed. */
export const detectProtocol = (socket: Socket, onDetected: (protocol: HttpProtocol | "tls") => void): void => {
  let head = Buffer.alloc(0);
  const onData = (bytes: Buffer): void => {
    head = Buffer.concat([head, bytes]);
    const start = head.toString("latin1", 0, preface.length);
    if (start !== preface && preface.startsWith(start)) return;
    socket.off("data", onData).pause().unshift(head);
    if (head[0] === tlsHandshakeRecord) return onDetected("tls");
    onDetected(start === preface || foreignLine.test(head.toString("latin1")) ? "h2" : "http/1.1");
  };
  socket.on("data", onData);
};
