// How replicas replace lost messages: each asks for what it lacks, and gets that and no more.

import { simulatedDigest } from "../../../src/course/textbook/byzantine/simulated-digest.ts";
import { equal } from "../../../src/model/index.ts";
import type { Progress } from "../../../src/service/consensus/pbft/messages.ts";
import type { Checkpoints } from "./checkpoints.ts";
import type { Rounds } from "./rounds.ts";
import { type Context, hasFired, isPrimary, isSentToAll, range, sentIn } from "./rule.ts";
import type { Message, Step } from "./subject.ts";

const helpMax = 32;
/** A replica with more slots than this need not resend them all. */
const againMax = 16;

const sequenceOf = (m: Message): number =>
  "order" in m ? m.order.body.sequence : "sequence" in m ? m.sequence : Infinity;

export class CatchUp {
  readonly #context: Context;
  readonly #rounds: Rounds;
  readonly #checkpoints: Checkpoints;
  /** By replica, how far it had executed at its last report. */
  readonly #reported = new Map<number, number>();
  /** By replica, its requests for help since the subject's last report. */
  readonly #asked = new Map<number, number>();

  constructor(context: Context, rounds: Rounds, checkpoints: Checkpoints) {
    this.#context = context;
    this.#rounds = rounds;
    this.#checkpoints = checkpoints;
    this.#reported.set(context.config.self, 0);
  }

  check(step: Step): void {
    const { must } = this.#context;
    const { input, m, from, before, after, sent, s } = step;
    if (input.kind === "restart") this.#reported.clear();
    if (input.kind === "restart" || hasFired(step, "progress")) this.#checkReport(step);
    if (input.kind === "junk")
      must("junk has no effect", sent.length === 0 && equal({ ...before, running: 0 }, { ...after, running: 0 }));
    for (const { sequence, digest } of sentIn(step, "fetch-batch"))
      must(
        "only a batch that is needed is fetched",
        this.#rounds.wanted(sequence).includes(digest) && !s.slots.get(sequence)?.batches.has(digest),
      );
    if (m?.kind !== "progress" && m?.kind !== "fetch-batch" && m?.kind !== "fetch-state") return;
    this.#asked.set(from, (this.#asked.get(from) ?? 0) + 1);
    if (this.#asked.get(from)! > helpMax) return must("the help for a replica is limited", sent.length === 0);
    if (m.kind === "progress") return this.#checkHelp(step, m.progress);
    if (m.kind === "fetch-batch" && s.slots.get(m.sequence)?.batches.has(m.digest))
      must(
        "a batch is sent on request",
        sentIn(step, "batch", from).some(({ batch }) => simulatedDigest(batch) === m.digest),
      );
    if (m.kind === "fetch-state" && this.#checkpoints.held.has(m.sequence)) {
      const { content } = this.#context.environment.history[m.sequence]!;
      must(
        "a state is sent on request",
        sentIn(step, "state", from).some(({ snapshot }) => equal(snapshot, content)),
      );
    }
  }

  #checkReport(step: Step): void {
    const { config, must } = this.#context;
    const { view, isInView, stable, executed, running } = step.after;
    const own = { view, isInView, stable, executed };
    must(
      "a replica reports its progress periodically",
      running.has("progress") && isSentToAll(config, step, "progress", ({ progress }) => equal(progress, own)),
    );
    const sources = config.others.filter((to) =>
      sentIn(step, "fetch-state", to).some(({ sequence }) => sequence === stable),
    );
    const isStuck = executed < stable && this.#reported.get(config.self) === executed;
    must(
      "a replica fetches the state if it is stuck below the checkpoint, from f + 1 others",
      sources.length === (isStuck ? config.f + 1 : 0),
    );
    for (const [sequence, { batches }] of step.s.slots)
      for (const digest of this.#rounds.wanted(sequence).filter((one) => !batches.has(one)))
        must(
          "a missing batch is fetched again",
          isSentToAll(config, step, "fetch-batch", (m) => m.sequence === sequence && m.digest === digest),
        );
    this.#reported.set(config.self, executed);
    this.#asked.clear();
  }

  #checkHelp(step: Step, peer: Progress): void {
    const { config, must } = this.#context;
    const { from, after, sent, s } = step;
    const lacksView = peer.view < after.view || (peer.view === after.view && !peer.isInView);
    const newViews = sentIn(step, "new-view", from).length;
    must(
      "a replica gets the start of the view if it lacks that",
      newViews === Number(lacksView && after.isInView && after.view > 0),
    );
    const isStuck = this.#reported.get(from) === peer.executed;
    this.#reported.set(from, peer.executed);
    if (!isStuck) return must("a replica that advances gets nothing else", sent.length === newViews);
    const own = [...this.#checkpoints.held].filter((sequence) => sequence > Math.max(peer.stable, after.stable));
    const checkpoints = sentIn(step, "checkpoint", from).map(({ checkpoint }) => checkpoint);
    const isOwn = (sequence: number): boolean =>
      checkpoints.some(({ signer, body }) => signer === config.self && body.sequence === sequence);
    const proof = peer.stable < after.stable ? s.proof : [];
    must(
      "a stuck replica gets the proof and the signatures that it lacks",
      own.every(isOwn) &&
        proof.every((one) => checkpoints.includes(one)) &&
        checkpoints.length === own.length + proof.length,
    );
    must(
      "a replica gets nothing that it has executed",
      sent.every(({ body }) => sequenceOf(body) > peer.executed),
    );
    this.#checkSlots(step, peer);
  }

  #checkSlots(step: Step, peer: Progress): void {
    const { config, environment, must } = this.#context;
    const { from, after, sent, s } = step;
    const reports = sentIn(step, "executed", from);
    for (const { sequence, digest } of reports)
      must(
        "a replica reports only what it has executed",
        sequence <= after.executed && digest === environment.history[sequence]!.digest,
      );
    if (s.slots.size > againMax) return;
    for (const sequence of range(Math.max(peer.executed, after.stable), after.executed))
      must(
        "a stuck replica learns what was executed",
        reports.some((one) => one.sequence === sequence),
      );
    const sharesView = after.isInView && peer.isInView && peer.view === after.view;
    for (const sequence of range(Math.max(peer.executed, after.stable), after.stable + config.windowSizeMax)) {
      const round = sharesView ? this.#rounds.current.get(sequence) : undefined;
      const expected = [
        round?.isAccepted && from !== after.view % config.n ? "pre-prepare" : [],
        round?.isAccepted && !isPrimary(config, after) ? "prepare" : [],
        round?.isPrepared ? "commit" : [],
      ].flat();
      const votes = sent.flatMap(({ body }) => (sequenceOf(body) === sequence && body.kind !== "executed" ? body : []));
      const isOwn = (m: Message): boolean => m.kind !== "prepare" || m.order.signer === config.self;
      must(
        "a stuck replica in the same view gets the order and this replica's votes",
        equal(votes.map(({ kind }) => kind).sort(), expected.sort()) && votes.every(isOwn),
      );
    }
  }
}
