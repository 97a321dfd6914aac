import { CommandError } from "../../../client/service-errors.ts";
import { onAbort } from "../../../host/abort-actions.ts";
import { waitShare } from "./admission.ts";
import { FairQueue, type Ticket } from "./fair-queue.ts";
import { reservedBytes, type WriteBudget } from "./write-budget.ts";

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
/** The bytes that one session may have in flight. A small command counts as its share of `commandsMax`. */
const sessionBytesMax = 4 * 1024 * 1024;
/**
 * Commands that arrive within this interval share a deadline, since an `AbortSignal` for each command would be slow.
 */
const deadlineStepMs = 100;

/** `sessionsMax` limits the sessions of one principal, and `commandsMax` the unanswered commands of one session. */
const limitsByKind = {
  lease: { sessionsMax: 1, commandsMax: 1_024 },
  plain: { sessionsMax: 1, commandsMax: 1_024 },
  costly: { sessionsMax: costlySessionsMax, commandsMax: 256 },
} as const;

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
  readonly queue = new FairQueue({ fits: (bytes) => bytes <= sessionBytesMax });
  /** What is left of its `reservedBytes`. */
  reserveBytes = reservedBytes;
  /** Waiting and sent commands, oldest first. */
  readonly pending = new Set<Pending>();
  readonly #counts = new Map<object, number>();

  constructor(name: string) {
    this.name = name;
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

/** Waits for a ticket's turn. @throws CommandError. */
const awaitTurn = async (ticket: Ticket, { onCancel }: GatedCommand, deadline: AbortSignal): Promise<void> => {
  const withdrawals = [onCancel(() => ticket.end()), onAbort(deadline, () => ticket.end())];
  const isGranted = await ticket.turn;
  for (const withdraw of withdrawals) withdraw();
  if (!isGranted) throw new CommandError(deadline.aborted ? "timeout" : "cancelled", "no");
};

const abortedAfter = (ms: number): AbortSignal => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms).unref();
  return controller.signal;
};

/**
 * Decides when, and in which session, a front end sends a command. A command first waits for room in its session, where
 * connections take turns, and then for the replica's budget, where sessions take turns. A command that is canceled or
 * times out while it waits has certainly not been applied.
 */
export class CommandGate {
  readonly #budget: WriteBudget;
  readonly #timeoutMs: number;
  /** By kind, the sessions of each principal with pending commands. */
  readonly #sessions: Record<CommandKind, Map<string, readonly Session[]>> = {
    lease: new Map(),
    plain: new Map(),
    costly: new Map(),
  };
  #deadlines: Deadlines | null = null;

  constructor(budget: WriteBudget, timeoutMs: number) {
    this.#budget = budget;
    this.#timeoutMs = timeoutMs;
  }

  get isBusy(): boolean {
    return Object.values(this.#sessions).some(({ size }) => size > 0);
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
    const place = session.queue.claim(connection, Math.max(bytes, sessionBytesMax / limitsByKind[kind].commandsMax));
    let share: Ticket | "reserve" | null = null;
    session.add(pending);
    try {
      if (place.turn !== null) await awaitTurn(place, command, deadlines.wait);
      share = bytes <= session.reserveBytes ? "reserve" : this.#budget.claim(session, bytes);
      if (share === "reserve") session.reserveBytes -= bytes;
      else if (share.turn !== null) await awaitTurn(share, command, deadlines.wait);
      const answer = await send(session.name, deadlines.answer);
      if (share !== "reserve" && !deadlines.answer.aborted) this.#budget.onCommitted(bytes);
      return answer;
    } catch (error) {
      const isLate = error instanceof CommandError && error.why === "cancelled" && deadlines.answer.aborted;
      throw isLate ? new CommandError("timeout", error.happened) : error;
    } finally {
      session.remove(pending);
      if (sessions.every(({ pending }) => pending.size === 0)) this.#sessions[kind].delete(principal);
      if (share === "reserve") session.reserveBytes += bytes;
      else share?.end();
      place.end();
    }
  }

  #sessionsOf({ kind, principal }: GatedCommand): readonly Session[] {
    let own = this.#sessions[kind].get(principal);
    if (own === undefined) {
      own = Array.from(
        { length: limitsByKind[kind].sessionsMax },
        (_, at) => new Session(`${kind} ${at} ${principal}`),
      );
      this.#sessions[kind].set(principal, own);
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
