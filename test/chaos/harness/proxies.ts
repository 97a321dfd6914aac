import { type CutKind, CuttingProxy } from "./cutting-proxy.ts";
import type { Network } from "./network.ts";
import type { Routes } from "./routes.ts";

const reversed: { readonly [kind in CutKind]: CutKind } = {
  reset: "reset",
  silent: "silent",
  "requests lost": "replies lost",
  "replies lost": "requests lost",
};

/** Routes each ordered pair of replicas through a TCP proxy in this process. It needs no privileges. */
export class Proxies implements Network {
  readonly #ports = new Map<number, number>();
  /** Indexed by the connecting replica, then by its target. */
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
