import { connect, type Socket, type TcpNetConnectOpts } from "node:net";

/** Receives the bytes of one read. They are valid only during the call. */
type Reader = (bytes: Uint8Array, length: number) => void;

/** One buffer serves all sockets, because each read is handled before the next one starts. */
let shared: Buffer | undefined;
const readers = new WeakMap<Socket, { read: Reader }>();

/**
 * Creates a socket that reads into a shared buffer. This saves an allocation and the stream's machinery for each read.
 * Node offers such reads neither for accepted connections nor for TLS over an open socket. Bytes that arrive before
 * `onBytes` is called are dropped, so the peer must not send first.
 */
export const connectWithDirectReads = (options: TcpNetConnectOpts): Socket => {
  shared ??= Buffer.allocUnsafeSlow(64 * 1024);
  const buffer = shared;
  const reader: { read: Reader } = { read: () => undefined };
  const callback = (length: number): boolean => {
    reader.read(buffer, length);
    return true;
  };
  const socket = connect({ ...options, onread: { buffer, callback } });
  readers.set(socket, reader);
  return socket;
};

/** Passes everything that a socket receives to `read`. */
export const onBytes = (socket: Socket, read: Reader): void => {
  const reader = readers.get(socket);
  if (reader === undefined) socket.on("data", (bytes: Buffer) => read(bytes, bytes.length));
  else reader.read = read;
};
