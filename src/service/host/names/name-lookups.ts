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

/** A lookup has this long to replace the last good addresses. It continues afterwards, for the next connection. */
const freshMsMax = 100;
const namesMax = 1_024;

/** Runs one lookup of each name at a time, and remembers the last good addresses. */
export class NameLookups {
  readonly #resolve: typeof resolveName;
  readonly #pending = new Map<string, Lookup>();
  readonly #lastGood = new Map<string, Addresses>();

  constructor(resolve: typeof resolveName) {
    this.#resolve = resolve;
  }

  /** Whether connections to a name wait for its lookup. */
  isAwaited(host: string): boolean {
    return this.#pending.has(host) && !this.#lastGood.has(host);
  }

  /** A lookup outlasts an attempt to connect, so that a slow name works too. It ends when all its owners have stopped. */
  async addressesOf(host: string, owner: AbortSignal): Promise<Addresses> {
    const lookup = this.#pending.get(host) ?? this.#start(host);
    this.#addOwner(host, lookup, owner);
    const lastGood = this.#lastGood.get(host);
    return lastGood === undefined ? lookup.result : within(lookup.result, freshMsMax, lastGood);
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
      this.#lastGood.delete(host);
      this.#lastGood.set(host, addresses);
      if (this.#lastGood.size > namesMax) this.#lastGood.delete(this.#lastGood.keys().next().value!);
      return addresses;
    } catch (error) {
      // The address of a name that no longer exists may belong to another machine.
      if ((error as NodeJS.ErrnoException).code === "ENOTFOUND" && !signal.aborted) this.#lastGood.delete(host);
      const lastGood = this.#lastGood.get(host);
      if (lastGood === undefined) throw error;
      return lastGood;
    }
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
