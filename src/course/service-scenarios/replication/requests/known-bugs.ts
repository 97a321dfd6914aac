import type { ErasedModule } from "../../../../model/index.ts";
import type { RaftMessage } from "../../../../service/consensus/raft/messages.ts";
import type { RaftIO, RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import type { Refusal } from "../../../../service/consensus/raft/replicated-log.ts";
import type { Replica } from "../../../../service/replication/replica/replica-options.ts";
import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { RequestChanges } from "./requests.scenario.ts";

type Fault = (correct: ErasedModule) => ErasedModule;

/** Runs in place of a handler, and calls it with the given `io`. */
type Around<S> = (s: S, io: RaftIO, handle: (io?: object) => void, args: readonly unknown[]) => void;

/** Wraps the handlers with these names, such as `timer.election`. */
const around =
  <S>(names: readonly string[], wrapper: Around<S>): Fault =>
  (correct) => {
    const upon = { ...correct.upon };
    for (const [table = "", name = ""] of names.map((one) => one.split("."))) {
      const handler = upon[table]![name]!;
      upon[table] = {
        ...upon[table],
        [name]: (s, io, ...args) => wrapper(s as S, io as RaftIO, (used = io) => handler(s, used, ...args), args),
      };
    }
    return { ...correct, upon };
  };

/** The handlers in which a leader may step down, or a follower may lose its leader. */
const changesOfRole = ["sessions.deliver", "sessions.ended", "timer.election", "timer.quorum", "timer.disk"];

/** Makes Raft refuse with another reason in place of "outcome unknown", or not answer at all. */
const insteadOfUnknown = (handlers: readonly string[], reason: Refusal | null): Fault =>
  around<RaftState>(handlers, (_s, io, handle) => {
    const refused: RaftIO["up"]["refused"] = (id, why, leader) => {
      const said = why === "outcome unknown" ? reason : why;
      if (said !== null) io.up.refused(id, said, leader);
    };
    handle({
      ...io,
      up: new Proxy({}, { get: (_, name) => (name === "refused" ? refused : Reflect.get(io.up, name)) }),
    });
  });

const kindOf = (args: readonly unknown[]): string | undefined =>
  (args[1] as RaftMessage<unknown, unknown> | undefined)?.kind;

const keepsAsked = around<RaftState>(changesOfRole, (s, _io, handle, args) => {
  const hidden = kindOf(args) === "ReadIndexReply" ? [] : s.asked.splice(0);
  handle();
  s.asked.unshift(...hidden);
});

const confirmsOnlyOnReplies = around<RaftState>(["sessions.deliver", "durable.stored"], (s, _io, handle, args) => {
  const { leading, configurations } = s;
  const endsChange = kindOf(args) !== "AppendEntries" && configurations.at(-1)!.configuration.votersOutgoing.length > 0;
  const hidden = leading !== null && endsChange ? leading.batches.splice(0) : [];
  handle();
  leading?.batches.unshift(...hidden);
});

const anyLeaderCompletes = around<Replica>(["log.leadership"], ({ operating }, io, handle, [, , leader]) => {
  for (const [request, operation] of operating)
    if (operation.kind === "transfer" && leader !== null && leader !== io.self)
      operating.set(request, { ...operation, to: leader as number });
  handle();
});

const forgetsProposals = around<Replica>(["log.leadership"], (s, _io, handle, [role]) => {
  if (role !== "leader") s.waiting.clear();
  handle();
});

const mutant = (
  name: string,
  change: string,
  rules: RequestChanges,
  property: string,
  more: Partial<Mutant> = {},
): Mutant => ({
  id: `requests/${name}`,
  scenario: "service/requests",
  change,
  rules,
  violates: [property],
  ...more,
});

/** Known bugs in which a request gets no answer, or a wrong one. A client's retry would hide most of them. */
export const requestMutants: readonly Mutant[] = [
  mutant(
    "any-leader-completes-transfer",
    "A transfer of the leadership succeeds as soon as any other replica leads (compare ArcadeData/arcadedb#4809).",
    { replica: anyLeaderCompletes },
    "ReplicaAnswersTruthfully",
  ),
  mutant(
    "late-transfer-refused",
    "A transfer that times out is refused as having no effect, although the successor may still start its election.",
    { fault: insteadOfUnknown(["timer.transfer"], "lags") },
    "LogAnswersTruthfully",
  ),
  mutant(
    "change-refused-too-late",
    "A leader that steps down refuses its membership change as having no effect, although the next leader may complete it.",
    { fault: insteadOfUnknown(changesOfRole, "not leader") },
    "LogAnswersTruthfully",
  ),
  mutant(
    "change-unanswered",
    "A leader that steps down never answers its membership change.",
    { fault: insteadOfUnknown(changesOfRole, null) },
    "LogAnswers",
  ),
  mutant(
    "follower-waits-for-old-leader",
    "A follower's reads wait for a leader that it no longer follows, until they time out.",
    { fault: keepsAsked },
    "LogAnswersTruthfully",
  ),
  mutant(
    "read-waits-for-removed-voter",
    "A read waits for the reply of the last other voter, although that voter has been removed (compare tikv/raft-rs#368).",
    { fault: confirmsOnlyOnReplies },
    "LogAnswers",
    { parameters: { replicas: 2 } },
  ),
  mutant(
    "commands-unanswered",
    "A leader that steps down forgets the clients whose commands are in its log.",
    { replica: forgetsProposals },
    "ReplicaAnswers",
  ),
];
