import { it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../test/support/for-seeds.ts";
import { counterMachine } from "../../../course/service-scenarios/replication/counter.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { configurationOf } from "../../consensus/raft/index.ts";
import { coordinationFeature, type Entry, featureOfStored, floorOfStored, hashCostsFeature } from "../entry.ts";
import type { ToClient } from "../service-messages.ts";
import { PlayedLog } from "../test-support/played-log.ts";
import { epochsFeature, type Restore } from "../timeline.ts";
import type { OperatorAction, ReplicaStatus } from "./replica-port.ts";

const peers = [1, 2];
const snapshotEvery = 5;

/** A replica, and what its operator expects of it. */
class Run {
  readonly log: PlayedLog;
  readonly features = new Map<number, readonly string[]>();
  /** The pending operations: the index of their entry or the id of their request to the log, if they have one. */
  readonly operations = new Map<number, { readonly kind: string; readonly at: number }>();
  readonly #due: (readonly [id: number, refusal: string | null])[] = [];
  /** The restore with the latest backup that was declared here. */
  restore: Restore | null = null;
  spaceLow = false;
  snapshot = 0;
  /** The commit index when the last snapshot was confirmed. The next one starts with a later entry. */
  #confirmedAt = 0;
  /** The last term in which the log refused the epoch of a restore. Its retry follows even if that restore is over. */
  #retryTerm = 0;
  #last = 0;

  constructor() {
    this.log = new PlayedLog(counterMachine, { replica: { snapshotEvery }, hashEvery: 4 });
    this.log.node.indicate("log", "membership", configurationOf([0, 1], [2]), 0);
    for (const peer of peers) this.log.node.indicate("forwards", "deliver", peer, { kind: "ready" });
  }

  get committedEpochs(): (Entry & { readonly kind: "epoch" })[] {
    return this.log.entries.slice(0, this.log.committed).flatMap(({ entry }) => (entry?.kind === "epoch" ? entry : []));
  }

  isPending(restore: Restore | null): boolean {
    let floor = 0;
    for (const { restore } of this.committedEpochs)
      if (restore !== null && floor <= restore.after) floor = restore.floor;
    return restore !== null && floor <= restore.after;
  }

  allKnow(feature: string): boolean {
    return peers.every((peer) => this.features.get(peer)?.includes(feature));
  }

  end(isOver: (operation: { kind: string; at: number }) => boolean, refusal: string | null): void {
    for (const [id, operation] of this.operations)
      if (isOver(operation) && this.operations.delete(id)) this.#due.push([id, refusal]);
  }

  /** One step. `follow` then ends the operations of the model. */
  step(act: () => unknown, follow: () => void = () => undefined): void {
    const { log } = this;
    const before = new Set(log.entries);
    act();
    log.node.machine.settle();
    follow();
    if (!this.isPending(this.restore)) this.end(({ kind }) => kind === "restore", null);
    const ended = log.take<[number, string | null]>("operated").map(([id, refusal]) => [id, refusal]);
    ensureEqual(ended.sort(), this.#due.splice(0).sort(), "the operations that end");
    for (const added of log.entries) {
      if (before.has(added) || added.entry?.kind !== "epoch") continue;
      const { restore } = added.entry;
      const same = log.entries.filter(
        ({ term, entry }) => term === added.term && entry?.kind === "epoch" && entry.restore === restore,
      );
      ensureEqual(added.entry.restore, this.isPending(this.restore) ? this.restore : null, "the restore of an epoch");
      const isRetry = restore === null && added.term === this.#retryTerm;
      if (isRetry) this.#retryTerm = 0;
      else ensureEqual(same.length, 1, "the epochs of a term");
      const stored = { kind: "command", command: added.entry };
      ensureEqual(
        [featureOfStored(stored), floorOfStored(stored)],
        [epochsFeature, added.entry.restore?.floor ?? 0],
        "a stored epoch",
      );
    }
  }

  /** A leader's epoch precedes its clients' entries, and has the pending restore. */
  expectEpoch(): void {
    const { entries, term, leader, refusal } = this.log;
    if (leader !== 0 || refusal !== null) return;
    const epoch = entries.findLast((one) => one.term === term && one.entry?.kind === "epoch")?.entry;
    ensure(
      epoch?.kind === "epoch" && (!this.isPending(this.restore) || epoch.restore === this.restore),
      "the term has its epoch",
    );
  }

  declare(restore: Restore, act: () => void): void {
    const { log } = this;
    const isNew = this.isPending(restore) && restore.after > (this.restore?.after ?? -1);
    if (isNew) this.restore = restore;
    if (isNew && log.leader === 0 && log.refusal !== null) this.#retryTerm = log.term;
    log.take("forward");
    this.step(act);
    const isPassedOn = isNew && (log.leader ?? 0) !== 0;
    ensureEqual(
      log.take("forward"),
      isPassedOn ? [[log.leader, { kind: "restore", restore }]] : [],
      "the forwarded restore",
    );
    if (isNew) this.expectEpoch();
  }

  operate(action: OperatorAction): void {
    const { log } = this;
    const id = ++this.#last;
    const { kind } = action;
    const act = () => log.node.request("operate", id, action);
    const isSupported = kind !== "enable" || action.feature !== "other" || this.allKnow(action.feature);
    if (kind === "restore") {
      this.operations.set(id, { kind, at: 0 });
      return this.declare(action.restore, act);
    }
    const isLogged = kind === "enable" || kind === "address";
    const refusal = !isSupported ? "unsupported" : log.leader !== 0 ? "not leader" : isLogged ? log.refusal : null;
    this.step(act, () => {
      if (refusal !== null) this.#due.push([id, refusal]);
      else
        this.operations.set(
          id,
          isLogged ? { kind: "entry", at: log.entries.length } : { kind, at: log.changes.at(-1)! },
        );
    });
  }

  endChange(refusal: string | null): void {
    const id = this.log.changes.shift();
    const kind = [...this.operations.values()].find((one) => one.kind !== "entry" && one.at === id)?.kind;
    const why = kind === "transfer" ? "lags" : refusal;
    if (id === undefined) return;
    this.step(
      () =>
        why === null
          ? this.log.node.indicate("log", "membersChanged", id, 0)
          : this.log.node.indicate("log", "refused", id, why, 0),
      () => this.end((one) => one.kind === kind && one.at === id, why),
    );
  }

  elect(leader: number | null): void {
    if (this.log.leader !== null) this.end(({ kind }) => kind === "entry" || kind === "restore", "outcome unknown");
    if (leader === 1) this.end(({ kind }) => kind === "transfer", null);
    this.step(() => this.log.elect(leader));
    this.expectEpoch();
  }

  commit(count: number): void {
    const { log } = this;
    const from = log.committed;
    this.step(
      () => log.commit(count),
      () => this.end(({ kind, at }) => kind === "entry" && at <= log.committed, null),
    );
    const hashed = log.entries.flatMap(({ entry }, at) =>
      entry !== null && at >= from && at < log.committed && at % 4 === 3 ? at + 1 : [],
    );
    const reports = log.take<[number, { index: number }]>("hash").map(([peer, { index }]) => [peer, index]);
    ensureEqual(
      reports,
      hashed.flatMap((index) => peers.map((peer) => [peer, index])),
      "the reports of hashes",
    );
  }

  query(consistency: string): void {
    const { log } = this;
    const isEmpty = consistency === "serializable" && log.committed === 0 && log.leader === null;
    const whileBlank = log.leader === 0 ? "overloaded" : "not leader";
    const served = log.entries.slice(0, log.committed).some(({ entry }) => entry !== null) ? "results" : whileBlank;
    const isStale = consistency === "linearizable" && this.isPending(this.restore);
    log.take("reply");
    this.step(() => log.node.request("receive", 1, { kind: "query", consistency, ids: [1], queries: [null] }));
    for (const id of log.reads.splice(0)) log.node.indicate("log", "readReady", id, log.committed);
    const replies = log
      .take<[number, ToClient<unknown, unknown>]>("reply")
      .map(([, reply]) => ("why" in reply ? reply.why : reply.kind));
    ensureEqual(replies, [isEmpty ? "not leader" : isStale ? "overloaded" : served], "the reply to a query");
  }

  expectStatus(): void {
    const { log, spaceLow, snapshot } = this;
    log.node.request("askStatus");
    const status = log.take<[ReplicaStatus]>("status")[0]![0];
    ensureEqual(
      [status.term, status.leader, status.applied, status.spaceLow, status.snapshot, status.origin ?? "none"],
      [log.term, log.leader, log.committed, spaceLow, snapshot, this.committedEpochs[0]?.idOffset ?? "none"],
      "the status",
    );
  }

  /** Lets a due snapshot run to its end. The log confirms it, and first one that the replica has given up. */
  finishSnapshot(): void {
    const { log } = this;
    const appliedAfter = (index: number) =>
      log.entries.slice(index, log.committed).filter(({ entry }) => entry !== null).length;
    while (log.node.fireNext() !== null) ensure(log.chunks.length < 20, "a snapshot ends");
    const chunks = log.chunks.splice(0);
    ensure(
      chunks.length > 0 || appliedAfter(this.snapshot) < snapshotEvery || appliedAfter(this.#confirmedAt) === 0,
      "a due snapshot is taken",
    );
    if (chunks.length === 0) return;
    const { index, chunk } = chunks[0]!;
    ensureEqual(
      chunks.map((one) => [one.index, one.number, one.isLast]),
      chunks.map((_, at) => [index, at, at === chunks.length - 1]),
      "the chunks",
    );
    const hasEpoch = log.entries.slice(0, index).some(({ entry }) => entry?.kind === "epoch");
    ensureEqual(
      chunks.flatMap((one) => featureOfStored(one) ?? []),
      hasEpoch ? [epochsFeature] : [],
      "what a snapshot needs",
    );
    ensure(chunk.kind === "service" && index >= this.snapshot + snapshotEvery - 2, "snapshots are not taken early");
    log.node.indicate("log", "snapshotSaved", this.snapshot);
    ensureEqual(log.s.takingAt, index, "the snapshot in progress");
    log.node.indicate("log", "snapshotSaved", index);
    this.snapshot = index;
    this.#confirmedAt = log.committed;
  }
}

const drawRestore = (draw: Draw): Restore => {
  const after = draw.below("backup", 6);
  return { after, floor: after + draw.between("floor", 1, 2) };
};

const drawAction = (draw: Draw): OperatorAction =>
  draw.pick<OperatorAction>("operation", [
    { kind: "transfer", to: 1 },
    { kind: "change members", change: {} },
    { kind: "address", member: 1, address: null },
    { kind: "enable", feature: draw.pick("feature", [coordinationFeature, hashCostsFeature, "other"]) },
    { kind: "restore", restore: drawRestore(draw) },
  ]);

it("operations, epochs, restores, snapshots and the status follow the log and the features of the members", () => {
  forSeeds(150, (draw) => {
    const run = new Run();
    const { log } = run;
    const learn = (peer: number, features: readonly string[]): void => {
      run.features.set(peer, features);
      log.node.request("learnFeatures", peer, features);
    };
    const open = (): void => {
      run.step(() => log.node.request("receive", 1, { kind: "open", token: 1 }));
      run.expectEpoch();
    };
    const forwarded = (restore: Restore) =>
      run.declare(restore, () => log.node.indicate("forwards", "deliver", 1, { kind: "restore", restore }));
    const fill = (): void => {
      run.spaceLow = draw.chance("full", 0.5);
      log.node.request("takeCommands", !run.spaceLow);
    };
    const refuse = (): void => {
      log.refusal = draw.pick("refusal", [null, null, "overloaded"] as const);
    };
    const features = [[], ["other"], ["other"]];
    const actions = [
      [10, () => run.operate(drawAction(draw))],
      [8, () => run.commit(draw.between("committed", 1, 3))],
      [3, () => run.elect(draw.pick("leader", [0, 0, 0, 0, 1, 2, null]))],
      [3, () => learn(draw.pick("peer", peers), draw.pick("features", features))],
      [2, () => run.endChange(draw.pick("end", [null, "lags"]))],
      [3, () => run.query(draw.pick("consistency", ["linearizable", "serializable"]))],
      [4, open],
      [draw.below("forwarded restores", 2), () => forwarded(drawRestore(draw))],
      [2, () => run.finishSnapshot()],
      [2, () => run.expectStatus()],
      [1, fill],
      [2, refuse],
    ] as const;
    for (let step = 0; step < 100; step++) takeAction(draw, actions);
  });
});

it("a replica without a leader answers serializable queries from a log that has no epoch", () => {
  const log = new PlayedLog(counterMachine, {});
  log.entries.push({ term: 0, entry: { kind: "open", timeMs: 0 } });
  log.commit();
  log.node.request("receive", 1, { kind: "query", consistency: "serializable", ids: [1], queries: [null] });
  log.node.machine.settle();
  const replies = log.take<[number, ToClient<unknown, unknown>]>("reply").map(([, { kind }]) => kind);
  ensureEqual(replies, ["results"], "the replies");
});

it("a snapshot completes although the next one is due before its last chunk", () => {
  const log = new PlayedLog(counterMachine, { replica: { snapshotEvery: 1 } });
  log.elect(0);
  for (let step = 0; step < 3; step++) {
    log.node.request("receive", 1, { kind: "open", token: step });
    log.commit();
    log.node.fireNext();
  }
  ensureEqual(
    log.chunks.map(({ number, isLast }) => [number, isLast]),
    [
      [0, false],
      [1, false],
      [2, true],
    ],
    "the chunks",
  );
});
