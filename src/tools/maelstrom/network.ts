import type { EventId } from "../../model/index.ts";
import { Draws } from "./draws.ts";
import type { Envelope } from "./envelope.ts";
import type { Journal } from "./journal.ts";
import type { Scheduler } from "./scheduler.ts";
import type { NetworkSettings } from "./settings.ts";

/** The limit on the total characters of all delayed messages, counting `messageOverhead` for each. */
export const delayedLengthMax: number = 128 * 1024 * 1024;
const messageOverhead = 256;

/** Something with an address. */
export interface Endpoint {
  readonly role: "node" | "service" | "client";
  /** Why the endpoint cannot receive from this kind of sender now; undefined if it can. */
  refusal?(from: Endpoint["role"]): string | undefined;
  /** `id` numbers the message in the network, and `event` is its delivery in the trace. */
  receive(message: Envelope, id: number, event: EventId | undefined): void;
}

/** Two groups of nodes that cannot exchange messages with each other. */
export type Cut = readonly [readonly string[], readonly string[]];

export interface MessageCounts {
  sent: number;
  received: number;
}

export interface NetworkObserver {
  /** Too many messages are delayed. */
  onOverflow(): void;
  readonly onSend?: ((message: Envelope) => void) | undefined;
  readonly onReceive?: ((message: Envelope) => void) | undefined;
}

/**
 * Delays, drops and delivers messages. Messages of clients are never delayed, and only messages between nodes are lost.
 */
export class Network {
  readonly #settings: NetworkSettings;
  readonly #scheduler: Scheduler;
  readonly #journal: Journal;
  readonly #observer: NetworkObserver;
  readonly #draws: Draws;
  readonly #endpoints = new Map<string, Endpoint>();
  #cuts: readonly Cut[] = [];
  #blocked: ReadonlySet<string> = new Set();
  #isLossy = true;
  #delayedLength = 0;
  #nextId = 0;
  /** Messages from or to a client. */
  readonly clients: MessageCounts = { sent: 0, received: 0 };
  /** Messages among nodes and services. */
  readonly servers: MessageCounts = { sent: 0, received: 0 };
  /** The value of `servers.sent` after half of the time for requests, or 0 before that. */
  serversSentAtHalfTime = 0;
  readonly injected: { lost: number; duplicated: number } = { lost: 0, duplicated: 0 };

  constructor(settings: NetworkSettings, scheduler: Scheduler, journal: Journal, observer: NetworkObserver) {
    this.#settings = settings;
    this.#scheduler = scheduler;
    this.#journal = journal;
    this.#observer = observer;
    this.#draws = new Draws(settings.seed, "network");
  }

  get addresses(): readonly string[] {
    return [...this.#endpoints.keys()];
  }

  readonly isAddress = (name: string): boolean => this.#endpoints.has(name);

  attach(name: string, endpoint: Endpoint): void {
    this.#endpoints.set(name, endpoint);
  }

  /** Replaces the current partition. An empty list heals it. */
  partition(cuts: readonly Cut[]): void {
    for (const sides of this.#cuts) this.#journal.add({ kind: "fault", name: "partition end", sides });
    for (const sides of cuts) this.#journal.add({ kind: "fault", name: "partition begin", sides });
    this.#cuts = cuts;
    this.#blocked = new Set(
      cuts.flatMap(([left, right]) => left.flatMap((a) => right.flatMap((b) => [`${a} ${b}`, `${b} ${a}`]))),
    );
  }

  /** Ends partitions, loss and duplication. */
  heal(): void {
    this.partition([]);
    this.#isLossy = false;
  }

  /** `sender` is the process that wrote the message. It differs from `src` if a node forwards a client's request. */
  send(sender: string, message: Envelope, cause?: EventId, isStale = false): void {
    const { src, dest, line } = message;
    const from = this.#endpoints.get(src)!.role;
    const to = this.#endpoints.get(dest)!;
    const counts = from === "client" || to.role === "client" ? this.clients : this.servers;
    counts.sent++;
    this.#observer.onSend?.(message);
    const id = this.#nextId++;
    const sent = this.#journal.add({ kind: "send", node: sender, peer: dest, cause, line, isStale });
    const isFaulty = this.#isLossy && from === "node" && to.role === "node" && src !== dest;
    const isLost = isFaulty && this.#draws.chance(this.#settings.loss);
    const arrive = (): void => {
      const isCut = this.#blocked.size > 0 && this.#blocked.has(`${src} ${dest}`);
      const name = isLost ? "lost" : isCut ? "cut" : to.refusal?.(from);
      if (name !== undefined)
        return void this.#journal.add({ kind: "drop", node: dest, peer: sender, cause: sent, name });
      counts.received++;
      this.#observer.onReceive?.(message);
      to.receive(message, id, this.#journal.add({ kind: "deliver", node: dest, peer: sender, cause: sent }));
    };
    if (counts === this.clients) arrive();
    else this.#delay(line.length + messageOverhead, arrive);
    if (isLost) this.injected.lost++;
    else if (isFaulty && this.#draws.chance(this.#settings.duplication)) {
      this.injected.duplicated++;
      this.#delay(line.length + messageOverhead, arrive);
    }
  }

  #delay(length: number, arrive: () => void): void {
    if (this.#settings.latencyMs === 0) arrive();
    else if (this.#delayedLength + length > delayedLengthMax) this.#observer.onOverflow();
    else {
      this.#delayedLength += length;
      this.#scheduler.after(this.#drawLatency(), () => {
        this.#delayedLength -= length;
        arrive();
      });
    }
  }

  #drawLatency(): number {
    const { latencyMs, latencyDistribution } = this.#settings;
    if (latencyDistribution === "constant") return latencyMs;
    const fraction = this.#draws.fraction();
    return latencyMs * (latencyDistribution === "uniform" ? 2 * fraction : -Math.log(1 - fraction));
  }
}
