import type { Socket } from "node:net";

/**
 * Distinguishes HTTP from the native protocol by the first two bytes, and leaves the socket paused with nothing
 * consumed. A native greeting begins with its length, at most 1,024 in little-endian, so its second byte is never a
 * letter.
 */
export const detectHttp = (socket: Socket, onDetected: (isHttp: boolean) => void): void => {
  let head = Buffer.alloc(0);
  const onData = (bytes: Buffer): void => {
    head = Buffer.concat([head, bytes]);
    if (head.length < 2) return;
    socket.off("data", onData).pause().unshift(head);
    onDetected(/^[A-Z]{2}$/.test(head.toString("latin1", 0, 2)));
  };
  socket.on("data", onData);
};
