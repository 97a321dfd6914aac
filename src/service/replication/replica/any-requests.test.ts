import { it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../test/support/for-seeds.ts";
import { counterMachine } from "../../../course/service-scenarios/replication/counter.ts";
import { encode } from "../../../model/index.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import type { ToClient } from "../service-messages.ts";
import { PlayedLog } from "../test-support/played-log.ts";
import type { Forwardable, ForwardMessage } from "./forwarding.ts";

type Reply = ToClient<unknown, unknown>;

const clients = [0, 1, 2];
const commands = encode([{ by: 1 }]);
const waitingMax = 4;

/** A request without a reply. `via` is the peer that forwarded it here. */
interface Pending {
  readonly client: number;
  readonly via: number | null;
  readonly message: Forwardable;
  /** The id and the leader with which this replica forwarded it. */
  forwarded: { readonly id: number; readonly leader: number } | null;
}

/** A replica, and what its clients and peers expect of it. Each request has its own token or sequence number. */
class Run {
  readonly log: PlayedLog;
  readonly pending = new Map<number, Pending>();
  /** The peers that accept forwarded requests, and the clients that have asked for forwarding or seek the leader. */
  readonly ready = new Set<number>();
  readonly forwardsFor = new Set<number>();
  readonly seeking = new Set<number>();
  readonly limits: { readonly requestsMax: number; readonly bytesMax: number };
  disk: "has space" | "hands over" | "full" = "has space";
  #session = 0;
  #last = 0;

  constructor(draw: Draw) {
    this.limits = draw.pick("limits", [
      { requestsMax: 2, bytesMax: 1_000 },
      { requestsMax: 9, bytesMax: 2 * commands.length },
    ]);
    const replica = { waitingMax, forwarding: this.limits };
    this.log = new PlayedLog(counterMachine, { replica, limits: { sessionsMax: 3, expiryMs: 2_400 } });
  }

  get offers(): boolean {
    return this.ready.has(this.log.leader ?? -1);
  }

  #onReply(client: number, via: number | null, reply: Reply): void {
    if ("leader" in reply && via === null)
      ensureEqual(reply.forwards ?? false, this.ready.has(reply.leader ?? -1), "the offer to forward");
    if (reply.kind === "opened") this.#session = reply.session;
    const key = "token" in reply ? reply.token : "first" in reply ? reply.first : null;
    if (key !== null) {
      const request = this.pending.get(key);
      ensureEqual([request?.client, request?.via], [client, via], "the receiver of a reply");
      this.pending.delete(key);
    }
  }

  /** One step. Returns the replies, and the clients that were redirected. */
  step(act: () => unknown): { replies: Reply[]; redirected: number[] } {
    const { log, pending } = this;
    act();
    log.node.machine.settle();
    const all = log
      .take<[number, Reply]>("reply")
      .map(([client, reply]) => ({ client, via: null as number | null, reply }));
    for (const [peer, sent] of log.take<[number, ForwardMessage<unknown, unknown>]>("forward")) {
      if (sent.kind === "reply") all.push({ client: sent.id, via: peer, reply: sent.message });
      if (sent.kind !== "request") continue;
      ensure(peer === log.leader && this.offers, "a request is forwarded to a leader that accepts it");
      if (sent.message.kind !== "close") pending.get(this.#last)!.forwarded = { id: sent.id, leader: peer };
    }
    for (const { client, via, reply } of all) this.#onReply(client, via, reply);
    log.outputs.length = 0;
    const redirected = all.filter(({ reply }) => reply.kind === "redirect").map(({ client }) => client);
    return { replies: all.map(({ reply }) => reply), redirected: [...new Set(redirected)].sort() };
  }

  /** A step after which some requests will get no reply. Exactly their clients and `others` must be told. */
  abandon(act: () => unknown, isLost: (request: Pending) => boolean, others: readonly number[] = []): void {
    const lost = [...this.pending].filter(([, request]) => isLost(request));
    for (const [key] of lost) this.pending.delete(key);
    const expected = new Set([...lost.map(([, { client }]) => client), ...others]);
    ensureEqual(this.step(act).redirected, [...expected].sort(), "the redirected clients");
  }

  #refusalOf(client: number, via: number | null, { kind }: Forwardable): string | null {
    const { log, limits, disk } = this;
    const all = [...this.pending.values()];
    const executes = all.filter(({ message }) => message.kind === "execute").length;
    if (log.leader !== 0) {
      if (via !== null || !this.forwardsFor.has(client) || !this.offers) return "not leader";
      const bytes = (executes + Number(kind === "execute")) * commands.length;
      return all.length >= limits.requestsMax || bytes > limits.bytesMax ? "overloaded" : null;
    }
    if (kind === "execute" && disk !== "has space") return disk === "full" ? "disk full" : "not leader";
    if ((kind === "execute" ? executes : all.length) >= waitingMax) return "overloaded";
    return log.refusal === "transferring" ? "not leader" : log.refusal;
  }

  request(kind: Forwardable["kind"], direct: number, via: number | null): void {
    const { node, leader, entries, refusal } = this.log;
    const key = ++this.#last;
    const session = this.#session;
    const length = entries.length;
    const client = via === null ? direct : 1_000 + key;
    const run = { session, doneBelow: key, first: key, count: 1, commands };
    const message: Forwardable =
      kind === "open" ? { kind, token: key } : kind === "close" ? { kind, session } : { kind, run };
    const expected = kind === "close" ? null : this.#refusalOf(client, via, message);
    if (kind !== "close") this.pending.set(key, { client, via, message, forwarded: null });
    const seeks = leader === 0 ? kind === "execute" && this.disk === "hands over" : kind !== "close";
    if (seeks && via === null) this.seeking.add(client);
    const { replies } = this.step(() => {
      if (via === null) node.request("receive", client, message);
      else node.indicate("forwards", "deliver", via, { kind: "request", life: 1, id: client, message });
    });
    ensureEqual(replies.map((reply) => "why" in reply && reply.why)[0] ?? null, expected, `the refusal of ${kind}`);
    const isLogged = leader === 0 && expected === null && refusal === null;
    ensureEqual(
      // If the log refused the epoch at the election, it comes with the first request.
      entries.slice(length).flatMap(({ entry }) => (entry?.kind === "epoch" ? [] : entry?.kind)),
      isLogged ? [kind] : [],
      "the new entries",
    );
  }

  elect(leader: number | null): void {
    const others = leader === null ? [] : [...this.seeking, ...this.forwardsFor];
    this.abandon(
      () => this.log.elect(leader),
      () => true,
      others,
    );
    if (leader === null) return;
    this.seeking.clear();
    this.forwardsFor.clear();
    if (leader === 0 && this.disk === "full") this.disk = "hands over";
  }

  connect(peer: number, isOpen: boolean): void {
    const { node } = this.log;
    if (isOpen) this.ready.add(peer);
    else this.ready.delete(peer);
    this.abandon(
      () =>
        isOpen
          ? node.indicate("forwards", "deliver", peer, { kind: "ready" })
          : node.indicate("forwards", "ended", peer, 1),
      ({ forwarded }) => !isOpen && forwarded?.leader === peer,
    );
    ensureEqual(this.log.s.forwarding.ready.length, this.ready.size, "the number of peers");
  }

  /** The leader answers a forwarded request. A reply to an earlier incarnation, or a second one, is dropped. */
  answerForwarded(): void {
    const [key, request] = [...this.pending].find(([, { forwarded }]) => forwarded !== null) ?? [];
    if (request === undefined) return;
    const { id, leader } = request.forwarded!;
    const message = { kind: "open refused", token: key, why: "overloaded", leader: null };
    const counts = [1, 0, 0].map(
      (life) =>
        this.step(() => this.log.node.indicate("forwards", "deliver", leader, { kind: "reply", life, id, message }))
          .replies.length,
    );
    ensureEqual(counts, [0, 1, 0], "the relayed replies");
  }

  leave(client: number): void {
    for (const [key, request] of this.pending)
      if (request.client === client && request.forwarded !== null) this.pending.delete(key);
    this.seeking.delete(client);
    this.forwardsFor.delete(client);
    this.step(() => this.log.node.request("left", client));
  }

  setDisk(disk: Run["disk"]): void {
    const { node } = this.log;
    this.disk = disk;
    this.step(() => node.request("takeCommands", disk === "has space"));
    if (disk === "full") this.step(() => node.indicate("log", "refused", this.log.spaceRequest, "disk full", 0));
  }
}

