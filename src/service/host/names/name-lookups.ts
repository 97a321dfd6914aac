import { isIP, type LookupFunction } from "node:net";
import { onAbort } from "../abort-actions.ts";
import { within } from "../timers/within.ts";
import { resolveName } from "./resolve-name.ts";

type Addresses = readonly string[];

interface Lookup {
  readonly result: Promise<Addresses>;
  readonly controller: AbortController;
  /** The signals of those who want the result, each with the function that stops listening to it. */
  readonly owners: Map<AbortSignal, () => void>;
}

/** The last good addresses of a name, or the error if it has never had any. */
type Known = { readonly reusedUntilMs: number } & (
  | { readonly kind: "addresses"; readonly addresses: Addresses }
  | { readonly kind: "error"; readonly error: unknown }
);

/** A lookup starts a process, so retried connections reuse its result for a while. */
const reusedMs = 3_000;
/** A lookup has this long to replace the last good addresses. It continues afterwards, for the next connection. */
const freshMsMax = 100;
const namesMax = 1_024;

const addressesIn = (known: Known): Addresses => {
  if (known.kind === "error") throw known.error;
  return known.addresses;
};

/** Runs one lookup of each name at a time, and remembers the last good addresses. */
export class NameLookups {
  readonly #resolve: typeof resolveName;
  readonly #pending = new Map<string, Lookup>();
  readonly #known = new Map<string, Known>();

  constructor(resolve: typeof resolveName) {
    this.#resolve = resolve;
  }

  /** Whether connections to a name wait for its lookup. */
  isAwaited(host: string): boolean {
    return this.#pending.has(host) && this.#known.get(host)?.kind !== "addresses";
  }

  /** Whether the first lookup of a name is pending. */
  isNew(host: string): boolean {
    return this.#pending.has(host) && !this.#known.has(host);
  }

  /** A lookup outlasts an attempt to connect, so that a slow name works too. It ends when all its owners have stopped. */
  async addressesOf(host: string, owner: AbortSignal): Promise<Addresses> {
    const known = this.#known.get(host);
    if (known !== undefined && performance.now() < known.reusedUntilMs) return addressesIn(known);
    const lookup = this.#pending.get(host) ?? this.#start(host);
    this.#addOwner(host, lookup, owner);
    return known?.kind === "addresses" ? within(lookup.result, freshMsMax, known.addresses) : lookup.result;
  }

  /** For the option `lookup` of `net.connect`. */
  functionFor(owner: AbortSignal): LookupFunction {
    return (host, { all }, done) =>
      void this.addressesOf(host, owner).then(
        (addresses) => {
          const found = addresses.map((address) => ({ address, family: isIP(address) }));
          if (all === true) done(null, found);
          else done(null, found[0]!.address, found[0]!.family);
        },
        (error: Error) => done(error, []),
      );
  }

  #start(host: string): Lookup {
    const controller = new AbortController();
    const result = this.#lookUp(host, controller.signal).finally(() => this.#end(host, lookup));
    const lookup: Lookup = { result, controller, owners: new Map() };
    this.#pending.set(host, lookup);
    return lookup;
  }

  async #lookUp(host: string, signal: AbortSignal): Promise<Addresses> {
    try {
      const addresses = await this.#resolve(host, signal);
      return this.#remember(host, { kind: "addresses", addresses, reusedUntilMs: performance.now() + reusedMs });
    } catch (error) {
      if (signal.aborted) throw error;
      // getent doesn't tell an unknown name from a failure of DNS, so the last good addresses stay in both cases.
      const last = this.#known.get(host);
      const reusedUntilMs = performance.now() + reusedMs;
      return this.#remember(
        host,
        last?.kind === "addresses" ? { ...last, reusedUntilMs } : { kind: "error", error, reusedUntilMs },
      );
    }
  }

  #remember(host: string, known: Known): Addresses {
    this.#known.delete(host);
    this.#known.set(host, known);
    if (this.#known.size > namesMax) this.#known.delete(this.#known.keys().next().value!);
    return addressesIn(known);
  }

  #addOwner(host: string, lookup: Lookup, owner: AbortSignal): void {
    const { owners, controller } = lookup;
    if (owners.has(owner)) return;
    const leave = (): void => {
      if ([...owners.keys()].some(({ aborted }) => !aborted)) return;
      controller.abort();
      this.#end(host, lookup);
    };
    owners.set(owner, onAbort(owner, leave));
  }

  #end(host: string, lookup: Lookup): void {
    for (const forget of lookup.owners.values()) forget();
    if (this.#pending.get(host) === lookup) this.#pending.delete(host);
  }
}

/** All replicas and clients of a process share their lookups. */
export const nameLookups: NameLookups = new NameLookups(resolveName);
