import { CommandError } from "../../../client/service-errors.ts";
import { onAbort } from "../../../host/abort-actions.ts";
import { Lane, SharedQueue } from "./command-gate-queue.ts";

/**
 * Commands of different kinds never share a session. Only `costly` commands can make the replicas throttle their
 * session.
 */
export type CommandKind = "lease" | "plain" | "costly";

export interface GatedCommand {
  readonly kind: CommandKind;
  readonly principal: string;
  /** Identifies the connection on which the request arrived. */
  readonly connection: object;
  readonly bytes: number;
  /** Runs an action when the command is canceled. Returns a function that unregisters the action. */
  readonly onCancel: (action: () => void) => () => void;
}

const costlySessionsMax = 4;
/** Commands above this size have their own queues, so that small commands never wait behind them. */
const smallBytesMax = 64 * 1024;
/**
 * Commands that arrive within this interval share a deadline, since an `AbortSignal` for each command would be slow.
 */
const deadlineStepMs = 100;
/**
 * The share of its timeout for which a command may wait here. Without this limit, an overloaded gate would send every
 * command just before it times out.
 */
const waitShare = 3 / 4;

/** `sessionsMax` limits the sessions of one principal, and `commandsMax` the unanswered commands of one session. */
const limitsByKind = {
  lease: { sessionsMax: 1, commandsMax: 1_024 },
  plain: { sessionsMax: 1, commandsMax: 1_024 },
  costly: { sessionsMax: costlySessionsMax, commandsMax: 256 },
} as const;

type BySize<T> = Readonly<Record<"small" | "large", T>>;

interface Pending {
  readonly connection: object;
  readonly arrivedMs: number;
}

interface Deadlines {
  readonly wait: AbortSignal;
  readonly answer: AbortSignal;
  readonly sharedUntilMs: number;
}

/** The commands for one session. */
class Session {
  readonly name: string;
  readonly lanes: BySize<Lane>;
  /** Waiting and sent commands, oldest first. */
  readonly pending = new Set<Pending>();
  readonly #counts = new Map<object, number>();

  constructor(name: string, commandsMax: number, { small, large }: BySize<SharedQueue>) {
    const allowance = { commands: commandsMax };
    this.name = name;
    this.lanes = { small: new Lane(small, allowance), large: new Lane(large, allowance) };
  }

  get oldestMs(): number {
    const [oldest] = this.pending;
    return oldest?.arrivedMs ?? Number.POSITIVE_INFINITY;
  }

  countOf(connection: object): number {
    return this.#counts.get(connection) ?? 0;
  }

  add(pending: Pending): void {
    this.pending.add(pending);
    this.#counts.set(pending.connection, this.countOf(pending.connection) + 1);
  }

  remove(pending: Pending): void {
    const count = this.countOf(pending.connection) - 1;
    this.pending.delete(pending);
    if (count === 0) this.#counts.delete(pending.connection);
    else this.#counts.set(pending.connection, count);
  }

  /**
   * Sends waiting commands. Large commands go first: the limit on their bytes lets them take only a part of the
   * session's allowance, whereas small commands could take all of it.
   */
  advance(nowMs: number): void {
    const { small, large } = this.lanes;
    large.queue.advance(large, nowMs);
    small.queue.advance(small, nowMs);
  }
}

/**
 * Chooses the session for a connection's next command. A connection stays with one session, so that its backlog
 * throttles no other session. If it shares that session with other connections, it moves to an empty session when there
 * is one. A connection without pending commands takes an empty session, or else the session with the least delay.
 */
const sessionFor = (sessions: readonly Session[], connection: object): Session => {
  if (sessions.length === 1) return sessions[0]!;
  let used: Session | undefined;
  for (const session of sessions) {
    const count = session.countOf(connection);
    if (count > 0 && count === session.pending.size) return session;
    if (count > 0 && (used === undefined || session.oldestMs > used.oldestMs)) used = session;
  }
  const quickest = sessions.reduce((best, session) => (session.oldestMs > best.oldestMs ? session : best));
  return quickest.pending.size === 0 ? quickest : (used ?? quickest);
};

