import type { Socket } from "node:net";
import { Duplex } from "node:stream";

/**
 * Two connected sockets without a kernel buffer: a write is complete once the other side has room for more.
 * `chunkBytes` splits the bytes.
 */
export const memorySockets = (chunkBytes: () => number = () => 65_536): readonly [Socket, Socket] => {
  const blocked: ((() => void) | undefined)[] = [];
  const sideOf = (side: number): Socket => {
    const duplex = new Duplex({
      allowHalfOpen: false,
      read: () => {
        const onWritten = blocked[1 - side];
        blocked[1 - side] = undefined;
        onWritten?.();
      },
      // A real socket never calls its peer from within a write, and `node:http2` relies on that.
      write: (bytes: Buffer, _, onWritten) =>
        queueMicrotask(() => {
          let hasRoom = true;
          for (let at = 0, end = 0; at < bytes.length; at = end) {
            end = at + chunkBytes();
            hasRoom = sockets[1 - side]!.push(Buffer.from(bytes.subarray(at, end)));
          }
          if (hasRoom) onWritten();
          else blocked[side] = onWritten;
        }),
      final: (done) => {
        sockets[1 - side]!.push(null);
        done();
      },
      destroy: (error, done) => {
        setImmediate(() => sockets[1 - side]!.destroy());
        done(error);
      },
    });
    return Object.assign(duplex, { setNoDelay: () => duplex }) as unknown as Socket;
  };
  const sockets = [sideOf(0), sideOf(1)] as const;
  return sockets;
};
