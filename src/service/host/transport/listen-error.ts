import type { Address } from "../address.ts";
import { ListenError } from "../errors.ts";

/** The reason and remedy for a system error on listening. */
const reasonOf = (code: string | undefined, host: string): string | undefined => {
  switch (code) {
    case "EADDRINUSE":
      return "another process is listening there. Stop it, or choose another port";
    case "EADDRNOTAVAIL":
      return `this machine does not have the address ${host}, or not yet. Wait until its network is up, or correct the address`;
    case "EAI_AGAIN":
    case "ENOTFOUND":
      return `the name ${host} does not resolve, or not yet. Wait until the name service responds, or correct the name`;
    case "EACCES":
      return "this user may not open that port. Choose one above 1023";
    default:
      return undefined;
  }
};

/** Converts a system error on listening to one with a reason and a remedy. */
export const listenErrorOf = ({ host, port }: Address, cause: unknown): ListenError => {
  const { code, message } = cause as NodeJS.ErrnoException;
  const address = host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
  const reason = reasonOf(code, host);
  return new ListenError(`cannot listen on ${address}: ${reason === undefined ? message : `${reason} (${code})`}`, {
    cause,
  });
};
