/** An address to listen on or to connect to. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Whether a host stands for all interfaces of a listener, and so names no machine. */
export const isWildcard = (host: string): boolean => /^[0:.]+$/.test(host);
