import type { NodeId } from "../../../model/index.ts";
import { configurationOfServer } from "../../consensus/raft/log.ts";
import type { Raft } from "../../consensus/raft/raft.ts";
import type { RaftState } from "../../consensus/raft/raft-state.ts";
import type { ClusterView } from "./cluster-log.ts";
import type { Note } from "./replica-log.ts";

type Line = readonly [level: "info" | "warn", text: (s: RaftState) => string];

/** The lines for those marks of Raft that tell an operator why something happens. */
export const markLines: ReadonlyMap<string, Line> = new Map<string, Line>([
  ["hands over", ["info", (s) => `hands the leadership over to replica ${s.leading?.transfer?.to}`]],
  ["stands because the leader hands over", ["info", () => "starts an election, because the leader hands over"]],
  ["hands over because its disk is full", ["warn", () => "gives up the leadership, because its disk is full"]],
  [
    "hands over because its files are damaged",
    ["warn", () => "gives up the leadership, because its files are damaged"],
  ],
  ["steps down because its disk is stuck", ["warn", () => "steps down, because its disk has stalled"]],
  ["steps down without a quorum", ["warn", () => "steps down, because no majority has answered it"]],
  ["resigns, for it is no member any more", ["info", () => "steps down, because it is no longer a voter"]],
  ["installs a snapshot", ["info", () => "has received a snapshot from the leader, and installs it"]],
]);

/**
 * Watches a Raft server without changing what it does. Statuses can't serve for this: each one hashes the state, and
 * waits for the disk. Reports are made after the step, so that a listener can't disturb it.
 */
export class RaftObserver {
  readonly #note: Note;
  readonly #onView: (view: ClusterView) => void;
  #state: RaftState | null = null;
  #seen: { readonly said: RaftState["said"]; readonly configuration: ClusterView["configuration"] } | null = null;
  /** The end of the log at the start. */
  #firstNewIndex = 0;
  #startsTransfer = false;
  /** Where each follower stood when it last needed a snapshot. Raft retries the transfer while a follower is down. */
  readonly #behind = new Map<NodeId, string>();

  constructor(note: Note, onView: (view: ClusterView) => void) {
    this.#note = note;
    this.#onView = onView;
  }

  observed(raft: Raft<unknown, unknown>): Raft<unknown, unknown> {
    return {
      ...raft,
      start: (s, io) => {
        this.#state = s;
        raft.start!(s, io);
        this.#firstNewIndex = io.disk.entries.end;
        this.#compare(s);
      },
      settled: (s, io) => {
        raft.settled!(s, io);
        this.#compare(s);
      },
      // `settled` is skipped if the server is idle.
      idle: (s, io) => {
        this.#compare(s);
        return raft.idle!(s, io);
      },
    };
  }

  /** Whether an entry that is being applied takes effect now. A follower may be catching up, and a start replays the log. */
  isCurrent(index: number): boolean {
    return this.#state?.role === "leader" && index >= this.#firstNewIndex;
  }

  onMark(name: string): void {
    // The follower is recorded after this mark.
    if (name === "sends a snapshot") this.#startsTransfer = true;
    const line = markLines.get(name);
    if (line !== undefined && this.#state !== null) this.#report(name, line[0], line[1](this.#state));
  }

  #compare(s: RaftState): void {
    if (this.#startsTransfer) this.#reportTransfers(s);
    const { said } = s;
    const configuration = configurationOfServer(s);
    if (said === this.#seen?.said && configuration === this.#seen.configuration) return;
    this.#seen = { said, configuration };
    // After a restart, the server has said nothing yet.
    const term = said.leader === null ? s.currentTerm : said.term;
    queueMicrotask(() => this.#onView({ term, leader: said.leader, configuration }));
  }

  #reportTransfers({ leading, currentTerm }: RaftState): void {
    this.#startsTransfer = false;
    for (const progress of leading?.progress ?? []) {
      if (!progress?.transfer) continue;
      const { node, matchIndex } = progress;
      const position = `${currentTerm} ${matchIndex}`;
      if (this.#behind.get(node) === position) continue;
      this.#behind.set(node, position);
      this.#report(`snapshot ${node}`, "info", `replica ${node} can't catch up from the log, and needs a snapshot`);
    }
  }

  #report(topic: string, level: Line[0], text: string): void {
    queueMicrotask(() => this.#note("cluster", level, text, topic));
  }
}
