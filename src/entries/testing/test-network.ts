import type { NodeId } from "../../model/index.ts";
import type { Address } from "../../service/host/index.ts";
import { Relay } from "./relay.ts";
import type { TestReplica } from "./test-replica.ts";

/** One end of connections: a replica, or a group of clients. */
export type Party = NodeId | symbol;

interface Link {
  readonly from: Party;
  readonly to: NodeId;
  readonly relay: Relay;
  isCut: boolean;
}

const joins = ({ from, to }: Link, one: Party, other: Party): boolean =>
  (from === one && to === other) || (from === other && to === one);

/** The connections of a test cluster. Each pair of parties has its own relay, so that it can be cut separately. */
export class TestNetwork {
  readonly #replicas: readonly TestReplica[];
  readonly #links: Link[] = [];

  constructor(replicas: readonly TestReplica[]) {
    this.#replicas = replicas;
  }

  /** Opens the address at which a party reaches a replica. */
  open(from: Party, to: NodeId): Promise<Address> {
    const relay = new Relay();
    this.#links.push({ from, to, relay, isCut: false });
    this.update();
    return relay.listen();
  }

  /** Holds all bytes between two parties. */
  cut(one: Party, other: Party): void {
    for (const link of this.#links) if (joins(link, one, other)) link.isCut = true;
    this.update();
  }

  isCut(one: Party, other: Party): boolean {
    return this.#links.some((link) => link.isCut && joins(link, one, other));
  }

  /** Ends all cuts. */
  heal(): void {
    for (const link of this.#links) link.isCut = false;
    this.update();
  }

  /** Ends the connections of a replica. */
  reset(id: NodeId): void {
    this.update();
    for (const { from, to, relay } of this.#links) if (from === id || to === id) relay.reset();
  }

  /** Updates the routes after replicas have started, stopped, paused or resumed. */
  update(): void {
    for (const { from, to, relay, isCut } of this.#links) {
      const server = isCut ? null : (this.#replicas[to]?.active ?? null);
      if (server === null) relay.route(null);
      else if (typeof from === "symbol") relay.route(server.clientAddress);
      else relay.route(this.#replicas[from]!.active === null ? null : server.peerAddress);
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#links.map(({ relay }) => relay.close()));
  }
}