/** Waits in a lane. When the promise resolves, the command counts as sent. */
const waitIn = (lane: Lane, { connection, bytes, onCancel }: GatedCommand, deadline: AbortSignal): Promise<void> => {
  const withdrawals: (() => void)[] = [];
  return new Promise<void>((admit, reject) => {
    const waiter = { connection, bytes, admit };
    const drop = (why: "cancelled" | "timeout") => (): void => {
      if (lane.waiting.delete(connection, waiter)) reject(new CommandError(why, "no"));
    };
    lane.waiting.add(connection, waiter);
    withdrawals.push(onCancel(drop("cancelled")), onAbort(deadline, drop("timeout")));
    lane.queue.advance(lane, performance.now());
  }).finally(() => {
    for (const withdraw of withdrawals) withdraw();
  });
};

const abortedAfter = (ms: number): AbortSignal => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms).unref();
  return controller.signal;
};

const newKind = (): { readonly queues: BySize<SharedQueue>; readonly sessions: Map<string, readonly Session[]> } => ({
  queues: { small: new SharedQueue(), large: new SharedQueue() },
  sessions: new Map(),
});

/**
 * Decides when, and in which session, a front end sends a command. Commands that were sent delay all later ones, so
 * each kind and size of command has a budget of bytes in flight. Commands beyond the budget wait in this gate, which
 * serves sessions and their connections in round-robin order. A command that is canceled or times out while it waits
 * here has certainly not been applied.
 */
export class CommandGate {
  readonly #timeoutMs: number;
  /** `sessions` has an entry for each principal with pending commands of that kind. */
  readonly #kinds = { lease: newKind(), plain: newKind(), costly: newKind() };
  #deadlines: Deadlines | null = null;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Calls `send`, with the name of the command's session, once the command may be sent. `send` must end when `deadline`
   * is aborted. A client's own timeout is not enough, because the client measures time in ticks, which slow down under
   * load. A command that was sent counts against the budget until `send` has ended, even if the command is canceled.
   *
   * @throws CommandError.
   */
  async run<T>(command: GatedCommand, send: (session: string, deadline: AbortSignal) => Promise<T>): Promise<T> {
    const { kind, principal, connection, bytes } = command;
    const pending = { connection, arrivedMs: performance.now() };
    const deadlines = this.#deadlinesAt(pending.arrivedMs);
    const sessions = this.#sessionsOf(command);
    const session = sessionFor(sessions, connection);
    const lane = bytes > smallBytesMax ? session.lanes.large : session.lanes.small;
    let stage: "waiting" | "sent" | "answered" = "waiting";
    session.add(pending);
    try {
      if (!lane.queue.trySend(lane, bytes, pending.arrivedMs)) await waitIn(lane, command, deadlines.wait);
      stage = "sent";
      const answer = await send(session.name, deadlines.answer);
      if (!deadlines.answer.aborted) stage = "answered";
      return answer;
    } catch (error) {
      const isLate = error instanceof CommandError && error.why === "cancelled" && deadlines.answer.aborted;
      throw isLate ? new CommandError("timeout", error.happened) : error;
    } finally {
      const nowMs = performance.now();
      session.remove(pending);
      if (sessions.every(({ pending }) => pending.size === 0)) this.#kinds[kind].sessions.delete(principal);
      if (stage !== "waiting") lane.queue.release(lane, bytes);
      if (stage === "answered") lane.queue.budget.onCommitted(bytes, nowMs);
      session.advance(nowMs);
    }
  }

  #sessionsOf({ kind, principal }: GatedCommand): readonly Session[] {
    const { queues, sessions } = this.#kinds[kind];
    let own = sessions.get(principal);
    if (own === undefined) {
      const { sessionsMax, commandsMax } = limitsByKind[kind];
      own = Array.from(
        { length: sessionsMax },
        (_, at) => new Session(`${kind} ${at} ${principal}`, commandsMax, queues),
      );
      sessions.set(principal, own);
    }
    return own;
  }

  #deadlinesAt(nowMs: number): Deadlines {
    if (this.#deadlines === null || nowMs > this.#deadlines.sharedUntilMs)
      this.#deadlines = {
        wait: abortedAfter(waitShare * this.#timeoutMs + deadlineStepMs),
        answer: abortedAfter(this.#timeoutMs + deadlineStepMs),
        sharedUntilMs: nowMs + deadlineStepMs,
      };
    return this.#deadlines;
  }
}
