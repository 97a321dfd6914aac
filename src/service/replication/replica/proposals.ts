/* The entries that requests wait for, from their proposal until they are applied or refused. */
import { encodeCompact, type NodeId } from "../../../model/index.ts";
import { commandsOf, type End, type Entry, type RunEnd } from "../entry.ts";
import type { CommandFailure } from "../outcome.ts";
import type { Refused } from "../service-messages.ts";
import { resumeAnswering } from "./answering.ts";
import type { Replica, ReplicaIO } from "./replica-options.ts";
import { countOf, type Sent, type Waiting } from "./replica-state.ts";
import { refuse, refuseRun, replyEnds } from "./replies.ts";

type Batch = Waiting & { readonly kind: "execute" };

const endFlight = (s: Replica, io: ReplicaIO, { isOwn, commands }: Batch): void => {
  const { deciding } = s;
  s.commands -= commands;
  if (isOwn !== true || deciding === undefined) return;
  deciding.isBusy = false;
  if (!deciding.delaysQueries) return;
  deciding.delaysQueries = false;
  resumeAnswering(s, io);
};

/** Rejects the requests of an entry that was not appended to the log. */
export const refuseWaiting = (
  s: Replica,
  io: ReplicaIO,
  waiting: Waiting,
  why: Refused<CommandFailure>,
  leader: NodeId | null,
): void => {
  if (waiting.kind === "execute") endFlight(s, io, waiting);
  if (waiting.kind === "execute" && s.deciding !== undefined) {
    s.deciding.isRefused = true;
    s.deciding.isDue = true;
  }
  refuse(s, io, waiting, why, leader);
};

/** Rejects the commands that wait for a batch. */
export const refuseQueued = (s: Replica, io: ReplicaIO, why: Refused<CommandFailure>, leader: NodeId | null): void => {
  s.commands -= countOf(s.sent);
  for (const sent of s.sent.splice(0)) refuseRun(s, io, sent, why, leader);
};

export const propose = (s: Replica, io: ReplicaIO, waiting: Waiting, entry: Entry): void => {
  if (s.role !== "leader") return refuseWaiting(s, io, waiting, "not leader", s.leader);
  const id = ++s.lastId;
  s.proposed.set(id, waiting);
  io.log.propose(id, entry);
};

/** The commands of a run that follow its first outcomes. The client gets one reply, once all have an outcome. */
const restOf = ({ client, run, earlier = [] }: Sent, { ends }: RunEnd<unknown>): Sent => ({
  client,
  run: {
    ...run,
    first: run.first + ends.length,
    count: run.count - ends.length,
    commands: encodeCompact(commandsOf(run)!.slice(ends.length), "commands"),
  },
  earlier: [...earlier, ...ends],
});

/** Replies to the clients of an applied batch. The commands that a decision has left out are queued again. */
export const answerBatch = (s: Replica, io: ReplicaIO, waiting: Batch, end: End<unknown>): void => {
  const runs = end.kind === "executed" ? end.runs : [];
  const left: Sent[] = [];
  waiting.sent.forEach((sent, at) => {
    const run = runs[at];
    if (run?.ends.length === sent.run.count) replyEnds(s, io, sent, run.ends);
    else left.push(run === undefined ? sent : restOf(sent, run));
  });
  endFlight(s, io, waiting);
  if (left.length === 0) return;
  io.mark("a decision that leaves commands out");
  s.commands += countOf(left);
  s.sent = [...left, ...s.sent];
};
