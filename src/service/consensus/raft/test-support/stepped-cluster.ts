import { ensure, ensureEqual } from "../../../../../test/support/for-seeds.ts";
import { SteppedNode, stubPort } from "../../../../../test/support/stepped-node.ts";
import { type DiskImage, stack } from "../../../../model/index.ts";
import type { Draw } from "../../../../tools/simulator/index.ts";
import { isJoint } from "../configuration.ts";
import { raft } from "../raft.ts";
import { type RaftOptions, type Settings, settingsOf } from "../raft-options.ts";
import type { RaftIO, RaftState } from "../raft-state.ts";
import { checkDelivery } from "./message-checks.ts";
import {
  type Before,
  beforeStep,
  checkApplied,
  checkDisk,
  checkMessage,
  checkRole,
  type Message,
  type Server,
} from "./step-checks.ts";

export const nodes: readonly number[] = [0, 1, 2, 3];

/** Far more steps than any exchange of messages needs, unless it waits for a timer. */
const instantStepsMax = 3_000;

interface Sent {
  readonly from: number;
  readonly to: number;
  readonly message: Message;
}

/** Raft servers whose steps a test takes one by one. Each step is checked. */
export class SteppedCluster {
  readonly clock = { nowMs: 0 };
  readonly settings: Settings;
  readonly servers: Server[] = [];
  readonly inFlight: Sent[] = [];
  /** These servers neither send nor receive. */
  readonly isolated = new Set<number>();
  /** These servers are not notified that their writes are durable. */
  readonly stalled = new Set<number>();
  /** The answer to each request, as the name of its indication or the reason and leader of its refusal. */
  readonly answers = new Map<number, string>();
  /** The chunks of each snapshot that a user completed. */
  readonly snapshots = new Set<string>();
  readonly exercised = new Set<string>();
  /** Whether a server takes more input before it sends its batches. */
  batches = (): boolean => false;
  sent = 0;
  readonly #options: RaftOptions<string>;
  readonly #draw: Draw;
  readonly #disks: DiskImage[] = nodes.map(() => new Map());
  readonly #sizes = new Map<number, number>();
  readonly #leaderships: (string | null)[] = [];
  #before!: Before;
  /** The sizes of the entries that this step has applied, and the messages that it has sent. */
  #applied: number[] = [];
  #messages: Message[] = [];
  #lastId = 0;

  constructor(options: RaftOptions<string>, draw: Draw) {
    this.#options = options;
    this.settings = settingsOf(options);
    this.#draw = draw;
    for (const self of nodes) this.restart(self);
  }

  get leader(): number {
    const terms = this.servers.map(({ s }) => (s.role === "leader" ? s.currentTerm : 0));
    return terms.indexOf(Math.max(...terms));
  }

  #userOf(self: number) {
    let restored: string[] = [];
    let isRestoring = false;
    this.#leaderships[self] = null;
    const answer = (id: number, text: string): void => {
      ensure(!this.answers.has(id) || text.startsWith("disk full"), "a request has one answer");
      this.answers.set(id, text);
      this.exercised.add(text.split(",")[0]!);
    };
    return {
      leadership: (role: string, term: number, leader: number | null) => {
        ensure(this.#leaderships[self] !== `${role} ${leader} ${term}`, "only a change of leadership is indicated");
        this.#leaderships[self] = `${role} ${leader} ${term}`;
      },
      appended: (id: number) => answer(id, "appended"),
      readReady: (id: number) => {
        ensure(!isRestoring, "no read is answered while a snapshot is restored");
        answer(id, "readReady");
      },
      membersChanged: (id: number, index: number) => {
        const { commitIndex, configurations } = this.servers[self]!.s;
        const latest = configurations.at(-1)!;
        ensure(index >= latest.index && !isJoint(latest.configuration), "a reported change has reached its last step");
        ensure(index <= commitIndex, "a reported change is committed");
        answer(id, "membersChanged");
      },
      refused: (id: number, reason: string, leader: number | null) => answer(id, `${reason}, ${leader}`),
      committed: (index: number, _term: number, command: string | null) => {
        ensure(!isRestoring, "no entry is indicated while a snapshot is restored");
        this.#sizes.set(index, command?.length ?? 1);
        this.#applied.push(command?.length ?? 0);
      },
      restored: (index: number, number: number, chunk: string, isLast: boolean) => {
        isRestoring = !isLast;
        restored = [...restored.slice(0, number), chunk];
        ensure(!isLast || this.snapshots.has(`${index}: ${restored}`), `server ${self} restores a saved snapshot`);
        this.exercised.add("restored");
      },
    };
  }

