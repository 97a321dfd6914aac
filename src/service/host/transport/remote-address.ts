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

interface Refusal {
  readonly why: string;
  readonly address: string | undefined;
}

/** Not fields of the error, since `onEvent` passes it on to users. */
const refusals = new WeakMap<Error, Refusal>();

/** Why a connection was refused or closed. The message ends with the address of the connection's other end. */
export const remoteError = (why: string, address: string | undefined, options?: ErrorOptions): Error => {
  const error = new Error(withAddress(why, address), options);
  refusals.set(error, { why, address });
  return error;
};

/** The parts of the message of a `remoteError`. Any other error has no address. */
export const refusalOf = (error: Error): Refusal => refusals.get(error) ?? { why: error.message, address: undefined };
