import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import type { NodeId } from "../../../model/index.ts";
import {
  admitsLateVoter,
  type DirectoryState,
  type FoundingRecord,
  type FoundingView,
  nextFoundingStep,
  type ReachedVoter,
} from "./founding.ts";

/** A voter's durable state. It survives a crash, but not a disk loss. */
interface Disk {
  readonly directory: string;
  record: FoundingRecord | null;
  readonly commands: Set<number>;
}

interface Voter {
  disk: Disk;
  isUp: boolean;
  /** The number of starts. Messages to an earlier incarnation are dropped. */
  starts: number;
  hasStopped: boolean;
  /** Each peer's greeting from connection time, which may be stale by now. */
  reached: Map<NodeId, ReachedVoter>;
}

/** A seeded random generator. */
const randomOf = (seed: number): ((below: number) => number) => {
  let state = seed * 2_654_435_761 + 1;
  return (below) => {
    state = (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9) | 0;
    return ((state ^ (state >>> 13)) >>> 0) % below;
  };
};

/**
 * A model of voters whose disks can be lost. Raft is abstracted: any majority that accepts each other's directories
 * serves the union of their commands, and commits a new one.
 */
class Cluster {
  readonly voters: Voter[];
  readonly #random: (below: number) => number;
  /** Greetings in flight. Each describes its sender's disk at the time of sending. */
  #greetings: { readonly from: NodeId; readonly to: NodeId; readonly says: ReachedVoter; readonly starts: number }[] =
    [];
  #drawn = 0;
  #commands = 0;
  violation: string | null = null;

