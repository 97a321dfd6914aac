// Which requests wait at a replica, and in which order a primary serves them.

import { simulatedDigest } from "../../../src/course/textbook/byzantine/simulated-digest.ts";
import { equal } from "../../../src/model/index.ts";
import type { Batch } from "../../../src/service/consensus/pbft/messages.ts";
import { type Context, executedIn, hasFired, hasInstalledState, isPrimary, isSentToAll, sentIn } from "./rule.ts";
import { isAuthentic, isTransferable, isVerifiable, type SignedRequest, type Step, sizeOf } from "./subject.ts";

export interface Queued {
  readonly request: SignedRequest;
  /** A correct primary would accept it too, so a backup may wait for it. */
  readonly convinces: boolean;
  /** `again`: the start of this view may have ordered it. */
  ordered: "no" | "again" | "yes";
}

/** The requests that the current view orders above a sequence number. */
const orderedAbove = ({ s }: Step, sequence: number): Batch<unknown> =>
  [...s.slots.values()].flatMap((slot) =>
    slot.order === null || slot.sequence <= sequence ? [] : (slot.batches.get(slot.order.body.digest)?.batch ?? []),
  );

export class Requests {
  /** Oldest first. */
  queue: readonly Queued[] = [];
  /** Whether the latest step gave a backup a reason to start its timer. */
  isUrged = false;
  readonly #context: Context;
  /** By replica, the digests of the requests that it vouches for. */
  readonly #vouched = new Map<number, readonly string[]>();

  constructor(context: Context) {
    this.#context = context;
  }

  vouchersOf(request: SignedRequest): readonly number[] {
    const digest = simulatedDigest(request);
    return [...this.#vouched].flatMap(([replica, digests]) => (digests.includes(digest) ? replica : []));
  }

  check(step: Step): void {
    const { input, m, from, s, hasEnteredView } = step;
    this.isUrged = false;
    if (input.kind === "request") this.#receive(step, input.request, null);
    if (m?.kind === "request") this.#receive(step, m.request, from);
    if (input.kind === "restart") this.queue = [];
    if (input.kind === "restart" || hasEnteredView) this.#vouched.clear();
    if (hasEnteredView) this.#enterView(step);
    if (hasInstalledState(step)) this.#installState(step);
    this.#checkProposals(step);
    this.#dropExecuted(step);
    const actual = [...s.waiting.values()].map(({ request }) => request);
    this.#context.must(
      "the latest proven request of each client waits until it is executed, and keeps its place in the queue",
      actual.length === this.queue.length && this.queue.every(({ request }, at) => equal(request, actual[at])),
    );
    this.#checkIdlePrimary(step);
    this.#checkReplies(step);
  }

