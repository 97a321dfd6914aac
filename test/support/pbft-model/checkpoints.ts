// Checkpoints, state transfer, and the bounds on memory and disk that rest on them.

import { excessOf } from "../../../src/course/service-scenarios/pbft/invariants/memory.ts";
import { type Checks, checksOf, flawOf } from "../../../src/course/service-scenarios/pbft/invariants/proofs.ts";
import { simulatedDigest } from "../../../src/course/textbook/byzantine/simulated-digest.ts";
import { equal } from "../../../src/model/index.ts";
import type { StoredCheckpoint, StoredEntry } from "../../../src/service/consensus/pbft/state.ts";
import { type Context, executedIn, isSentToAll, type Of } from "./rule.ts";
import { isVerifiable, type Step } from "./subject.ts";

export class Checkpoints {
  /** The checkpoints that the replica has signed, or whose state it had when they were stable. */
  readonly held: Set<number> = new Set();
  readonly #context: Context;
  readonly #checks: Checks;
  /** By sequence number, the other replicas whose signature the replica must have kept. */
  readonly #signers = new Map<number, Set<number>>();

  constructor(context: Context) {
    this.#context = context;
    this.#checks = checksOf(context.config);
  }

  check(step: Step): void {
    const { config, environment, must } = this.#context;
    const { input, m, before, after, s } = step;
    const flaw = flawOf(s, this.#checks, config) ?? excessOf(s, config);
    if (flaw !== null) must(`a replica does not hold ${flaw}`, false);
    must("the stable checkpoint never goes back", after.stable >= before.stable);
    if (input.kind === "restart") this.#signers.clear();
    else must("execution never goes back", after.executed >= before.executed);
    if (input.kind === "restart" || after.executed !== before.executed) {
      const { application, replies, forgotten } = environment.history[after.executed]!.content;
      const isSame = equal(
        [application, [...replies], forgotten],
        [s.replicated.application, [...s.replicated.replies], s.replicated.forgotten],
      );
      must("the state is that of a single server", isSame);
    }
    this.#checkOwn(step);
    if (m?.kind === "checkpoint") this.#receive(m);
    for (const sequence of this.#signers.keys())
      if (sequence <= after.stable) this.#signers.delete(sequence);
      else must("a quorum of signatures makes a checkpoint stable", this.#countOf(sequence) < config.quorum);
    if (m?.kind === "state" && m.sequence === before.stable && simulatedDigest(m.snapshot) === s.stable.digest)
      must("the state of the stable checkpoint is installed", after.executed >= before.stable);
    this.#checkBounds(step);
  }

  #digestAt(sequence: number): string {
    return simulatedDigest(this.#context.environment.history[sequence]?.content ?? null);
  }

  #countOf(sequence: number): number {
    return (this.#signers.get(sequence)?.size ?? 0) + Number(this.held.has(sequence));
  }

  /** A liar can displace its own signature, until f + 1 replicas share it. */
  #receive({ checkpoint }: Of<"checkpoint">): void {
    const { others, liars, f } = this.#context.config;
    const { signer, body } = checkpoint;
    if (!isVerifiable(checkpoint) || !others.includes(signer) || body.digest !== this.#digestAt(body.sequence)) return;
    if (!liars.includes(signer) || this.#countOf(body.sequence) >= f)
      this.#signers.set(body.sequence, (this.#signers.get(body.sequence) ?? new Set<number>()).add(signer));
  }

  #checkOwn(step: Step): void {
    const { config, must } = this.#context;
    const { before, after, s } = step;
    for (const sequence of executedIn(step)) {
      if (
        sequence % config.checkpointEvery !== 0 ||
        sequence <= Math.max(before.stable, step.hasEnteredView ? after.stable : 0)
      )
        continue;
      const body = { sequence, digest: this.#digestAt(sequence) };
      must(
        "a replica signs each checkpoint",
        isSentToAll(config, step, "checkpoint", ({ checkpoint }) => equal(checkpoint.body, body)),
      );
      this.held.add(sequence);
    }
    if (after.stable > 0 && after.executed >= after.stable) this.held.add(after.stable);
    for (const sequence of this.held)
      if (sequence < after.stable) this.held.delete(sequence);
      else
        must(
          "a replica keeps the state of its checkpoints",
          after.executed >= sequence && s.snapshots.some((one) => one.sequence === sequence),
        );
  }

  #checkBounds({ s, disk, before, after }: Step): void {
    const { config, must } = this.#context;
    const signatures = config.others.map((other) => s.checkpoints.filter(({ signer }) => signer === other).length);
    must("a replica keeps at most 8 signatures of each other one", Math.max(...signatures) <= 8);
    const vouched = [...(s.vouched?.values() ?? [])].map(({ size }) => size);
    must(
      "a replica keeps records for at most clientsMax clients",
      Math.max(s.waiting.size, ...vouched) <= config.clientsMax,
    );
    if (after.stable > before.stable)
      must(
        "a stable checkpoint frees the states before it",
        s.snapshots.every(({ sequence }) => sequence >= after.stable),
      );
    const { records, logs } = disk.get("") ?? {};
    if (!this.held.has(after.stable)) return;
    const stored = records?.get("checkpoint") as StoredCheckpoint | undefined;
    const first = logs?.get("log")?.entries[0] as StoredEntry | undefined;
    const oldest = (first?.kind === "accepted" ? first.order : first?.certificate.order)?.body.sequence ?? Infinity;
    const unstable = logs?.get("unstable")?.entries.length ?? 0;
    must(
      "a stable checkpoint is stored, and frees the logs before it",
      stored?.stable.sequence === after.stable && oldest >= after.stable && unstable < this.held.size,
    );
  }
}
