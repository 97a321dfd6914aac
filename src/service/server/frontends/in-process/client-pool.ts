import { ClientClosedError } from "../../../client/service-errors.ts";
import { descriptorLimit } from "../../../host/descriptors.ts";

export interface PoolLimits {
  /** Called whenever a client is added, since the limit may change. */
  readonly clientsMax: () => number;
  readonly waitersMax: number;
  readonly waitMsMax: number;
  /** Once a caller has waited this long for a client, a busy client is retired to make room. */
  readonly retireAfterMs: number;
  /** A client that was not used for this long is evicted first. */
  readonly staleMs: number;
  /** A client that was not used for this long is closed. */
  readonly idleMsMax: number;
}

/**
 * The share of the process's file descriptors that a pool's clients may hold. Each client connects to every other
 * member.
 */
const descriptorShare = 1 / 8;
/**
 * The sessions that the pools of one kind may use in the whole cluster; the members divide this number among them. It
 * is a third of the cluster's limit on sessions, since a replica has up to three pools.
 */
const sessionsPerPoolKind = 3_333;

/**
 * The limits for the clients of one front end. The wait for a client and the call itself take at most 30 seconds
 * together.
 */
export const poolLimitsFor = (members: () => number): PoolLimits => ({
  clientsMax() {
    const byDescriptors = (descriptorLimit() * descriptorShare) / Math.max(1, members() - 1);
    return Math.max(2, Math.floor(Math.min(byDescriptors, sessionsPerPoolKind / Math.max(1, members()))));
  },
  waitersMax: 1_024,
  waitMsMax: 10_000,
  retireAfterMs: 1_000,
  staleMs: 60_000,
  idleMsMax: 5 * 60 * 1_000,
});

interface Closable {
  close(): Promise<void>;
}

interface Entry<Client> {
  readonly client: Promise<Client>;
  readonly idleTimer: NodeJS.Timeout;
  users: number;
  lastUsedMs: number;
  /** A retired client gets no further users, and is closed when its last user is done. */
  isRetired: boolean;
}

interface Waiter<Client> {
  readonly key: string;
  readonly open: () => Promise<Client>;
  readonly resolve: (entry: Entry<Client> | null) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Keeps in-process clients by key, so that the requests of one caller share a session. When the pool is full, an idle
 * client is closed. A client that is in use is never evicted, since its commands would end with an unknown outcome.
 */
export class ClientPool<Client extends Closable> {
  readonly #limits: PoolLimits;
  /** The clients, in the order in which they were opened. */
  readonly #entries = new Map<string, Entry<Client>>();
  /** The calls of `use` that wait for a client, oldest first. */
  readonly #waiters = new Set<Waiter<Client>>();
  readonly #closing = new Set<Promise<unknown>>();
  #isClosed = false;

  constructor(limits: PoolLimits) {
    this.#limits = limits;
  }

