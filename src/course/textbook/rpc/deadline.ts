import type { ClockKind } from "../../../model/index.ts";

type Clock = (which: ClockKind) => number;

/** How a deadline is sent over the network. All numbers are milliseconds. */
export interface DeadlineRules {
  /** The value that the caller writes into the request. */
  stampOf(clock: Clock, remainingMs: number): number;
  /** The server's conversion on arrival, to a reading of one of its own clocks. */
  expiryOf(clock: Clock, stamp: number): number;
  /** Whether the deadline has passed, so that the server must not execute the call. */
  hasExpired(clock: Clock, expiry: number): boolean;
}

/**
 * Sends the remaining time. The server counts it down on its own monotonic clock, so no two clocks are compared. The
 * network delay isn't counted, so a request may be executed late by at most that delay.
 */
export const remainingTime: DeadlineRules = {
  stampOf: (_clock, remainingMs) => remainingMs,
  expiryOf: (clock, stamp) => clock("monotonic") + stamp,
  hasExpired: (clock, expiry) => clock("monotonic") > expiry,
};

/**
 * Sends the time of day. This includes the network delay, but is wrong by the difference between the two wall clocks. A
 * server whose clock is an hour behind executes calls up to an hour after their deadline.
 */
export const timeOfDay: DeadlineRules = {
  stampOf: (clock, remainingMs) => clock("wall") + remainingMs,
  expiryOf: (_clock, stamp) => stamp,
  hasExpired: (clock, expiry) => clock("wall") > expiry,
};
