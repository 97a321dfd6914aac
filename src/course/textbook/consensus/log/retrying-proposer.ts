import { assert, equal, type IO, kindsOf, type Links, type Module, refusalOf } from "../../../../model/index.ts";
import { type CommandLog, pendingCommandsMax } from "./command-log.ts";

/** A command on its way to the replicas. */
export interface CommandRequest<Command> {
  readonly kind: "request";
  readonly command: Command;
}

/** What a retrying proposer keeps and uses. */
export interface RetryingProposerSpec<Command> {
  provides: CommandLog<Command>;
  uses: { log: CommandLog<Command>; peers: Links<CommandRequest<Command>> };
  state: { pending: Command[]; committed: Command[] };
  timers: { retry: [] };
}

const isCommand = (value: unknown): boolean => value != null && refusalOf(value, "command") === undefined;
const isRequest = kindsOf<CommandRequest<unknown>>({ request: { command: isCommand } });

/**
 * Lets any replica propose: it offers a command to all replicas until the command is committed. It works on every log,
 * since it need not know the leader.
 */
export const retryingProposer = <Command>({
  retryMs = 80,
}: {
  readonly retryMs?: number;
} = {}): Module<RetryingProposerSpec<Command>> => {
  type Spec = RetryingProposerSpec<Command>;
  const isCommitted = (s: Spec["state"], command: Command): boolean => s.committed.some((one) => equal(one, command));
  const offer = (io: IO<Spec>, command: Command): void => {
    io.log.propose(command);
    for (const node of io.nodes) if (node !== io.self) io.peers.send(node, { kind: "request", command });
  };
  return {
    name: "retrying proposer",
    source: "van Renesse and Altinbuken 2015, Paxos Made Moderately Complex",
    init: () => ({ pending: [], committed: [] }),
    upon: {
      request: {
        propose(s, io, command) {
          assert(isCommand(command), "a command must be plain data other than null, which stands for a no-op");
          assert(s.pending.length < pendingCommandsMax, "too many pending commands: wait until some are committed");
          if (isCommitted(s, command)) return;
          if (s.pending.length === 0) io.timers.retry.set(retryMs);
          s.pending.push(command);
          offer(io, command);
        },
      },
      peers: {
        deliver(s, io, _from, m) {
          if (isRequest(m) && !isCommitted(s, m.command)) io.log.propose(m.command);
        },
      },
      log: {
        committed(s, io, index, command) {
          if (command !== null) s.committed.push(command);
          s.pending = s.pending.filter((one) => !equal(one, command));
          if (s.pending.length === 0) io.timers.retry.cancel();
          io.up.committed(index, command);
        },
      },
      timer: {
        retry(s, io) {
          for (const command of s.pending) offer(io, command);
          io.timers.retry.set(retryMs);
        },
      },
    },
  };
};