const disturb = (run: Run, draw: Draw): void => {
  const { log } = run;
  const client = () => draw.pick("client", clients);
  const request = () =>
    run.request(
      draw.pick("kind", ["open", "open", "execute", "execute", "execute", "close"] as const),
      client(),
      draw.pick("via", [null, null, 1]),
    );
  const askForForwarding = (one: number): void => {
    run.forwardsFor.add(one);
    run.step(() => log.node.request("receive", one, { kind: "forward" }));
  };
  const refuse = (): void => {
    log.refusal = draw.pick("refusal", [null, null, null, "overloaded", "transferring"] as const);
  };
  const actions = [
    [30, request],
    [10, () => run.step(() => log.commit(draw.between("committed", 1, 3)))],
    [5, () => run.step(() => log.node.fireNext(Number.MAX_VALUE))],
    [2, () => run.elect(draw.pick("leader", [0, 0, 1, 2, null]))],
    [4, () => run.connect(draw.pick("peer", [1, 2]), draw.chance("opens", 0.7))],
    [4, () => askForForwarding(client())],
    [2, () => run.answerForwarded()],
    [1, () => run.leave(client())],
    [2, () => run.setDisk(draw.pick("disk", ["has space", "has space", "has space", "hands over", "full"] as const))],
    [2, refuse],
  ] as const;
  for (let step = 0; step < 300; step++) {
    takeAction(draw, actions);
    const local = [...run.pending.values()].filter(({ forwarded }) => forwarded === null);
    const { commands: counted, forwarding } = log.s;
    ensureEqual(counted, local.filter(({ message }) => message.kind === "execute").length, "the count of commands");
    ensureEqual(forwarding.pending.size, run.pending.size - local.length, "the count of forwarded requests");
    ensureEqual(forwarding.guests.size, local.filter(({ via }) => via !== null).length, "the count of guests");
  }
};

it("a replica refuses, forwards or logs each request as specified, and ends it with one reply or a redirect", () => {
  forSeeds(80, (draw) => {
    const run = new Run(draw);
    const { log } = run;
    disturb(run, draw);
    log.refusal = null;
    if (log.leader !== 0) run.elect(0);
    for (let round = 0; round < 20 && log.committed < log.entries.length; round++) run.step(() => log.commit());
    const { proposed, waiting, closing } = log.s;
    ensureEqual([run.pending.size, proposed.size, waiting.size, closing.size], [0, 0, 0, 0], "what is left in the end");
  });
});
