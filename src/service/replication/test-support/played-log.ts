import { type Indicate, SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import type { Refusal } from "../../consensus/raft/index.ts";
import type { SnapshotChunk } from "../apply/service-snapshot.ts";
import type { Entry } from "../entry.ts";
import type { Replica } from "../replica/replica-options.ts";
import { replicatedService, type ServiceOptions } from "../replicated-service.ts";
import type { StateMachine } from "../state-machine.ts";

/** An output of a replica: the name of an indication, "forward" or "hash", and its arguments. */
export type Output = readonly [name: string, ...args: unknown[]];

/** Replica 0, with a fake log and fake peers that the test controls. */
export class PlayedLog {
  readonly node: SteppedNode;
  readonly s: Replica;
  /** The test empties this list. */
  readonly outputs: Output[] = [];
  /** The entries that the log has accepted, from index 1 on. Null stands for one of Raft's own. */
  readonly entries: { readonly term: number; readonly entry: Entry | null }[] = [];
  /** The ids of pending reads, and of pending changes of members or of the leader. */
  readonly reads: number[] = [];
  readonly changes: number[] = [];
  readonly chunks: { index: number; number: number; chunk: SnapshotChunk; isLast: boolean }[] = [];
  spaceRequest = 0;
  committed = 0;
  term = 0;
  leader: number | null = null;
  /** Why the leader refuses proposals. */
  refusal: Refusal | null = null;

  constructor(machine: StateMachine<unknown, unknown, unknown, unknown, unknown>, options: ServiceOptions) {
    const record =
      (name: string) =>
      (...args: unknown[]) =>
        this.outputs.push([name, ...args]);
    const sending = <Port>(name: string) =>
      stubPort<Port>({ send: (_, to: number, message: unknown) => record(name)(to, message) });
    const top = replicatedService(machine, options).replica(this.#log(), sending("hash"), sending("forward"));
    const names = ["reply", "diverged", "status", "operated", "addresses", "applied"];
    this.node = new SteppedNode(top, { upon: Object.fromEntries(names.map((name) => [name, record(name)])) });
    this.node.machine.boot();
    this.s = this.node.stateAt<Replica>();
  }

  #log<Port>(): Port {
    const change = (indicate: Indicate, id: number): unknown =>
      this.leader === 0 ? this.changes.push(id) : indicate("refused", id, "not leader", this.leader);
    return stubPort<Port>({
      propose: (indicate, id: number, entry: Entry) => {
        const refusal = this.leader === 0 ? this.refusal : "not leader";
        if (refusal !== null) return indicate("refused", id, refusal, this.leader);
        indicate("appended", id, this.entries.push({ term: this.term, entry }), this.term);
      },
      read: (_, id: number) => this.reads.push(id),
      transferLeadership: change,
      changeMembers: change,
      diskSpace: (_, id: number) => {
        this.spaceRequest = id;
      },
      saveSnapshot: (_, index: number, number: number, chunk: SnapshotChunk, isLast: boolean) =>
        this.chunks.push({ index, number, chunk, isLast }),
    });
  }

  /** Starts a new term. The uncommitted entries are lost. */
  elect(leader: number | null): void {
    this.term++;
    this.leader = null;
    this.node.indicate("log", "leadership", "follower", this.term, null);
    this.entries.length = this.committed;
    this.changes.length = 0;
    if (leader === null) return;
    this.entries.push({ term: this.term, entry: null });
    this.leader = leader;
    this.node.indicate("log", "leadership", leader === 0 ? "leader" : "follower", this.term, leader);
  }

  /** Commits at most this many entries in one step. */
  commit(count: number = Number.POSITIVE_INFINITY): void {
    this.node.actAt("log", (indicate) => {
      for (const { term, entry } of this.entries.slice(this.committed, this.committed + count))
        indicate("committed", ++this.committed, term, entry);
    });
  }

  /** Takes the outputs of one name, and returns their arguments. */
  take<Args extends unknown[]>(name: string): Args[] {
    const all = this.outputs.splice(0);
    this.outputs.push(...all.filter(([other]) => other !== name));
    return all.filter(([other]) => other === name).map(([, ...args]) => args as Args);
  }
}
