import { Socket } from "node:net";

/** Ports of this machine on which other replicas listen, and the ports of the proxies that stand before them. */
export type Routes = { readonly [port: number]: number };

let routes: Routes = {};

/**
 * Leads this process's connections through proxies from now on. A replica has one address for all others, so the address
 * can't name a proxy that cuts off a single one of them.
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

/** Has every connection that this process opens follow the routes. */
export const followRoutes = (): void => {
  const connect = Socket.prototype.connect as Connect;
  const follow: Connect = function (first, ...rest) {
    // `net.connect` hands its arguments on as one list.
    if (Array.isArray(first)) first[0] = routed(first[0]);
    return connect.call(this, Array.isArray(first) ? first : routed(first), ...rest);
  };
  Socket.prototype.connect = follow as typeof Socket.prototype.connect;
};
