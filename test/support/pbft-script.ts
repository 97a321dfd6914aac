import { applyFrame, copyImage, type DiskImage, network, type Signed, stack } from "../../src/model/index.ts";
import type {
  Order,
  PreparedCertificate,
  ReplicaMessage,
  Reply,
  Request,
  ViewChange,
} from "../../src/service/consensus/pbft/messages.ts";
import { pbftReplica } from "../../src/service/consensus/pbft/replica.ts";
import { type ManualHost, manualHost } from "./manual-host.ts";

type Body = ReplicaMessage<string>;
type Sent = { readonly from: number; readonly to: number; readonly body: Body };

export const liar = 3;
export const correct: readonly number[] = [0, 1, 2];
const replicas = [...correct, liar];
const deliveriesMax = 10_000;

/** The proof of a request that has message authentication codes instead of a signature. */
export const codes: Uint8Array = new Uint8Array([0]);
export const signed = <T>(signer: number, body: T): Signed<T> => ({ signer, body, proof: new Uint8Array([1]) });
export const digestOf = (value: unknown): string => JSON.stringify(value);

/** A view change signed by the Byzantine replica. */
export const changeOf = (view: number, fields: Partial<ViewChange> = {}): Signed<ViewChange> =>
  signed(liar, { view, stable: { sequence: 0, digest: "" }, proof: [], prepared: [], ...fields });

/** A pre-prepare (from the primary) or a prepare for a request at sequence number 1. */
export const orderOf = (signer: number, view: number, request: Signed<Request<string>>): Signed<Order> =>
  signed(signer, {
    phase: signer === view % replicas.length ? "pre-prepare" : "prepare",
    view,
    sequence: 1,
    digest: digestOf([request]),
  });

/** The certificate that the Byzantine replica can build once replica 1 has prepared a request in view 0. */
export const certificateOf = (request: Signed<Request<string>>): PreparedCertificate => ({
  order: orderOf(0, 0, request),
  prepares: [orderOf(1, 0, request), orderOf(liar, 0, request)],
});

const viewOf = (body: Body): number | undefined => {
  if ("order" in body) return body.order.body.view;
  if ("change" in body) return body.change.body.view;
  if ("newView" in body) return body.newView.body.view;
  return "view" in body ? body.view : undefined;
};

/** Three correct PBFT replicas. The test acts as the Byzantine fourth, and orders deliveries and timeouts. */
export class PbftScript {
  readonly inFlight: Sent[] = [];
  /** The operations that each replica executed, as "sequence:operation". */
  readonly executed: string[][] = correct.map(() => []);
  /** Replicas whose writes don't become durable. */
  readonly stalledDisks: Set<number> = new Set();
  /** Clients whose requests no replica can verify. */
  readonly distrusted: Set<number> = new Set();
  /** Replicas that can verify no client. */
  readonly distrusting: Set<number> = new Set();
  readonly disks: readonly DiskImage[] = correct.map(() => new Map());
  readonly #hosts: ManualHost[] = [];
  readonly #checkpointEvery: number;
  readonly #clientsMax: number;

  constructor(checkpointEvery = 100, clientsMax = 10_000) {
    this.#checkpointEvery = checkpointEvery;
    this.#clientsMax = clientsMax;
    for (const self of correct) this.restart(self);
  }

  restart(self: number): void {
    const replica = pbftReplica({
      application: {
        init: () => ({}),
        apply: (_state, operation, { sequence }) => void this.executed[self]!.push(`${sequence}:${operation}`),
      },
      replicas,
      digestOf,
      checkpointEvery: this.#checkpointEvery,
      clientsMax: this.#clientsMax,
      isTransferable: ({ proof }) => proof !== codes,
    });
    this.#hosts[self] = manualHost(stack(replica, { replicas: network("pbft") }), {
      self,
      nodes: replicas,
      disk: copyImage(this.disks[self]!),
      incarnation: self in this.#hosts ? 1 : 0,
      authenticator: {
        sign: (body) => signed(self, body),
        verify: ({ signer }) =>
          replicas.includes(signer) || !(this.distrusted.has(signer) || this.distrusting.has(self)),
      },
    });
    this.#step(self, ({ machine }) => machine.boot());
  }

  request(to: number, request: Signed<Request<string>>): void {
    this.#step(to, ({ machine }) => machine.request("request", [request]));
  }

  lie(to: number, body: Body): void {
    this.#step(to, (host) => host.deliver("pbft", liar, body));
  }

  /** Fires a timer at those of the replicas that have set it. */
  fire(name: "suspect" | "newView" | "progress", nodes: readonly number[] = correct): void {
    for (const node of nodes)
      this.#step(node, ({ armed, machine }) => {
        const box = armed.find((one) => one.armed && one.name === name);
        if (box === undefined) return;
        box.armed = false;
        machine.fire(box);
      });
  }

  /** Delivers messages of one kind over one link. */
  pass(from: number, to: number, kind: Body["kind"], view?: number): void {
    this.passAll((m) => m.from === from && m.to === to && m.body.kind === kind && viewOf(m.body) === view);
  }

  /** Delivers the chosen messages between correct replicas until none is left. */
  passAll(isChosen: (message: Sent) => boolean = () => true): void {
    for (let count = 0; count < deliveriesMax; count++) {
      const at = this.inFlight.findIndex((message) => message.to !== liar && isChosen(message));
      if (at < 0) return;
      const { from, to, body } = this.inFlight.splice(at, 1)[0]!;
      this.#step(to, (host) => host.deliver("pbft", from, body));
    }
    throw new Error(`the replicas still talk after ${deliveriesMax} messages`);
  }

  /** Simulates a synchronous period: delivers all messages and triggers retransmissions. */
  heal(): void {
    for (let round = 0; round < 5; round++) {
      this.fire("progress");
      this.passAll();
    }
  }

  /** The messages of one kind that were sent to the Byzantine replica. */
  seen<Kind extends Body["kind"]>(kind: Kind): Extract<Body, { kind: Kind }>[] {
    return this.inFlight
      .flatMap(({ to, body }) => (to === liar ? [body] : []))
      .filter((body): body is Extract<Body, { kind: Kind }> => body.kind === kind);
  }

  /** Removes the replies that each replica has sent so far, and returns them as "client:outcome". */
  takeReplies(): string[][] {
    return this.#hosts.map(({ answers }) =>
      answers.splice(0).flatMap(({ name, args }) => {
        if (name !== "reply") return [];
        const { client, outcome } = (args[0] as Signed<Reply<unknown>>).body;
        return `${client}:${outcome.kind}`;
      }),
    );
  }

  #step(node: number, action: (host: ManualHost) => unknown): void {
    const host = this.#hosts[node]!;
    action(host);
    host.machine.settle();
    if (!this.stalledDisks.has(node))
      for (const { frame, position } of host.frames.splice(0)) {
        applyFrame(this.disks[node]!, frame);
        host.gate.advance(position);
      }
    this.inFlight.push(...(host.messages.splice(0) as unknown as Sent[]));
  }
}
