import type { Trace } from "../../../model/index.ts";

/** Tells whether the module at a path is a link below the protocol, or a part of such a link. */
export type IsLink = (path: string) => boolean;

/** The path of the module that uses the module at `path`. */
export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf(".")));

/** How far a module is below the top, or below the `port` that the property observes: 0, 1, or 2 for all the rest. */
export const depthOf = (path: string, port: string): number => {
  const plain = path.replace(/\[\d+\]/g, "[]");
  const below = `${plain}.`.startsWith(`${port}.`) ? plain.slice(port.length) : plain;
  return Math.min(2, below.split(".").filter((part) => part !== "").length);
};

/**
 * Finds the links of a run: the modules that are asked to `send`. Their sequence numbers and buffers change with every
 * message, and would hide the protocol's own changes. The top module and the module at `port`, which the violated
 * property observes, never count as links.
 */
export const linksOf = ({ events }: Trace, port = ""): IsLink => {
  const links = new Set(events.flatMap(({ kind, name, path }) => (kind === "request" && name === "send" ? path : [])));
  const isLink: IsLink = (path) => path !== "" && path !== port && (links.has(path) || isLink(parentOf(path)));
  return isLink;
};
