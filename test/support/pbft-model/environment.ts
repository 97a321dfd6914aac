// Plays the clients and all other replicas. It looks at the subject's state, so that most inputs matter to it.

import { type Checks, checksOf } from "../../../src/course/service-scenarios/pbft/invariants/proofs.ts";
import { simulatedDigest } from "../../../src/course/textbook/byzantine/simulated-digest.ts";
import type { Signed } from "../../../src/model/index.ts";
import type {
  Batch,
  Checkpoint,
  Order,
  PreparedCertificate,
  ViewChange,
} from "../../../src/service/consensus/pbft/messages.ts";
import type { PbftState } from "../../../src/service/consensus/pbft/state.ts";
import type { Dice } from "../../../src/tools/simulator/faults/traitors/dice.ts";
import { type Decision, decide, emptyHistory } from "./history.ts";
import { spoil } from "./spoil.ts";
import {
  type Config,
  type Input,
  isAuthentic,
  type Message,
  proofs,
  type SignedRequest,
  type Step,
  type Subject,
  signed,
  type Timer,
} from "./subject.ts";

const clients = [20, 21, 22, 23];
type Move = () => readonly Input[];

/**
 * Correct replicas commit, report and sign only the decisions of `history`, and support only authentic requests. Apart
 * from that they send anything in any order, which is more than real ones do. Liars have no such limits.
 */
export class Environment {
  readonly history: Decision[] = emptyHistory();
  readonly #config: Config;
  readonly #dice: Dice;
  readonly #subject: Subject;
  readonly #checks: Checks;
  readonly #batches = new Map<string, Batch<unknown>>();
  readonly #requests: SignedRequest[] = [];
  /** What the subject has sent and received, for replays. */
  readonly #messages: Message[] = [];
  readonly #moves: readonly Move[];
  #planned: Input[] = [];

