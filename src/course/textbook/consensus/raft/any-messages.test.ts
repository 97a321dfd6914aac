// Some rules matter only in a cluster of five, and only after several changes of leader in a certain order. One server
// whose peers the test plays reaches such states in a few steps.
import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds, takeAction } from "../../../../../test/support/for-seeds.ts";
import { SteppedNode, stubPort } from "../../../../../test/support/stepped-node.ts";
import { type IO, stack } from "../../../../model/index.ts";
import type { Draw } from "../../../../tools/simulator/index.ts";
import { figure2 } from "./figure-2.ts";
import type { Figure2Message, Figure2Spec, LogEntry } from "./figure-2-types.ts";

type Message<Kind = string> = Extract<Figure2Message<null>, { kind: Kind }>;
type Entries = readonly LogEntry<null>[];

const peers = [1, 2, 3, 4];
const majority = 3;

const termAt = (log: Entries, index: number): number | undefined => (index === 0 ? 0 : log[index - 1]?.term);

/** Server 0 of five, and what figure 2 says that it knows. */
class Run {
  readonly node: SteppedNode;
  readonly s: Figure2Spec<null>["state"];
  readonly exercised = new Set<string>();
  /** The log of each term's leader. Null if this server led the term. */
  readonly leaderLogs = new Map<number, Entries | null>();
  term = 0;
  log: Entries = [];
  commitIndex = 0;
  #votedFor: number | null = null;
  /** The votes for this server, and the last index that each follower has confirmed, in the current term. */
  readonly #votes = new Set<number>();
  readonly #confirmed = new Map<number, number>();
  #sent: Message[] = [];

  constructor() {
    const links = stubPort<never>({ send: (_, _to: number, message: Message) => this.#sent.push(message) });
    this.node = new SteppedNode(stack(figure2<null>(), { links }), { upon: {}, nodes: [0, ...peers] });
    this.node.machine.boot();
    this.s = this.node.stateAt();
  }

  get leads(): boolean {
    return this.#votes.size >= majority;
  }

  #enter(term: number): void {
    if (term <= this.term) return;
    this.term = term;
    this.#votedFor = null;
    this.#votes.clear();
    this.#confirmed.clear();
  }

  /** One step of the server, after the model has taken it. Returns the messages that the server sent. */
  #step(act: () => unknown): readonly Message[] {
    this.#sent = [];
    act();
    const { s, term, log } = this;
    const { entries } = (this.node.machine.at("")!.io as IO<Figure2Spec<null>>).disk;
    const stored = Array.from({ length: entries.end - 1 }, (_, at) => entries.at(at + 1));
    ensureEqual([s.currentTerm, s.role === "leader", stored], [term, this.leads, log], "term, leadership and log");
    ensureEqual(s.commitIndex, this.commitIndex, "the commit index");
    return this.#sent;
  }

