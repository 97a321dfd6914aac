import type { ListenOptions } from "node:net";
import type { Address } from "./address.ts";

/**
 * `[::]` means all interfaces, with IPv6 and IPv4. Without a host, Node listens there too, but falls back to
 * `0.0.0.0` on a machine without IPv6.
 */
export const listenOptionsOf = ({ host, port }: Address): ListenOptions => (host === "::" ? { port } : { host, port });
