import { Socket } from "node:net";

/** Maps the port of each peer to the port of the proxy in front of it. */
export type Routes = { readonly [port: number]: number };

let routes: Routes = {};

/**
 * Sets the proxies for this process's future connections. All peers know a replica by the same address, so a separate
 * proxy for each pair can't be configured in the cluster file.
 */
export const setRoutes = (next: Routes): void => {
  routes = next;
};

type Connect = (this: Socket, ...args: unknown[]) => Socket;

const routed = (target: unknown): unknown => {
  if (typeof target === "number") return routes[target] ?? target;
  const { port } = target as { readonly port?: number };
  return port === undefined || routes[port] === undefined ? target : { ...(target as object), port: routes[port] };
};

/** Patches `Socket.prototype.connect` to apply the routes. */
export const followRoutes = (): void => {
  const connect = Socket.prototype.connect as Connect;
  const follow: Connect = function (first, ...rest) {
    // `net.connect` passes its normalized arguments as one array.
    if (Array.isArray(first)) first[0] = routed(first[0]);
    return connect.call(this, Array.isArray(first) ? first : routed(first), ...rest);
  };
  Socket.prototype.connect = follow as typeof Socket.prototype.connect;
};
