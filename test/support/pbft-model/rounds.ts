// The paper's message log, with its predicates `prepared` and `committed-local`. A replica acts exactly when they hold.

import { simulatedDigest } from "../../../src/course/textbook/byzantine/simulated-digest.ts";
import type { Signed } from "../../../src/model/index.ts";
import type { Order } from "../../../src/service/consensus/pbft/messages.ts";
import type { Requests } from "./requests.ts";
import { type Context, executedIn, isInWindow, isPrimary, isSentToAll, type Of, sentIn } from "./rule.ts";
import { isAuthentic, isVerifiable, type Step } from "./subject.ts";

/** By replica, the first digest that it named. */
type Votes = Map<number, string>;

/** One sequence number in the current view. */
export interface Round {
  order: string | null;
  /** The replica has reason to believe the requests, even without prepares. */
  isProven: boolean;
  readonly prepares: Votes;
  readonly commits: Votes;
  isAccepted: boolean;
  isPrepared: boolean;
}

const add = (votes: Votes, from: number, digest: string): unknown => votes.set(from, votes.get(from) ?? digest);
const countOf = (votes: Votes, digest: string | null): number =>
  [...votes.values()].filter((one) => one === digest).length;

export class Rounds {
  /** By sequence number. */
  readonly current: Map<number, Round> = new Map();
  /** By sequence number, the latest view in which the replica has sent a commit. */
  readonly committedIn: Map<number, number> = new Map();
  readonly #claims = new Map<number, Votes>();
  readonly #accepted = new Map<number, Set<string>>();
  readonly #context: Context;
  readonly #requests: Requests;

  constructor(context: Context, requests: Requests) {
    this.#context = context;
    this.#requests = requests;
  }

