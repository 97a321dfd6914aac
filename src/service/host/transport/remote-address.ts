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

/** The topic under which a line counts as a repeat. It leaves out the port, which changes whenever a client connects. */
export const repeatTopic = (text: string, address: string | undefined): string =>
  withAddress(text, address?.slice(0, address.lastIndexOf(":")));

/** Why a connection was refused or closed. The message ends with the address of the connection's other end. */
export class RemoteError extends Error {
  readonly #why: string;
  readonly #address: string | undefined;

  constructor(why: string, address: string | undefined, options?: ErrorOptions) {
    super(withAddress(why, address), options);
    this.#why = why;
    this.#address = address;
  }

  /** The parts of an error's message. Any other error has no address. */
  static partsOf(error: Error): { readonly why: string; readonly address: string | undefined } {
    return #why in error ? { why: error.#why, address: error.#address } : { why: error.message, address: undefined };
  }
}
