import type { NodeId } from "../../model/index.ts";

export const isLoopback = (address: string): boolean => /^(?:(?:::ffff:)?127\.|::1$)/.test(address);
export const isWildcard = (address: string): boolean => address === "::" || address === "0.0.0.0";

/** The names and IP addresses of a system's hosts. */
export class Addresses {
  readonly names: readonly string[];

  constructor(names: readonly string[]) {
    this.names = names;
  }

  of(node: NodeId): string {
    return `10.0.0.${node + 1}`;
  }

  /** What DNS answers. */
  lookUp(name: string): string | undefined {
    const plain = name.toLowerCase().replace(/\.$/, "");
    if (plain === "localhost") return "127.0.0.1";
    return this.names.includes(plain) ? this.of(this.names.indexOf(plain)) : undefined;
  }

  /** The host that an address names, as seen from `self`. */
  nodeAt(address: string, self: NodeId): NodeId | undefined {
    if (isLoopback(address) || isWildcard(address)) return self;
    const node = Number(/^(?:::ffff:)?10\.0\.0\.(\d+)$/.exec(address)?.[1]) - 1;
    return node >= 0 && node < this.names.length ? node : undefined;
  }
}
