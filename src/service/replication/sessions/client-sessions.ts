import type { CommandFailure } from "../outcome.ts";
import { renewed } from "./renewed-map.ts";

/*
 * Sessions make retries safe. A client numbers its commands, and each replica caches the answer to every command that
 * it applies. A retry finds the cached answer and is not applied again. With each batch the client acknowledges the
 * answers that it has received, so the cache stays small. Sessions are part of the replicated state and expire by the
 * time in the log, so all replicas agree on them.
 */

/** The cached outcome of an applied command. */
export type Remembered<Answer> =
  | { readonly kind: "answer"; readonly answer: Answer }
  /** Only a transaction has an `error`. Its changes were undone. */
  | { readonly kind: "machine failed"; readonly error?: string };

/** The outcome of one copy of a command: the result that the session caches, or a final rejection of this copy. */
export type CommandEnd<Answer> = Remembered<Answer> | { readonly kind: "refused"; readonly why: CommandFailure };

/** A client's session. It is part of the replicated state. */
export interface ClientSession<Answer> {
  /** The service time of the session's last entry in the log. */
  activeAtMs: number;
  /** The client needs no more answers for sequence numbers below this one. Never decreases. */
  doneBelow: number;
  /** Cached outcomes by sequence number. None is below `doneBelow`. */
  ends: Map<number, Remembered<Answer>>;
  /** The user who opened it, if the state machine has access control. */
  owner?: string;
  /** The rate limit of a session that has sent expensive commands or keep-alives. */
  throttle?: {
    readonly emptyAtMs: number;
    readonly lastDeferred: number;
    /**
     * Until this time, the session may do more work per millisecond than usual (see `throttle.ts`). Null if the session
     * has never sent a keep-alive.
     */
    readonly boostUntilMs: number | null;
  };
}

/** All sessions by id, least recently active first. */
export type ClientSessions<Answer> = Map<number, ClientSession<Answer>>;

/** Limits of client sessions. */
export interface SessionLimits {
  /** An idle session expires after this many milliseconds of service time. */
  readonly expiryMs: number;
  readonly sessionsMax: number;
  /** Maximum pending commands of one session. */
  readonly commandsMax: number;
}

/** Opens a session with an unused id. Returns false if there are too many sessions. */
export const openSession = <Answer>(
  sessions: ClientSessions<Answer>,
  session: number,
  timeMs: number,
  { sessionsMax }: SessionLimits,
): boolean => {
  if (sessions.size >= sessionsMax) return false;
  sessions.set(session, { activeAtMs: timeMs, doneBelow: 0, ends: new Map() });
  return true;
};

/** If the table is full, a session may be evicted once it has been idle for this fraction of `expiryMs`. */
const idleFraction = 1 / 12;
/** Maximum number of candidates for eviction. */
const silentMax = 1_024;

/**
 * Idle sessions that may be evicted, least recently active first. Usually their clients are gone. A client that is
 * still running and has no pending command simply opens a new session.
 */
export const silentSessions = (
  sessions: ClientSessions<unknown>,
  timeMs: number,
  { expiryMs }: SessionLimits,
): readonly number[] => {
  const silent: number[] = [];
  for (const [number, { activeAtMs }] of sessions) {
    if (activeAtMs + expiryMs * idleFraction >= timeMs || silent.length === silentMax) break;
    silent.push(number);
  }
  return silent;
};

/** Deletes the sessions that have been idle for longer than `expiryMs`. Returns their number. */
export const expireSessions = <Answer>(
  sessions: ClientSessions<Answer>,
  timeMs: number,
  { expiryMs }: SessionLimits,
): number => {
  let expired = 0;
  for (const [number, { activeAtMs }] of sessions) {
    // Sessions are ordered by their last activity.
    if (activeAtMs + expiryMs >= timeMs) break;
    sessions.delete(number);
    expired++;
  }
  return expired;
};

/** What to do with a command: apply it, repeat its cached outcome, or reject it. */
export type Admission<Answer> =
  | { readonly kind: "apply" }
  | { readonly kind: "again"; readonly end: Remembered<Answer> }
  | { readonly kind: "refused"; readonly why: "answer forgotten" | "too many commands" };

const forgetBelow = <Answer>(session: ClientSession<Answer>, doneBelow: number): void => {
  const { ends, doneBelow: before } = session;
  if (doneBelow <= before) return;
  session.doneBelow = doneBelow;
  // A client may raise `doneBelow` by any amount, so iterate over the smaller of the range and the cache.
  if (doneBelow - before <= ends.size)
    for (let sequence = before; sequence < doneBelow; sequence++) ends.delete(sequence);
  else for (const sequence of ends.keys()) if (sequence < doneBelow) ends.delete(sequence);
  session.ends = renewed(ends, doneBelow - before);
};

/** Marks a session as active and drops the answers that its client has acknowledged. Returns null if it has expired. */
export const enterSession = <Answer>(
  sessions: ClientSessions<Answer>,
  { session: number, doneBelow }: { readonly session: number; readonly doneBelow: number },
  timeMs: number,
): ClientSession<Answer> | null => {
  const session = sessions.get(number);
  if (session === undefined) return null;
  session.activeAtMs = Math.max(session.activeAtMs, timeMs);
  // Move the session to the end of the map's order.
  sessions.delete(number);
  sessions.set(number, session);
  forgetBelow(session, doneBelow);
  return session;
};

const apply: Admission<never> = { kind: "apply" };

/**
 * Detects duplicates. All copies of a command have the same sequence number. A later copy gets the cached outcome of
 * the first, or is rejected if the client has already acknowledged that outcome.
 *
 * Source: Ongaro 2014, Consensus: Bridging Theory and Practice, section 6.3.
 */
export const admit = <Answer>(
  session: ClientSession<Answer>,
  sequence: number,
  { commandsMax }: SessionLimits,
): Admission<Answer> => {
  const end = session.ends.get(sequence);
  if (end !== undefined) return { kind: "again", end };
  if (sequence < session.doneBelow) return { kind: "refused", why: "answer forgotten" };
  if (sequence >= session.doneBelow + commandsMax) return { kind: "refused", why: "too many commands" };
  return apply;
};

/** Copies the sessions, so that later commands do not change the copy. */
export const copySessions = <Answer>(sessions: ClientSessions<Answer>): ClientSessions<Answer> => {
  const copied: ClientSessions<Answer> = new Map();
  for (const [number, session] of sessions) copied.set(number, { ...session, ends: new Map(session.ends) });
  return copied;
};