  #receive(step: Step, request: SignedRequest, from: number | null): void {
    const { config, environment, must } = this.#context;
    const { before } = step;
    const last = environment.history[before.executed]!.content.replies.get(request.body.client);
    const isNew = request.body.timestamp > (last?.timestamp ?? -1);
    const isVerified = isAuthentic(request) && isVerifiable(request);
    const leads = before.isInView && isPrimary(config, before);
    const [isDirect, isSigned] = [from === null, isTransferable(request)];
    const passedOn = sentIn(step, "request");
    const queued = this.queue;
    const isKept = isNew && isVerified && (isSigned || (isDirect && leads));
    if (isKept) this.#enqueue(request, isSigned);
    if (!isNew || !isVerified || leads || (!isDirect && this.queue === queued))
      must("only a backup passes on a request, and one from a replica only once", passedOn.length === 0);
    else if (!isSigned)
      must(
        "a backup vouches for a request with codes",
        isSentToAll(config, step, "request", () => true),
      );
    else if (before.isInView)
      must("a backup passes a request to its primary", sentIn(step, "request", before.view % config.n).length === 1);
    if (isKept) this.isUrged = isDirect && !leads;
    else if (isNew && (!isDirect || isVerified)) this.#vouch(step, request, from ?? config.self);
  }

  #vouch({ before }: Step, request: SignedRequest, voucher: number): void {
    const { config } = this.#context;
    const digests = new Set([...(this.#vouched.get(voucher) ?? []), simulatedDigest(request)]);
    this.#vouched.set(voucher, [...digests].slice(-config.clientsMax));
    const vouchers = this.vouchersOf(request);
    if (vouchers.length <= config.f || !(isPrimary(config, before) || vouchers.includes(config.self))) return;
    this.#enqueue(request, true);
    this.isUrged = true;
  }

  #enqueue(request: SignedRequest, convinces: boolean): void {
    const at = this.queue.findIndex((one) => one.request.body.client === request.body.client);
    const known = this.queue[at];
    const lead = request.body.timestamp - (known?.request.body.timestamp ?? -1);
    const others = this.queue.filter((one) => one !== known);
    if (lead > 0 && others.length < this.#context.config.clientsMax)
      this.queue = [...others, { request, convinces, ordered: "no" }];
    else if (lead === 0 && convinces && !known!.convinces)
      this.queue = this.queue.with(at, { ...known!, request, convinces });
  }

  #enterView(step: Step): void {
    const { s, after } = step;
    const { config, must } = this.#context;
    const again = orderedAbove(step, after.executed);
    const isAgain = ({ body }: SignedRequest): boolean =>
      executedIn(step).length > 0 || again.some((one) => equal(one.body, body));
    this.queue = this.queue
      .filter(({ request }) => isTransferable(request))
      .map(({ request }) => ({ request, convinces: true, ordered: isAgain(request) ? "again" : "no" }));
    if (!isPrimary(config, after))
      must(
        "a backup passes its waiting requests to a new primary",
        sentIn(step, "request", after.view % config.n).length === s.waiting.size,
      );
  }

  /** A request that the checkpoint does not cover is due again, unless a later batch has it. */
  #installState(step: Step): void {
    const { replies, forgotten } = this.#context.environment.history[step.before.stable]!.content;
    const later = orderedAbove(step, step.before.stable);
    const proposed = sentIn(step, "pre-prepare").flatMap(({ batch }) => batch);
    this.queue = this.queue.filter(
      ({ request: { body } }) => body.timestamp > (replies.get(body.client)?.timestamp ?? forgotten),
    );
    for (const queued of this.queue) {
      const { client, timestamp } = queued.request.body;
      const isIn = (batch: Batch<unknown>): boolean =>
        batch.some(({ body }) => body.client === client && body.timestamp === timestamp);
      if (queued.ordered === "no") continue;
      if (!isIn(later)) queued.ordered = executedIn(step).length > 0 ? "again" : "no";
      else if (isIn(proposed)) queued.ordered = "again";
    }
  }

  #dropExecuted(step: Step): void {
    const { history } = this.#context.environment;
    const done = executedIn(step).flatMap((sequence) => history[sequence]!.batch.map(({ body }) => body));
    this.queue = this.queue.filter(
      ({ request: { body } }) =>
        !done.some(({ client, timestamp }) => client === body.client && timestamp >= body.timestamp),
    );
  }

  #checkProposals(step: Step): void {
    const { config, must } = this.#context;
    const { m, after } = step;
    for (const { order, batch } of m?.kind === "progress" ? [] : sentIn(step, "pre-prepare", config.others[0])) {
      must("only the primary of a running view orders", after.isInView && isPrimary(config, after));
      must("a primary keeps to its pipeline", order.body.sequence - after.executed <= config.pipelineMax);
      const size = batch.reduce((sum, { body }) => sum + sizeOf(body.operation), 0);
      must(
        "a batch has one request, or several that fit",
        batch.length === 1 || (size > 0 && size <= config.batchSizeMax),
      );
      for (const request of batch) {
        const at = this.queue.findIndex((one) => equal(one.request, request) && one.ordered !== "yes");
        must("a primary orders each waiting request once in a view", at >= 0);
        this.queue[at]!.ordered = "yes";
        const isFirst = this.queue.slice(0, at).every(({ ordered }) => ordered !== "no");
        if (step.before.executed === after.executed) must("a primary orders the oldest request first", isFirst);
      }
      const next = this.queue.find(({ ordered }) => ordered !== "yes");
      if (next?.ordered === "no" && step.before.executed === after.executed)
        must("a batch has as many requests as fit", size + sizeOf(next.request.body.operation) > config.batchSizeMax);
    }
  }

  #checkIdlePrimary(step: Step): void {
    const { config, must } = this.#context;
    const { s, before, after, started } = step;
    const hasOrdered = sentIn(step, "pre-prepare").length > 0;
    if (started.has("gather"))
      must("further requests don't prolong the wait for a larger batch", hasOrdered || !before.running.has("gather"));
    for (const { request, ordered } of this.queue)
      if (ordered === "no")
        must("a request without a sequence number is still due", !s.waiting.get(request.body.client)!.isProposed);
    const hasRoom = s.proposed - s.executed < config.pipelineMax && s.proposed < after.stable + config.windowSizeMax;
    if (after.isInView && isPrimary(config, after) && hasRoom && this.queue.some(({ ordered }) => ordered === "no"))
      must(
        "a primary with room orders a request at once, or after one wait for a larger batch",
        config.gatherMs > 0 && after.running.has("gather") && (hasOrdered || !hasFired(step, "gather")),
      );
  }

  #checkReplies(step: Step): void {
    const { config, environment, must } = this.#context;
    const { input, before, replies, welcomes } = step;
    const expected = executedIn(step).flatMap((sequence) => environment.history[sequence]!.answers);
    if (input.kind === "request" && isAuthentic(input.request) && isVerifiable(input.request)) {
      const { client, timestamp } = input.request.body;
      const last = environment.history[before.executed]!.content.replies.get(client);
      if (last?.timestamp === timestamp) expected.unshift({ client, ...last });
    }
    const actual = replies.map(({ client, timestamp, outcome }) => ({ client, timestamp, outcome }));
    must("a client gets the reply of a single server, and the same one for a retry", equal(actual, expected));
    if (input.kind !== "hello") return;
    const { hello } = input;
    const isProven = isVerifiable(hello) && hello.signer === hello.body.client && hello.body.to === config.self;
    must(
      "a client is welcomed if it proves who it is",
      equal(welcomes, isProven ? [[0, hello.signer, before.executed]] : []),
    );
  }
}
