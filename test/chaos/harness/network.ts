import { type CutKind, CuttingProxy } from "./cutting-proxy.ts";
import { Namespaces } from "./namespaces.ts";
import type { Routes } from "./routes.ts";

/** What a cut between replicas is made of. */
export type NetworkKind = "proxies" | "namespaces";

/** The network between the replicas of a run. */
export interface Network {
  /** Makes a place for a replica that listens on `port` for the others. */
  readonly attach: (id: number, port: number) => Promise<void>;
  /** The address at which a replica listens. */
  readonly hostOf: (id: number) => string;
  /** The proxies through which a replica reaches the others. */
  readonly routesOf: (id: number) => Routes;
  /** What stands before the command that starts a replica. */
  readonly prefixOf: (id: number) => readonly string[];
  /** Cuts two replicas off from each other. `requests lost`: what `one` sends is lost; `replies lost`: what `other` sends. */
  readonly cut: (one: number, other: number, kind: CutKind) => Promise<void>;
  readonly heal: (one: number, other: number) => Promise<void>;
  readonly close: () => void;
}

const reversed: { readonly [kind in CutKind]: CutKind } = {
  reset: "reset",
  silent: "silent",
  "requests lost": "replies lost",
  "replies lost": "requests lost",
};

/** Each replica reaches each other one through a proxy of this process: needs no rights. */
class Proxies implements Network {
  readonly #ports = new Map<number, number>();
  /** By who connects, then by whom it reaches. */
  readonly #proxies = new Map<number, Map<number, CuttingProxy>>();

  async attach(id: number, port: number): Promise<void> {
    const own = new Map<number, CuttingProxy>();
    for (const [other, otherPort] of this.#ports) {
      own.set(other, await CuttingProxy.open(otherPort));
      this.#proxies.get(other)!.set(id, await CuttingProxy.open(port));
    }
    this.#proxies.set(id, own);
    this.#ports.set(id, port);
  }

  hostOf(): string {
    return "127.0.0.1";
  }

  routesOf(id: number): Routes {
    return Object.fromEntries([...this.#proxies.get(id)!].map(([other, { port }]) => [this.#ports.get(other)!, port]));
  }

  prefixOf(): readonly string[] {
    return [];
  }

  async cut(one: number, other: number, kind: CutKind): Promise<void> {
    this.#proxies.get(one)?.get(other)?.cut(kind);
    this.#proxies.get(other)?.get(one)?.cut(reversed[kind]);
  }

  async heal(one: number, other: number): Promise<void> {
    this.#proxies.get(one)?.get(other)?.heal();
    this.#proxies.get(other)?.get(one)?.heal();
  }

  close(): void {
    for (const own of this.#proxies.values()) for (const proxy of own.values()) proxy.close();
  }
}

/** @throws where the kernel does not permit it. */
export const openNetwork = async (kind: NetworkKind): Promise<Network> =>
  kind === "proxies" ? new Proxies() : Namespaces.open();