  constructor(count: number, random: (below: number) => number) {
    this.#random = random;
    this.voters = Array.from({ length: count }, () => this.#newVoter());
  }

  get isFounded(): boolean {
    return this.voters.every(({ disk }) => disk.record !== null);
  }

  start(id: NodeId): void {
    const voter = this.voters[id]!;
    if (voter.isUp) return;
    Object.assign(voter, { isUp: true, starts: voter.starts + 1, hasStopped: false, reached: new Map() });
  }

  crash(id: NodeId): void {
    this.voters[id]!.isUp = false;
    this.#disconnect(id);
  }

  loseDisk(id: NodeId): void {
    this.crash(id);
    this.voters[id] = { ...this.#newVoter(), starts: this.voters[id]!.starts };
  }

  /** Two voters that are up send each other greetings, which arrive later or never. */
  connect(one: NodeId, other: NodeId): void {
    if (one === other || !this.voters[one]!.isUp || !this.voters[other]!.isUp) return;
    for (const [from, to] of [
      [one, other],
      [other, one],
    ] as const)
      this.#greetings.push({ from, to, says: this.#greetingOf(from), starts: this.voters[to]!.starts });
  }

  /** Delivers a random greeting. */
  hear(): void {
    const [greeting] = this.#greetings.splice(this.#random(this.#greetings.length), 1);
    if (greeting === undefined) return;
    const { from, to, says, starts } = greeting;
    const voter = this.voters[to]!;
    if (!voter.isUp || voter.starts !== starts) return;
    if (this.#knows(voter, from, says.directory) !== false) voter.reached.set(from, says);
    const { record } = voter.disk;
    // The late voter learns of its admission from a later greeting, once the record is durable.
    if (record !== null && admitsLateVoter(record, to, from, says.state))
      voter.disk.record = { ...record, directories: new Map([...record.directories, [from, says.directory]]) };
  }

  /** Runs the next founding step of a voter that has no founding record yet. */
  step(id: NodeId, founds = false): void {
    const voter = this.voters[id]!;
    if (!voter.isUp || voter.hasStopped || voter.disk.record !== null) return;
    const view: FoundingView = {
      self: id,
      directory: voter.disk.directory,
      voters: [...this.voters.keys()],
      reached: voter.reached,
      founds,
      hasWaited: true,
    };
    const next = nextFoundingStep(view);
    if (next.kind === "refused") voter.hasStopped = true;
    if (next.kind !== "founded") return;
    voter.disk.record = next.record;
    this.#disconnect(id);
  }

  /** If a quorum exists, checks that it serves every surviving command, and commits a new one. */
  serve(): void {
    const running = [...this.voters.keys()].filter((id) => {
      const { isUp, hasStopped, disk } = this.voters[id]!;
      return isUp && !hasStopped && disk.record !== null;
    });
    const leader = running[this.#random(running.length)];
    if (leader === undefined) return;
    const quorum = running.filter((id) => id === leader || (this.#accepts(id, leader) && this.#accepts(leader, id)));
    if (2 * quorum.length <= this.voters.length) return;
    const disks = quorum.map((id) => this.voters[id]!.disk);
    const served = new Set(disks.flatMap(({ commands }) => [...commands]));
    for (const { disk } of this.voters)
      for (const command of disk.commands)
        if (!served.has(command)) this.violation = `${quorum} serve without command ${command}, which a survivor has`;
    served.add(this.#commands++);
    for (const { commands } of disks) for (const command of served) commands.add(command);
  }

  #accepts(id: NodeId, peer: NodeId): boolean {
    return this.#knows(this.voters[id]!, peer, this.voters[peer]!.disk.directory) !== false;
  }

  /** Whether `directory` matches the voter's record of `peer`. Null if it has no record of that peer. */
  #knows({ disk }: Voter, peer: NodeId, directory: string): boolean | null {
    const known = disk.record?.directories.get(peer);
    return known === undefined ? null : known === directory;
  }

  #greetingOf(id: NodeId): ReachedVoter {
    const { directory, record } = this.voters[id]!.disk;
    const state: DirectoryState = record === null ? { kind: "new", founds: false } : { kind: "founded", ...record };
    return { directory, state };
  }

  #disconnect(id: NodeId): void {
    this.voters[id]!.reached = new Map();
    // Some peers notice the disconnect at once. The others keep their stale view.
    for (const { reached } of this.voters) if (this.#random(2) === 0) reached.delete(id);
  }

  #newVoter(): Voter {
    const disk: Disk = { directory: `disk ${this.#drawn++}`, record: null, commands: new Set() };
    return { disk, isUp: false, starts: 0, hasStopped: false, reached: new Map() };
  }
}

/** Ends all faults: restarts every voter and delivers all greetings. */
const calmDown = (cluster: Cluster): void => {
  const ids = [...cluster.voters.keys()];
  for (let round = 0; round < 4; round++) {
    for (const id of ids) cluster.crash(id);
    for (const id of ids) cluster.start(id);
    for (const one of ids) for (const other of ids) if (one < other) cluster.connect(one, other);
    for (let count = 0; count < 500; count++) cluster.hear();
    for (const id of ids) cluster.step(id);
  }
};

const runs = runsOf(700, 50_000);

const runFaults = (seed: number, losesDisks: boolean): Cluster => {
  const random = randomOf(seed);
  const cluster = new Cluster([2, 3, 3, 5][seed % 4]!, random);
  const any = (): NodeId => random(cluster.voters.length);
  for (let event = 0; event < 400; event++) {
    const kind = random(40);
    if (kind < 6) cluster.start(any());
    else if (kind === 6) cluster.crash(any());
    else if (kind === 7 && losesDisks && random(3) === 0) cluster.loseDisk(any());
    else if (kind < 18) cluster.connect(any(), any());
    else if (kind < 32) cluster.hear();
    else if (kind < 37) cluster.step(any());
    else cluster.serve();
  }
  return cluster;
};

describe("the founding of a cluster", () => {
  it("founding waits if a minority of the voters has data but no founding record", () => {
    const states = ["new", "unrecorded", "missing"] as const;
    const combinations = (count: number): readonly (typeof states)[number][][] =>
      count === 0 ? [[]] : combinations(count - 1).flatMap((all) => states.map((state) => [...all, state]));
    let founded = 0;
    let waited = 0;
    for (const others of [1, 2, 4].flatMap(combinations)) {
      const voters = [0, ...others.map((_, at) => at + 1)];
      const reached = new Map<NodeId, ReachedVoter>();
      for (const [at, kind] of others.entries())
        if (kind !== "missing")
          reached.set(at + 1, {
            directory: `disk ${at + 1}`,
            state: kind === "new" ? { kind, founds: false } : { kind },
          });
      for (const founds of [false, true]) {
        const view = { self: 0, directory: "disk 0", voters, reached, founds, hasWaited: true };
        const withData = others.filter((state) => state === "unrecorded").length;
        const next = nextFoundingStep(view).kind;
        if (withData > 0 && 2 * withData < voters.length) expect([others, next]).toEqual([others, "wait"]);
        if (next === "founded") founded++;
        else waited++;
      }
    }
    expect(Math.min(founded, waited)).toBeGreaterThan(40);
  });

  it("founding never creates an empty cluster over a surviving voter's data, under random disk losses and crashes", () => {
    let served = 0;
    let stopped = 0;
    for (const seed of fixedAndFreshSeeds(runs, 0)) {
      const cluster = runFaults(seed, true);
      expect(cluster.violation, `seed ${seed}`).toBeNull();
      if (cluster.voters.some(({ disk }) => disk.commands.size > 0)) served++;
      if (cluster.voters.some(({ hasStopped }) => hasStopped)) stopped++;
    }
    expect([served > runs / 10, stopped > runs / 10]).toEqual([true, true]);
  });

  it("founding completes once all voters are up, after any crashes", () => {
    for (const seed of fixedAndFreshSeeds(runs, 0)) {
      const cluster = runFaults(seed, false);
      calmDown(cluster);
      expect(cluster.isFounded, `seed ${seed}`).toBe(true);
    }
  });

  it("an operator can found a cluster with one voter absent, which may join later but not rejoin with a new disk", () => {
    const cluster = new Cluster(3, randomOf(1));
    const hearAll = (): void => {
      for (let count = 0; count < 50; count++) cluster.hear();
    };
    const meet = (one: NodeId, other: NodeId): void => {
      cluster.connect(one, other);
      hearAll();
    };
    cluster.start(0);
    cluster.start(1);
    meet(0, 1);
    cluster.step(0);
    cluster.step(1);
    expect(cluster.voters.map(({ disk }) => disk.record)).toEqual([null, null, null]);
    cluster.step(1, true);
    meet(0, 1);
    cluster.step(0);
    expect(cluster.voters[0]!.disk.record?.founder).toBe(1);
    // Only the founder admits the late voter, and only with its first directory.
    cluster.start(2);
    meet(0, 2);
    cluster.step(2);
    expect(cluster.voters[2]!.disk.record).toBeNull();
    meet(1, 2);
    meet(1, 2);
    cluster.step(2);
    expect(cluster.voters[2]!.disk.record?.directories.size).toBe(3);
    cluster.loseDisk(2);
    cluster.start(2);
    cluster.connect(1, 2);
    hearAll();
    cluster.step(2);
    expect([cluster.voters[2]!.hasStopped, cluster.voters[2]!.disk.record]).toEqual([true, null]);
  });
});
