import { CommandError } from "../../../client/service-errors.ts";
import { onAbort } from "../../../host/abort-actions.ts";

/** Commands of different kinds never share a session. Only `costly` ones can make the replicas throttle theirs. */
export type CommandKind = "lease" | "plain" | "costly";

export interface GatedCommand {
  readonly kind: CommandKind;
  readonly principal: string;
  /** Identifies the connection on which the request arrived. */
  readonly connection: object;
  readonly bytes: number;
  /** Runs an action when the command is canceled. Returns a function that withdraws it. */
  readonly onCancel: (action: () => void) => () => void;
}

const costlySessionsMax = 4;
const sentBytesMax = 32 * 1024 * 1024;
/** Renewals and Raft's heartbeats queue behind these bytes, and a busy replica needs tens of milliseconds for each MiB. */
const sessionBytesMax = 2 * 1024 * 1024;
/** Each session may send this much even if others have used up `sentBytesMax`. */
const reservedBytes = 64 * 1024;
/** Commands that arrive within this time share a deadline, since a signal for each would be slow. */
const deadlineStepMs = 100;

/** `commandsMax` and `bytesMax` limit the commands that one session has sent. */
const limitsByKind = {
  lease: { sessionsMax: 1, commandsMax: 1_024, bytesMax: reservedBytes },
  plain: { sessionsMax: 1, commandsMax: 1_024, bytesMax: sessionBytesMax },
  costly: { sessionsMax: costlySessionsMax, commandsMax: 256, bytesMax: sessionBytesMax },
} as const;

interface Pending {
  readonly command: GatedCommand;
  readonly arrivedMs: number;
  /** Ends the wait. Set while the command waits. */
  admit: (() => void) | null;
}

/** The commands for one session. */
class Lane {
  readonly name: string;
  readonly kind: CommandKind;
  /** Waiting and sent commands, oldest first. */
  readonly pending = new Set<Pending>();
  /** By connection, in the order of their turns. */
  readonly waiting = new Map<object, Set<Pending>>();
  readonly #counts = new Map<object, number>();
  sentCommands = 0;
  sentBytes = 0;

  constructor(name: string, kind: CommandKind) {
    this.name = name;
    this.kind = kind;
  }

  get oldestMs(): number {
    const [oldest] = this.pending;
    return oldest?.arrivedMs ?? Number.POSITIVE_INFINITY;
  }

  get isFull(): boolean {
    const { commandsMax, bytesMax } = limitsByKind[this.kind];
    return this.sentCommands >= commandsMax || this.sentBytes >= bytesMax;
  }

  countOf(connection: object): number {
    return this.#counts.get(connection) ?? 0;
  }

  add(pending: Pending): void {
    this.pending.add(pending);
    this.#counts.set(pending.command.connection, this.countOf(pending.command.connection) + 1);
  }

  remove(pending: Pending): void {
    const { connection } = pending.command;
    const count = this.countOf(connection) - 1;
    this.pending.delete(pending);
    if (count === 0) this.#counts.delete(connection);
    else this.#counts.set(connection, count);
  }

  /** Removes a command from its queue, and moves its connection to the end of the turns. */
  dequeue(pending: Pending): void {
    const { connection } = pending.command;
    const queue = this.waiting.get(connection)!;
    queue.delete(pending);
    this.waiting.delete(connection);
    if (queue.size > 0) this.waiting.set(connection, queue);
  }
}

/**
 * A connection keeps to one lane, so that its backlog throttles no other. It leaves a shared lane only for an empty one.
 * If all are in use, a new connection takes the one with the least delay.
 */
const laneFor = (lanes: readonly Lane[], connection: object): Lane => {
  if (lanes.length === 1) return lanes[0]!;
  let used: Lane | undefined;
  for (const lane of lanes) {
    const count = lane.countOf(connection);
    if (count > 0 && count === lane.pending.size) return lane;
    if (count > 0 && (used === undefined || lane.oldestMs > used.oldestMs)) used = lane;
  }
  const quickest = lanes.reduce((best, lane) => (lane.oldestMs > best.oldestMs ? lane : best));
  return quickest.pending.size === 0 ? quickest : (used ?? quickest);
};

/**
 * Decides when, and in which session, a front end sends a command. Sent commands delay all later ones, so a
 * session gets only a bounded number of bytes. Other commands wait here, where connections take turns, and where a
 * command that is canceled or times out has certainly not been applied.
 */
