// The suffix by which a line of the log names the other end of a connection.
import type { Socket } from "node:net";

type Remote = Partial<Pick<Socket, "remoteAddress" | "remotePort">>;

/**
 * `HOST:PORT`, or undefined if the connection was reset before its address was read. A socket remembers its address once
 * it was read, and a TLS socket that has closed still has the TCP socket below it.
 */
export const remoteAddressOf = (socket: Remote & { readonly _parent?: Remote | null }): string | undefined => {
  const { remoteAddress, remotePort } = socket.remoteAddress === undefined ? (socket._parent ?? socket) : socket;
  const host = remoteAddress?.replace(/^::ffff:(?=\d+\.)/, "");
  return host && (host.includes(":") ? `[${host}]:${remotePort}` : `${host}:${remotePort}`);
};

export const withAddress = (text: string, address: string | undefined): string =>
  address === undefined ? text : `${text} (from ${address})`;

/** A client that connects again has another port, but its lines are repeats. */
export const withoutPort = (text: string): string => text.replace(/:\d+\)$/, ")");