  restart(self: number): void {
    const send = (_: unknown, to: number, message: Message): void => {
      checkMessage(this.servers[self]!, this.#before, to, message);
      this.sent++;
      if (message.kind === "InstallSnapshotReply" && message.offset !== undefined) this.exercised.add("a piece");
      this.#messages.push(message);
      if (nodes.includes(to) && !this.isolated.has(self) && !this.isolated.has(to))
        this.inFlight.push({ from: self, to, message });
    };
    const node = new SteppedNode(stack(raft<string, string>(this.#options), { sessions: stubPort({ send }) }), {
      upon: this.#userOf(self),
      clock: this.clock,
      below: (count) => this.#draw.below("delay", count),
      self,
      nodes,
      incarnation: ++this.#lastId,
      disk: this.#disks[self]!,
    });
    node.machine.boot();
    const io = node.machine.at("")!.io as RaftIO;
    this.servers[self] = { node, s: node.stateAt<RaftState>(), io, settings: this.settings };
    this.step(self, () => undefined);
  }

  #checked(server: Server, act: () => unknown): void {
    const before = beforeStep(server);
    this.#before = before;
    this.#applied = [];
    this.#messages = [];
    act();
    server.node.release();
    checkApplied(server, before, this.#applied);
    const { role, leader, currentTerm } = server.s;
    const indicated = this.#leaderships[server.io.self] ?? `follower null ${currentTerm}`;
    ensureEqual(indicated, `${role} ${leader} ${currentTerm}`, "the indicated leadership");
    checkDisk(server, before, this.#sizes);
    checkRole(server, before);
  }

  /** One step of a server. Unless it waits for more input, it then sends its batches and syncs its disk. */
  step(self: number, act: (server: Server) => unknown): void {
    const server = this.servers[self]!;
    const { node } = server;
    this.#checked(server, () => act(server));
    if (this.batches()) return;
    for (let isBusy = true; isBusy;) {
      this.#checked(server, () => node.machine.settle());
      this.#checked(server, () => {
        isBusy = !this.stalled.has(self) && node.notifyNext();
      });
    }
  }

  /** Makes a request, and returns its id. */
  request(self: number, name: string, ...args: readonly unknown[]): number {
    const id = ++this.#lastId;
    this.step(self, ({ node }) => node.request(name, id, ...args));
    return id;
  }

  deliver({ from, to, message }: Sent): void {
    this.step(to, (server) =>
      checkDelivery(server, from, message, () => {
        server.node.indicate("sessions", "deliver", from, message);
        return this.#messages;
      }),
    );
  }

  /** Fires the next timer of any server if it is due by `untilMs`. Returns whether there was one. */
  fireNext(untilMs: number): boolean {
    const dues = this.servers.map(({ node }) => node.dueMs);
    const dueMs = Math.min(...dues);
    if (dueMs <= untilMs) this.step(dues.indexOf(dueMs), ({ node }) => node.fireNext(dueMs));
    return dueMs <= untilMs;
  }

  /** Lets time pass, while messages arrive at once and in order. */
  run(durationMs = 0): void {
    const untilMs = this.clock.nowMs + durationMs;
    do
      for (let steps = 0; this.inFlight.length > 0 || this.fireNext(this.clock.nowMs); steps++) {
        ensure(steps < instantStepsMax, "servers fall silent until their next timer");
        if (this.inFlight.length > 0) this.deliver(this.inFlight.shift()!);
      }
    while (this.fireNext(untilMs));
    this.clock.nowMs = untilMs;
  }
}