export class CommandGate {
  readonly #timeoutMs: number;
  /** By principal, while it has pending commands of that kind. */
  readonly #lanes: Readonly<Record<CommandKind, Map<string, readonly Lane[]>>> = {
    lease: new Map(),
    plain: new Map(),
    costly: new Map(),
  };
  /** The lanes that wait for `sentBytesMax`, in the order of their turns. */
  readonly #starved = new Set<Lane>();
  #sentBytes = 0;
  #deadline: { readonly signal: AbortSignal; readonly sharedUntilMs: number } | null = null;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Calls `send` when it is the command's turn, with the name of its session. `send` must end when `deadline` is aborted:
   * a client measures time in ticks, which slow down under load. A command that was sent counts until `send` has ended,
   * even if it is canceled.
   *
   * @throws CommandError.
   */
  async run<T>(command: GatedCommand, send: (session: string, deadline: AbortSignal) => Promise<T>): Promise<T> {
    const pending: Pending = { command, arrivedMs: performance.now(), admit: null };
    const deadline = this.#deadlineAt(pending.arrivedMs);
    const lanes = this.#lanesOf(command);
    const lane = laneFor(lanes, command.connection);
    let isSent = false;
    lane.add(pending);
    try {
      if (lane.waiting.size === 0 && !lane.isFull && this.#hasBytesFor(lane, command)) this.#count(lane, command, 1);
      else await this.#wait(lane, pending, deadline);
      isSent = true;
      return await send(lane.name, deadline);
    } catch (error) {
      const isLate = error instanceof CommandError && error.why === "cancelled" && deadline.aborted;
      throw isLate ? new CommandError("timeout", error.happened) : error;
    } finally {
      lane.remove(pending);
      if (lanes.every(({ pending }) => pending.size === 0)) this.#lanes[command.kind].delete(command.principal);
      if (isSent) this.#count(lane, command, -1);
      this.#admitAfter(lane);
    }
  }

  #lanesOf({ kind, principal }: GatedCommand): readonly Lane[] {
    let lanes = this.#lanes[kind].get(principal);
    if (lanes === undefined) {
      const { sessionsMax } = limitsByKind[kind];
      lanes = Array.from({ length: sessionsMax }, (_, at) => new Lane(`${kind} ${at} ${principal}`, kind));
      this.#lanes[kind].set(principal, lanes);
    }
    return lanes;
  }

  #deadlineAt(nowMs: number): AbortSignal {
    if (this.#deadline === null || nowMs > this.#deadline.sharedUntilMs) {
      const controller = new AbortController();
      setTimeout(() => controller.abort(), this.#timeoutMs + deadlineStepMs).unref();
      this.#deadline = { signal: controller.signal, sharedUntilMs: nowMs + deadlineStepMs };
    }
    return this.#deadline.signal;
  }

  #hasBytesFor(lane: Lane, { bytes }: GatedCommand): boolean {
    return this.#sentBytes < sentBytesMax || lane.sentBytes + bytes <= reservedBytes;
  }

  #count(lane: Lane, { bytes }: GatedCommand, sign: 1 | -1): void {
    lane.sentCommands += sign;
    lane.sentBytes += sign * bytes;
    this.#sentBytes += sign * bytes;
  }

  /** The command is counted as sent when this resolves. */
  #wait(lane: Lane, pending: Pending, deadline: AbortSignal): Promise<void> {
    const { connection, onCancel } = pending.command;
    const withdrawals: (() => void)[] = [];
    return new Promise<void>((resolve, reject) => {
      const drop = (): void => {
        if (pending.admit === null) return;
        pending.admit = null;
        lane.dequeue(pending);
        reject(new CommandError("cancelled", "no"));
      };
      pending.admit = resolve;
      lane.waiting.set(connection, (lane.waiting.get(connection) ?? new Set()).add(pending));
      withdrawals.push(onCancel(drop), onAbort(deadline, drop));
      this.#admit(lane);
    }).finally(() => {
      for (const withdraw of withdrawals) withdraw();
    });
  }

  /** Lanes that have waited for the shared bytes come first. */
  #admitAfter(lane: Lane): void {
    for (const starved of this.#starved) {
      if (this.#sentBytes >= sentBytesMax) break;
      this.#starved.delete(starved);
      this.#admit(starved);
    }
    this.#admit(lane);
  }

  #admit(lane: Lane): void {
    while (lane.waiting.size > 0 && !lane.isFull) {
      const [queue] = lane.waiting.values();
      const pending = queue!.values().next().value!;
      if (!this.#hasBytesFor(lane, pending.command)) return void this.#starved.add(lane);
      const admit = pending.admit!;
      pending.admit = null;
      lane.dequeue(pending);
      this.#count(lane, pending.command, 1);
      admit();
    }
  }
}