  #deliver(from: number, message: Message): readonly Message[] {
    return this.#step(() => this.node.indicate("links", "deliver", from, message));
  }

  timeOut(): void {
    if (!this.leads) {
      this.#enter(this.term + 1);
      this.#votedFor = 0;
      this.#votes.add(0);
    }
    this.#step(() => this.node.fireNext(Number.MAX_VALUE));
  }

  propose(): void {
    if (this.leads) this.log = [...this.log, { term: this.term, command: null }];
    this.#step(() => this.node.request("propose", null));
  }

  requestVote(from: number, m: Message<"RequestVote">): void {
    this.#enter(m.term);
    const isUpToDate = (m.lastLogTerm - termAt(this.log, this.log.length)! || m.lastLogIndex - this.log.length) >= 0;
    const voteGranted = m.term === this.term && (this.#votedFor ?? from) === from && isUpToDate;
    if (voteGranted) this.#votedFor = from;
    ensureEqual(this.#deliver(from, m), [{ kind: "RequestVoteReply", term: this.term, voteGranted }], "the reply");
  }

  answerVote(from: number, m: Message<"RequestVoteReply">): void {
    if (m.voteGranted && m.term === this.term && this.#votes.has(0)) this.#votes.add(from);
    if (this.leads) this.leaderLogs.set(this.term, null);
    this.#deliver(from, m);
  }

  appendEntries(from: number, m: Message<"AppendEntries">): void {
    const { prevLogIndex, entries } = m;
    this.#enter(m.term);
    if (m.term === this.term) this.#votes.clear();
    const success = m.term === this.term && termAt(this.log, prevLogIndex) === m.prevLogTerm;
    const matchIndex = prevLogIndex + (success ? entries.length : 0);
    if (success && entries.some(({ term }, at) => term !== termAt(this.log, prevLogIndex + at + 1)))
      this.log = [...this.log.slice(0, prevLogIndex), ...entries];
    if (success) this.#commit(Math.min(m.leaderCommit, matchIndex), "a follower commits");
    const reply = { kind: "AppendEntriesReply", term: this.term, success, matchIndex };
    ensureEqual(this.#deliver(from, m), [reply], "the reply");
  }

  answerEntries(from: number, m: Message<"AppendEntriesReply">): void {
    const counts = this.leads && m.term === this.term;
    const nextIndex = this.s.nextIndex[from]!;
    if (counts && m.success) this.#confirmed.set(from, Math.max(m.matchIndex, this.#confirmed.get(from) ?? 0));
    const held = [this.log.length, ...this.#confirmed.values()].sort((a, b) => b - a)[majority - 1] ?? 0;
    if (counts && termAt(this.log, held) === this.term) this.#commit(held, "a leader commits");
    for (const sent of this.#deliver(from, m))
      ensure(counts && sent.kind === "AppendEntries" && sent.entries.length > 0, "only missing entries follow a reply");
    if (counts && this.s.nextIndex[from]! < nextIndex)
      ensure(!m.success && m.matchIndex === nextIndex - 1, "only the refusal of the latest attempt lowers nextIndex");
  }

  #commit(index: number, how: string): void {
    if (index > this.commitIndex) this.exercised.add(how);
    this.commitIndex = Math.max(this.commitIndex, index);
  }
}

/** A leader has the committed entries, some later ones of this server, and its own. */
const drawLeaderLog = ({ log, commitIndex }: Run, draw: Draw, term: number): Entries => [
  ...log.slice(0, draw.between("shared", commitIndex, log.length)).filter((entry) => entry.term < term),
  ...Array.from({ length: draw.between("own", 0, 3) }, () => ({ term, command: null })),
];

const disturb = (run: Run, draw: Draw): void => {
  const peer = () => draw.pick("peer", peers);
  const term = (...offsets: readonly number[]) => Math.max(1, run.term + draw.pick("term", offsets));
  const index = (log: Entries) => draw.between("index", Math.max(0, log.length - 3), log.length);
  const appendEntries = (term: number): void => {
    if (!run.leaderLogs.has(term)) run.leaderLogs.set(term, drawLeaderLog(run, draw, term));
    const log = run.leaderLogs.get(term);
    if (log == null) return;
    const prevLogIndex = index(log);
    run.appendEntries(peer(), {
      kind: "AppendEntries",
      term,
      prevLogIndex,
      prevLogTerm: termAt(log, prevLogIndex)!,
      entries: log.slice(prevLogIndex, index(log)),
      leaderCommit: draw.pick("leader's commit", [0, 0, index(log)]),
    });
  };
  const requestVote = (): void => {
    const [lastLogIndex, lastLogTerm] = [index(run.log) + 1, term(-2, -1, 0)];
    run.requestVote(peer(), { kind: "RequestVote", term: term(-1, -1, 0, 1), lastLogIndex, lastLogTerm });
  };
  const answerVote = (): void => {
    const voteGranted = draw.chance("grants", 0.8);
    if (run.term > 0) run.answerVote(peer(), { kind: "RequestVoteReply", term: term(-1, 0, 0, 0), voteGranted });
  };
  const answerEntries = (): void => {
    const reply = { term: term(-1, 0, 0, 0), success: draw.chance("succeeds", 0.7), matchIndex: index(run.log) };
    if (run.term > 0) run.answerEntries(peer(), { kind: "AppendEntriesReply", ...reply });
  };
  const actions = [
    [2, () => run.timeOut()],
    [draw.pick("proposals", [1, 4]), () => run.propose()],
    [2, requestVote],
    [10, answerVote],
    [4, () => appendEntries(term(-1, 0, 0, 1))],
    [12, answerEntries],
  ] as const;
  for (let step = 0; step < 300; step++) takeAction(draw, actions);
};

it("whatever its four peers send, a server votes, stores and commits as figure 2 says", () => {
  const exercised = new Set<string>();
  forSeeds(40, (draw) => {
    const run = new Run();
    disturb(run, draw);
    for (const one of run.exercised) exercised.add(one);
  });
  expect(exercised).toEqual(new Set(["a follower commits", "a leader commits"]));
});
