import { ClientClosedError } from "../../../client/service-errors.ts";
import { descriptorLimit } from "../../../host/descriptors.ts";

export interface PoolLimits {
  /** Asked whenever a client is added, since it may change. */
  readonly clientsMax: () => number;
  readonly waitersMax: number;
  readonly waitMsMax: number;
  /** A client that was not used for this long is closed. */
  readonly idleMsMax: number;
}

/** The part of the process's descriptors that a pool's clients may hold. Each connects to every other member. */
const descriptorShare = 1 / 8;
const clientsMax = 256;

/** The limits for the clients of one front end. With the time of a call, a wait stays within 30 seconds. */
export const poolLimitsFor = (members: () => number): PoolLimits => ({
  clientsMax() {
    const affordable = Math.floor((descriptorLimit() * descriptorShare) / Math.max(1, members() - 1));
    return Math.min(clientsMax, Math.max(2, affordable));
  },
  waitersMax: clientsMax,
  waitMsMax: 10_000,
  idleMsMax: 5 * 60 * 1_000,
});

interface Closable {
  close(): Promise<void>;
}

interface Entry<Client> {
  readonly client: Promise<Client>;
  readonly idleTimer: NodeJS.Timeout;
  users: number;
}

interface Waiter<Client> {
  readonly key: string;
  readonly open: () => Promise<Client>;
  readonly resolve: (entry: Entry<Client> | null) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Keeps clients by key, so that the requests of one caller share a session. When the pool is full, the least recently used
 * idle client is closed. A client that is in use is never evicted, since its commands would end with an unknown outcome.
 */
export class ClientPool<Client extends Closable> {
  readonly #limits: PoolLimits;
  /** The least recently used first. */
  readonly #entries = new Map<string, Entry<Client>>();
  readonly #waiters: Waiter<Client>[] = [];
  readonly #closing = new Set<Promise<unknown>>();
  #isClosed = false;

  constructor(limits: PoolLimits) {
    this.#limits = limits;
  }

  /**
   * Runs `work` with the client for `key`, and opens that client if necessary. If all clients are in use, it waits for its
   * turn. Returns null without running `work` if too many are waiting already, or if the wait times out.
   *
   * @throws ClientClosedError if the pool is closed.
   */
  async use<T>(key: string, open: () => Promise<Client>, work: (client: Client) => Promise<T>): Promise<T | null> {
    if (this.#isClosed) throw new ClientClosedError("no");
    if (this.#waiters.length >= this.#limits.waitersMax) return null;
    const entry = await this.#acquire(key, open);
    if (entry === null) return null;
    try {
      return await work(await entry.client);
    } finally {
      entry.users--;
      if (!this.#isClosed) entry.idleTimer.refresh();
      this.#admit();
    }
  }

  /** Closes all clients, which fails their pending calls. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { reject } of this.#waiters.splice(0)) reject(new ClientClosedError("no"));
    for (const [key, entry] of this.#entries) this.#remove(key, entry);
    await Promise.all(this.#closing);
  }

  #acquire(key: string, open: () => Promise<Client>): Promise<Entry<Client> | null> {
    let timer: NodeJS.Timeout | undefined;
    return new Promise<Entry<Client> | null>((resolve, reject) => {
      const waiter = { key, open, resolve, reject };
      this.#waiters.push(waiter);
      this.#admit();
      if (this.#waiters.length > 0) timer = setTimeout(() => this.#giveUp(waiter), this.#limits.waitMsMax);
    }).finally(() => clearTimeout(timer));
  }

  #giveUp(waiter: Waiter<Client>): void {
    this.#waiters.splice(this.#waiters.indexOf(waiter), 1);
    waiter.resolve(null);
    this.#admit();
  }

  /** Strictly in order of arrival. Otherwise busy callers could keep their clients forever, and starve the others. */
  #admit(): void {
    while (this.#waiters.length > 0) {
      const { key, open, resolve } = this.#waiters[0]!;
      const entry = this.#entries.get(key) ?? this.#add(key, open);
      if (entry === null) return;
      this.#waiters.shift();
      this.#entries.delete(key);
      this.#entries.set(key, entry);
      entry.users++;
      resolve(entry);
    }
  }

  #add(key: string, open: () => Promise<Client>): Entry<Client> | null {
    const clientsMax = this.#limits.clientsMax();
    while (this.#entries.size >= clientsMax) {
      const idle = [...this.#entries].find(([, { users }]) => users === 0);
      if (idle === undefined) return null;
      this.#remove(...idle);
    }
    const idleTimer = setTimeout(() => entry.users === 0 && this.#remove(key, entry), this.#limits.idleMsMax).unref();
    const entry: Entry<Client> = { client: open(), idleTimer, users: 0 };
    // The next request tries again.
    entry.client.catch(() => this.#entries.get(key) === entry && this.#remove(key, entry));
    return entry;
  }

  #remove(key: string, { client, idleTimer }: Entry<Client>): void {
    clearTimeout(idleTimer);
    this.#entries.delete(key);
    const closed = Promise.allSettled([client.then((opened) => opened.close())]);
    this.#closing.add(closed);
    void closed.then(() => this.#closing.delete(closed));
  }
}