  /** The digests for a number that an order or f + 1 reports name. */
  wanted(sequence: number): readonly string[] {
    return [this.current.get(sequence)?.order ?? [], this.#claimed(sequence) ?? []].flat();
  }

  check(step: Step): void {
    const { input, before, after, s } = step;
    const { config, must } = this.#context;
    if (after.view !== before.view) this.current.clear();
    if (input.kind === "restart") this.#restart();
    if (step.hasEnteredView) for (const { body } of s.newView!.body.orders) this.#adopt(body, true);
    this.#receive(step);
    if (step.m?.kind !== "progress") this.#checkSent(step);
    for (const sequence of executedIn(step))
      must("only a committed or reported batch is executed", this.#decided(sequence).length > 0);
    const next = s.slots.get(after.executed + 1);
    for (const digest of this.#decided(after.executed + 1))
      must("the next batch is executed once it is decided and known", next?.batches.has(digest) === false);
    for (const [sequence, round] of this.current)
      if (isInWindow(config, after, sequence)) this.#checkDue(step, sequence, round);
    for (const [sequence, digests] of this.#accepted)
      if (sequence <= after.stable) this.#accepted.delete(sequence);
      else
        must(
          "accepted batches stay until a checkpoint",
          [...digests].every((one) => s.slots.get(sequence)?.batches.has(one)),
        );
  }

  #round(sequence: number): Round {
    const fresh = {
      order: null,
      isProven: false,
      prepares: new Map(),
      commits: new Map(),
      isAccepted: false,
      isPrepared: false,
    };
    if (!this.current.has(sequence)) this.current.set(sequence, fresh);
    return this.current.get(sequence)!;
  }

  #adopt({ sequence, digest }: Order, isProven: boolean): void {
    const round = this.#round(sequence);
    Object.assign(round, { order: digest, isProven: round.isProven || isProven });
  }

  /** A restart keeps only the replica's own votes. */
  #restart(): void {
    this.#claims.clear();
    for (const [sequence, { isAccepted, prepares, commits }] of this.current) {
      if (!isAccepted) this.current.delete(sequence);
      for (const other of this.#context.config.others) for (const votes of [prepares, commits]) votes.delete(other);
    }
  }

  #claimed(sequence: number): string | undefined {
    const claims: Votes = this.#claims.get(sequence) ?? new Map();
    return [...claims.values()].find((digest) => countOf(claims, digest) > this.#context.config.f);
  }

  #decided(sequence: number): readonly string[] {
    const round = this.current.get(sequence);
    const isCommitted = round?.isPrepared && countOf(round.commits, round.order) >= this.#context.config.quorum;
    return [isCommitted ? round.order! : [], this.#claimed(sequence) ?? []].flat();
  }

  #receive(step: Step): void {
    const { config, must } = this.#context;
    const { m, from, before, after, s } = step;
    const isCurrent = ({ view, sequence }: Pick<Order, "view" | "sequence">): boolean =>
      view === before.view && isInWindow(config, before, sequence);
    const isSignedAs = (phase: Order["phase"], order: Signed<Order>): boolean =>
      isCurrent(order.body) &&
      isVerifiable(order) &&
      order.body.phase === phase &&
      config.others.includes(order.signer) &&
      (order.signer === before.view % config.n) === (phase === "pre-prepare");
    if (m?.kind === "pre-prepare" && before.isInView && isSignedAs(m.kind, m.order)) this.#receiveOrder(step, m);
    if (m?.kind === "prepare" && isSignedAs(m.kind, m.order))
      add(this.#round(m.order.body.sequence).prepares, m.order.signer, m.order.body.digest);
    if (m?.kind === "commit" && isCurrent(m)) add(this.#round(m.sequence).commits, from, m.digest);
    if (m?.kind === "executed" && m.sequence > before.executed && isInWindow(config, before, m.sequence)) {
      if (!this.#claims.has(m.sequence)) this.#claims.set(m.sequence, new Map());
      add(this.#claims.get(m.sequence)!, from, m.digest);
    }
    if (
      m?.kind === "batch" &&
      isInWindow(config, after, m.sequence) &&
      this.wanted(m.sequence).includes(simulatedDigest(m.batch))
    )
      must("a fetched batch is kept", s.slots.get(m.sequence)?.batches.has(simulatedDigest(m.batch)) === true);
  }

  #receiveOrder({ s, after }: Step, { order: { body }, batch }: Of<"pre-prepare">): void {
    const { config, must } = this.#context;
    const { changes = [], orders = [] } = s.newView?.body ?? {};
    const again = orders.find((one) => one.body.sequence === body.sequence)?.body.digest;
    const isAboveStart = changes.every((one) => one.body.stable.sequence < body.sequence);
    const digest = again ?? this.#round(body.sequence).order ?? body.digest;
    if (!isAboveStart || digest !== body.digest || digest !== simulatedDigest(batch)) return;
    const isProven = batch.every(
      (one) => (isAuthentic(one) && isVerifiable(one)) || this.#requests.vouchersOf(one).length > config.f,
    );
    this.#adopt(body, isProven || again !== undefined);
    if (isInWindow(config, after, body.sequence))
      must("the batch of a valid order is kept", s.slots.get(body.sequence)?.batches.has(digest) === true);
  }

  #accept(sequence: number, round: Round): void {
    round.isAccepted = true;
    this.#accepted.set(sequence, (this.#accepted.get(sequence) ?? new Set<string>()).add(round.order!));
  }

  #checkSent(step: Step): void {
    const { config, must } = this.#context;
    const { self, quorum, others } = config;
    const { view, isInView } = step.after;
    for (const { order } of sentIn(step, "pre-prepare", others[0])) {
      must("a primary uses a sequence number once in a view", this.#round(order.body.sequence).order === null);
      this.#adopt(order.body, true);
    }
    for (const { order } of sentIn(step, "prepare", others[0])) {
      const round = this.#round(order.body.sequence);
      const isDue = isInView && !isPrimary(config, step.after) && !round.isAccepted;
      must("a backup prepares once, and only the first valid order", isDue && round.order === order.body.digest);
      must(
        "a prepare goes to all",
        isSentToAll(config, step, "prepare", (one) => one.order.body.view === view),
      );
      this.#accept(order.body.sequence, round);
      add(round.prepares, self, order.body.digest);
    }
    for (const { sequence, digest } of sentIn(step, "commit", others[0])) {
      const round = this.#round(sequence);
      const isDue = isInView && !round.isPrepared && 1 + countOf(round.prepares, digest) >= quorum;
      must("a replica commits once, and only a prepared batch", isDue && round.order === digest);
      must(
        "a commit goes to all",
        isSentToAll(config, step, "commit", (one) => one.view === view),
      );
      round.isPrepared = true;
      add(round.commits, self, digest);
      this.committedIn.set(sequence, view);
    }
  }

  #checkDue({ s, after }: Step, sequence: number, round: Round): void {
    const { config, must } = this.#context;
    if (round.order === null || !s.slots.get(sequence)?.batches.has(round.order)) return;
    if (isPrimary(config, after)) this.#accept(sequence, round);
    const prepares = countOf(round.prepares, round.order);
    if (round.isProven || prepares >= config.f)
      must("a backup prepares an order whose requests are proven", round.isAccepted);
    if (1 + prepares >= config.quorum) must("a prepared batch gets a commit", round.isPrepared);
  }
}