  constructor(config: Config, dice: Dice, subject: Subject) {
    this.#config = config;
    this.#dice = dice;
    this.#subject = subject;
    this.#checks = checksOf(config);
    // Each run has its own mix, and goes without some moves.
    this.#moves = this.#weightedMoves().flatMap(([weight, move]) =>
      Array(weight * dice.pick([0, 1, 1, 1, 3])).fill(move),
    );
  }

  next(): Input {
    for (;;) {
      if (this.#planned.length === 0) this.#planned = [...this.#dice.pick(this.#moves)()];
      const input = this.#planned.shift();
      if (input !== undefined && (input.kind !== "timer" || this.#subject.standing.running.has(input.name)))
        return input;
    }
  }

  observe({ m, sent }: Step): void {
    for (const one of [m, sent[0]?.body]) if (one !== undefined) this.#messages.push(one);
    for (const { body } of sent) if (body.kind === "pre-prepare") this.#known(body.batch);
  }

  #weightedMoves(): readonly (readonly [number, Move])[] {
    const dice = this.#dice;
    const timer = (name: Timer): readonly Input[] => [{ kind: "timer", name }];
    return [
      [10, () => this.#repeated(dice.pick([1, 1, 4]), () => [{ kind: "request", request: this.#request() }])],
      [6, () => this.#forwarded()],
      [10, () => this.#prePrepare()],
      [10, () => this.#votes("prepare")],
      [6, () => this.#votes("commit")],
      [8, () => this.#bothPhases()],
      [4, () => this.#votes("executed")],
      [5, () => this.#batch()],
      [6, () => this.#checkpoints()],
      [2, () => this.#state()],
      [3, () => this.#viewChanges()],
      [5, () => this.#newView()],
      [6, () => this.#flawed()],
      [5, () => this.#progress()],
      [2, () => this.#fetch()],
      [3, () => this.#replay()],
      [1, () => this.#stranger()],
      [1, () => timer(dice.pick(["suspect", "newView"]))],
      [3, () => timer("gather")],
      [3, () => this.#repeated(dice.pick([1, 1, 1, 2, 2, 2, 2, 18]), () => timer("progress"))],
      [2, () => [{ kind: "restart" }]],
    ];
  }

  get #s(): PbftState {
    return this.#subject.state;
  }

  #repeated(times: number, move: Move): readonly Input[] {
    return Array.from({ length: times }, move).flat();
  }

  #shuffledOthers(): readonly number[] {
    const { others } = this.#config;
    const first = this.#dice.below(others.length);
    return [...others.slice(first), ...others.slice(0, first)];
  }

  #some(): readonly number[] {
    return this.#shuffledOthers().slice(0, 1 + this.#dice.below(this.#config.n));
  }

  #lies(from: number): boolean {
    return this.#config.liars.includes(from) && this.#dice.chance(0.4);
  }

  #from(from: number, m: Message): Input {
    return { kind: "message", from, m };
  }

  #fromAnyone(m: Message): readonly Input[] {
    return [this.#from(this.#dice.pick(this.#config.others), m)];
  }

  #near(value: number, chance = 0.1): number {
    return this.#dice.chance(chance) ? Math.max(0, value + this.#dice.pick([-1, 1, 1, 2, -this.#config.n])) : value;
  }

  /** Mostly the next one to execute, and sometimes one at a watermark. */
  #sequence(): number {
    const { executed, stable } = this.#s;
    const high = stable.sequence + this.#config.windowSizeMax;
    const next = Math.max(executed, this.#dice.chance(0.5) ? stable.sequence : 0) + 1;
    const rare = [executed, stable.sequence, high, high + 1];
    return Math.max(1, this.#dice.pick(this.#dice.chance(0.15) ? rare : [next, next, next, next + 1]));
  }

  #request(): SignedRequest {
    const dice = this.#dice;
    const waiting = [...this.#s.waiting.values()].map(({ request }) => request);
    const old = dice.recent(
      dice.pick([[], [], [], this.#requests, this.#requests, waiting, this.history[this.#s.executed]!.batch]),
    );
    const client = old?.body.client ?? dice.pick(clients);
    const timestamp = this.#near(this.#s.executed + 1, 0.3);
    const body = old?.body ?? { client, timestamp, operation: `${timestamp % 4 === 0 ? "large" : "small"} ${client}` };
    const { signature, codes, foreignCodes, forged } = proofs;
    const proof = dice.pick([signature, signature, signature, signature, codes, codes, foreignCodes, forged]);
    const request = old !== undefined && dice.chance(0.5) ? old : signed(dice.chance(0.04) ? 19 : client, body, proof);
    this.#requests.push(request);
    return request;
  }

  #forwarded(): readonly Input[] {
    const request = this.#request();
    const senders = isAuthentic(request) ? this.#some() : [...this.#config.liars, ...this.#config.liars];
    const ordering = isAuthentic(request) && this.#dice.chance(0.3) ? this.#prePrepare([request]) : [];
    return [...senders.map((from) => this.#from(from, { kind: "request", request })), ...ordering];
  }

  #known(batch: Batch<unknown>): string {
    const digest = simulatedDigest(batch);
    this.#batches.set(digest, batch);
    return digest;
  }

  #anyBatch(mayBeForged = false): Batch<unknown> {
    const waiting = [...this.#s.waiting.values()].map(({ request }) => request).filter(() => this.#dice.chance(0.4));
    const fresh = Array.from({ length: this.#dice.below(3) }, () => this.#request());
    return [...waiting, ...fresh].filter((request) => mayBeForged || isAuthentic(request));
  }

  /** The batch that the subject has an order for, if correct replicas may support it. */
  #ordered(sequence: number): Batch<unknown> | undefined {
    const batch = this.#batches.get(this.#s.slots.get(sequence)?.order?.body.digest ?? "");
    return batch?.every(isAuthentic) ? batch : undefined;
  }

  #decision(sequence: number): Decision {
    for (let next = this.history.length; next <= sequence; next++) {
      const batch = this.#ordered(next) ?? this.#anyBatch();
      this.#known(batch);
      decide(this.history, batch, this.#config.clientsMax);
    }
    return this.history[sequence]!;
  }

  #order(signer: number, view: number, sequence: number, digest: string): Signed<Order> {
    const phase = signer === view % this.#config.n ? "pre-prepare" : "prepare";
    return signed<Order>(signer, { phase, view, sequence, digest });
  }

  #prePrepare(wanted?: Batch<unknown>): readonly Input[] {
    const { n, self } = this.#config;
    const [view, sequence] = [this.#near(this.#s.view), this.#sequence()];
    if (view % n === self) return [];
    const usual = wanted ?? this.#ordered(sequence) ?? this.history[sequence]?.batch;
    const isLie = this.#lies(view % n);
    const batch = usual === undefined || isLie || this.#dice.chance(0.1) ? this.#anyBatch(isLie) : usual;
    const m = { kind: "pre-prepare", order: this.#order(view % n, view, sequence, this.#known(batch)), batch } as const;
    if (this.#dice.chance(0.85)) return this.#fromAnyone(m);
    const flawed = spoil(m, this.#dice, n);
    return flawed.order.signer === self ? [] : this.#fromAnyone(flawed);
  }

  /** Completes the next batch, so that a primary's pipeline moves. */
  #bothPhases(): readonly Input[] {
    const sequence = this.#s.executed + 1;
    if (this.#ordered(sequence) === undefined) return [];
    return (["prepare", "commit"] as const).flatMap((kind) => this.#votes(kind, sequence, this.#shuffledOthers()));
  }

  #votes(
    kind: "prepare" | "commit" | "executed",
    sequence = this.#sequence(),
    voters = this.#some(),
  ): readonly Input[] {
    const view = this.#near(this.#s.view);
    const ordered = kind === "prepare" ? this.#ordered(sequence) : undefined;
    const truth = ordered === undefined ? this.#decision(sequence).digest : this.#known(ordered);
    const lie = this.#dice.pick([this.#s.slots.get(sequence)?.order?.body.digest ?? "", this.#known([])]);
    return voters.map((from) => {
      const digest = this.#lies(from) ? lie : truth;
      if (kind !== "prepare")
        return this.#from(from, kind === "commit" ? { kind, view, sequence, digest } : { kind, sequence, digest });
      const order = signed<Order>(from, { phase: "prepare", view, sequence, digest });
      const isFlawed = digest === truth && this.#dice.chance(0.1);
      return this.#from(from, { kind, order: isFlawed ? spoil(order, this.#dice, this.#config.n) : order });
    });
  }

  #batch(): readonly Input[] {
    const sequence = this.#sequence();
    const ordered = this.#batches.get(this.#s.slots.get(sequence)?.order?.body.digest ?? "");
    const batch = this.#dice.pick([
      ordered,
      ordered,
      this.history[sequence]?.batch,
      this.history[sequence]?.batch,
      undefined,
    ]);
    return this.#fromAnyone({ kind: "batch", sequence, batch: batch ?? this.#anyBatch(true) });
  }

  /** Mostly the subject's latest one, and at most four intervals ahead of its stable one. */
  #checkpoint(): Checkpoint {
    const { checkpointEvery } = this.#config;
    const { executed, stable } = this.#s;
    const own = Math.max(stable.sequence, executed - (executed % checkpointEvery));
    const sequence = Math.max(0, own + checkpointEvery * this.#dice.pick([0, 0, 0, 0, 0, 0, 0, -1, -1, -2, 1, 2]));
    return { sequence, digest: sequence === 0 ? "" : simulatedDigest(this.#decision(sequence).content) };
  }

  #checkpoints(): readonly Input[] {
    const body = this.#checkpoint();
    const { n, liars } = this.#config;
    const passOn = (checkpoint: Signed<Checkpoint>) => this.#fromAnyone({ kind: "checkpoint", checkpoint });
    const invented = (signer: number) =>
      passOn(signed(signer, { sequence: body.sequence + this.#dice.below(9), digest: `${this.#dice.below(9)}` }));
    return this.#some().flatMap((signer) => {
      if (this.#dice.chance(0.1))
        return passOn(this.#dice.pick([signed(n, body), signed(signer, body, proofs.forged)]));
      const lies = liars.includes(signer)
        ? this.#repeated(this.#dice.pick([0, 0, 0, 1, 6]), () => invented(signer))
        : [];
      return [...passOn(signed(signer, body)), ...lies];
    });
  }

  #state(): readonly Input[] {
    const sequence = this.#near(this.#s.stable.sequence, 0.2);
    const of = this.#dice.pick([sequence, sequence, sequence, this.#s.stable.sequence, this.#s.executed]);
    return this.#fromAnyone({ kind: "state", sequence, snapshot: this.#decision(of).content });
  }

  #certificate(view: number, sequence: number): PreparedCertificate {
    const { n, quorum } = this.#config;
    const usual = this.#dice.chance(0.8) ? (this.history[sequence]?.batch ?? this.#ordered(sequence)) : undefined;
    const digest = this.#known(usual ?? this.#anyBatch());
    const backups = this.#shuffledOthers().filter((node) => node !== view % n);
    const prepares = backups.slice(0, quorum - 1).map((node) => this.#order(node, view, sequence, digest));
    return { order: this.#order(view % n, view, sequence, digest), prepares };
  }

  /** With `strays` its certificates may be too late, or outside its window. */
  #viewChange(signer: number, view: number, usual = this.#s.stable, strays = 0): Signed<ViewChange> {
    const { quorum, windowSizeMax } = this.#config;
    const stable = this.#dice.chance(0.7) ? usual : this.#checkpoint();
    const signers = this.#shuffledOthers().slice(0, stable.sequence === 0 ? 0 : quorum);
    const sequences = Array.from({ length: windowSizeMax + 2 * strays }, (_, at) => stable.sequence + 1 - strays + at);
    const prepared = sequences
      .filter((_, at) => view > 0 && this.#dice.chance(at < 2 || at === sequences.length - 1 ? 0.3 : 0.1))
      .map((sequence) => this.#certificate(Math.max(0, view - 1 + strays - this.#dice.below(3)), sequence));
    return signed(signer, { view, stable, proof: signers.map((node) => signed(node, stable)), prepared });
  }

  #nextView(): number {
    return this.#near(this.#s.view + (this.#s.isInView ? 1 : 0), 0.25);
  }

  #viewChanges(): readonly Input[] {
    const view = this.#nextView();
    return this.#some().flatMap((signer) =>
      this.#fromAnyone({ kind: "view-change", change: this.#viewChange(signer, this.#near(view)) }),
    );
  }

  #newViewOf(view: number): Message {
    const { n, quorum } = this.#config;
    const counted = (signer: number) =>
      this.#s.viewChanges.find((one) => one.signer === signer && one.body.view === view);
    const signers = this.#shuffledOthers().slice(0, quorum);
    const usual = this.#checkpoint();
    const changes = signers.map((signer) => counted(signer) ?? this.#viewChange(signer, view, usual));
    const start = Math.max(...changes.map(({ body }) => body.stable.sequence));
    const latest: Order[] = [];
    for (const { order } of changes.flatMap(({ body }) => body.prepared)) {
      const at = order.body.sequence - start - 1;
      if (at >= 0 && order.body.view > (latest[at]?.view ?? -1)) latest[at] = order.body;
    }
    const orders = Array.from(latest, (one, at) =>
      this.#order(view % n, view, start + 1 + at, one?.digest ?? this.#known([])),
    );
    return { kind: "new-view", newView: signed(view % n, { view, changes, orders }) };
  }

  #newView(): readonly Input[] {
    const view = this.#nextView();
    if (this.#s.isInView && this.#dice.chance(0.7)) return [];
    if (view % this.#config.n === this.#config.self) return this.#viewChanges();
    return this.#fromAnyone(this.#newViewOf(view));
  }

  /** View changes and new views that would be valid but for one flaw. */
  #flawed(): readonly Input[] {
    const [dice, view, { n, others }] = [this.#dice, this.#nextView(), this.#config];
    const change = this.#viewChange(dice.pick(others), view, this.#s.stable, dice.below(2));
    const m: Message = dice.chance(0.5) ? this.#newViewOf(view) : { kind: "view-change", change };
    return [m, spoil(m, dice, n), spoil(m, dice, n), spoil(m, dice, n)]
      .filter((one) => !this.isValid(one))
      .flatMap((one) => this.#fromAnyone(one));
  }

  /** False only for a view change or a new view that is not proven. */
  isValid(m: Message): boolean {
    if (m.kind === "view-change") return this.#checks.isViewChange(m.change);
    return m.kind !== "new-view" || this.#checks.isNewView(m.newView);
  }

  #progress(): readonly Input[] {
    const [dice, { view, stable, executed }] = [this.#dice, this.#s];
    const progress = {
      view: this.#near(view, 0.3),
      isInView: dice.chance(0.8),
      stable: Math.max(0, stable.sequence + this.#config.checkpointEvery * dice.pick([0, 0, -1, 1])),
      executed: Math.max(0, executed - dice.below(3)),
    };
    const inputs = this.#fromAnyone({ kind: "progress", progress });
    return [...inputs, ...inputs];
  }

  /** Sometimes more often than the subject must answer. */
  #fetch(): readonly Input[] {
    const sequence = this.#sequence();
    const digest = this.#dice.recent([...(this.#s.slots.get(sequence)?.batches.keys() ?? [])]) ?? "";
    const inputs = this.#dice.pick([
      this.#fromAnyone({ kind: "fetch-batch", sequence, digest }),
      this.#fromAnyone({ kind: "fetch-state", sequence: this.#checkpoint().sequence }),
      this.#progress().slice(1),
    ]);
    return this.#repeated(this.#dice.chance(0.1) ? 34 : 1, () => inputs);
  }

  #replay(): readonly Input[] {
    const m = this.#dice.recent(this.#messages);
    return m === undefined ? [] : [this.#from(this.#dice.pick(this.#config.liars), m)];
  }

  #stranger(): readonly Input[] {
    const [dice, { n, self, liars }] = [this.#dice, this.#config];
    const hello = signed(20, { client: 20, to: self });
    const m = dice.recent(this.#messages) ?? {};
    const hollow = { ...m, [dice.pick(Object.keys(m))]: dice.pick([null, -1, 0.5]) };
    return [
      { kind: "hello", hello: dice.chance(0.3) ? hello : spoil(hello, dice, n) },
      { kind: "junk", from: n, value: m },
      { kind: "junk", from: liars[0]!, value: hollow },
    ];
  }
}
