// What is left of the handshake of TLS: it fails if only one end of a connection is secure.
import { Buffer } from "node:buffer";
import type { Socket } from "node:net";
import { greeting } from "../network/greeting.ts";

const greetingBytes = Buffer.from(greeting, "latin1");

const errorOf = (code: string, message: string): Error => Object.assign(new Error(message), { code });

export const greet = (socket: Socket): boolean => socket.write(greetingBytes);

/** Takes the peer's greeting from what the socket reads, before any listener sees it. */
export const awaitGreeting = (socket: Socket, done: (error?: Error) => void): void => {
  const { push } = socket;
  let received = Buffer.alloc(0);
  socket.push = (chunk: Uint8Array | null) => {
    if (chunk !== null) received = Buffer.concat([received, chunk]);
    const head = received.toString("latin1", 0, greeting.length);
    if (chunk !== null && head !== greeting && greeting.startsWith(head)) return true;
    socket.push = push;
    if (chunk === null)
      done(errorOf("ECONNRESET", "network socket disconnected before secure TLS connection was established"));
    else if (head !== greeting)
      done(errorOf("ERR_SSL_WRONG_VERSION_NUMBER", "wrong version number: the peer does not use TLS"));
    else done();
    return socket.destroyed || socket.push(received.subarray(greeting.length));
  };
  // A server may have looked at the first bytes, to tell HTTPS from HTTP.
  if (socket.readableLength > 0) socket.push(socket.read());
  else if (!socket.connecting) socket.read(0);
};