  /**
   * Runs `work` with the client for `key`. If there is no such client, opens one, which may have to wait for room in
   * the pool. Returns null without running `work` if too many calls are already waiting, or if the wait times out.
   *
   * @throws ClientClosedError if the pool is closed.
   */
  async use<T>(key: string, open: () => Promise<Client>, work: (client: Client) => Promise<T>): Promise<T | null> {
    if (this.#isClosed) throw new ClientClosedError("no");
    const entry = this.#take(key) ?? (await this.#acquire(key, open));
    if (entry === null) return null;
    try {
      return await work(await entry.client);
    } finally {
      this.#release(key, entry);
    }
  }

  /** Closes all clients, which fails their pending calls. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { reject } of this.#waiters) reject(new ClientClosedError("no"));
    this.#waiters.clear();
    for (const [key, entry] of this.#entries) this.#remove(key, entry);
    await Promise.all(this.#closing);
  }

  #take(key: string): Entry<Client> | null {
    const entry = this.#entries.get(key);
    if (entry === undefined || entry.isRetired) return null;
    entry.users++;
    return entry;
  }

  #release(key: string, entry: Entry<Client>): void {
    entry.users--;
    if (entry.users > 0) return;
    entry.lastUsedMs = performance.now();
    if (this.#entries.get(key) === entry) {
      if (entry.isRetired) this.#remove(key, entry);
      else entry.idleTimer.refresh();
    }
    this.#admit();
  }

  #acquire(key: string, open: () => Promise<Client>): Promise<Entry<Client> | null> | null {
    const { waitersMax, waitMsMax, retireAfterMs } = this.#limits;
    if (this.#waiters.size >= waitersMax) return null;
    const timers: NodeJS.Timeout[] = [];
    return new Promise<Entry<Client> | null>((resolve, reject) => {
      const waiter = { key, open, resolve, reject };
      this.#waiters.add(waiter);
      this.#admit();
      if (!this.#waiters.has(waiter)) return;
      const giveUp = (): void => {
        this.#waiters.delete(waiter);
        resolve(null);
        this.#admit();
      };
      timers.push(
        setTimeout(() => this.#retireOne(), retireAfterMs),
        setTimeout(giveUp, waitMsMax),
      );
    }).finally(() => timers.forEach(clearTimeout));
  }

  /**
   * Retires the oldest busy client. Otherwise busy callers could keep their clients forever, and starve the waiting
   * callers.
   */
  #retireOne(): void {
    const entries = [...this.#entries.values()];
    const waitingKeys = new Set([...this.#waiters].map(({ key }) => key).filter((key) => !this.#entries.has(key)));
    if (entries.filter(({ isRetired }) => isRetired).length >= waitingKeys.size) return;
    const oldest = entries.find(({ isRetired, users }) => !isRetired && users > 0);
    if (oldest !== undefined) oldest.isRetired = true;
  }

  /** Opens clients in order of arrival, as far as there is room. */
  #admit(): void {
    let hasRoom = true;
    for (const waiter of this.#waiters) {
      const { key, open, resolve } = waiter;
      const known = this.#entries.get(key);
      if (hasRoom && known === undefined) hasRoom = this.#add(key, open);
      // Every earlier waiter has found room, so cancel the retirement of this client.
      if (hasRoom && known !== undefined) known.isRetired = false;
      const entry = this.#take(key);
      if (entry === null) continue;
      this.#waiters.delete(waiter);
      resolve(entry);
    }
  }

  /** Opens a client, and evicts idle clients if the pool is full. Returns false if that makes no room. */
  #add(key: string, open: () => Promise<Client>): boolean {
    const clientsMax = this.#limits.clientsMax();
    while (this.#entries.size >= clientsMax) {
      const victim = this.#victim();
      if (victim === undefined) return false;
      this.#remove(...victim);
    }
    const idleTimer = setTimeout(() => entry.users === 0 && this.#remove(key, entry), this.#limits.idleMsMax).unref();
    const entry: Entry<Client> = { client: open(), idleTimer, users: 0, lastUsedMs: 0, isRetired: false };
    this.#entries.set(key, entry);
    // Forget a client that fails to open, so that the next request tries again.
    entry.client.catch(() => this.#entries.get(key) === entry && this.#remove(key, entry));
    return true;
  }

  /**
   * The client to evict: a stale client, or else the idle client that was opened last. The least recently used client
   * would be the worst choice: callers renew their leases in a cycle, so that client is needed next. Evicting the
   * newest means that only the callers beyond the limit have to reconnect.
   */
  #victim(): [string, Entry<Client>] | undefined {
    const staleBeforeMs = performance.now() - this.#limits.staleMs;
    const idle = [...this.#entries].filter(([, { users }]) => users === 0);
    return idle.find(([, { lastUsedMs }]) => lastUsedMs <= staleBeforeMs) ?? idle.at(-1);
  }

  #remove(key: string, { client, idleTimer }: Entry<Client>): void {
    clearTimeout(idleTimer);
    this.#entries.delete(key);
    const closed = Promise.allSettled([client.then((opened) => opened.close())]);
    this.#closing.add(closed);
    void closed.then(() => this.#closing.delete(closed));
  }
}
