import type { Outcome } from "../checkers/index.ts";

/** Exit codes of all commands. From 64 on they follow sysexits.h. */
export const exitHolds = 0;
export const exitViolated = 1;
export const exitUnknown = 2;
export const exitUsage = 64;
export const exitMissing = 69;
export const exitFault = 70;
/** The disk failed, or its data is damaged. A restart fails in the same way. */
export const exitStorage = 74;
/** Temporary: no replica responds, an address or a directory is in use, or the disk is full. Try again later. */
export const exitUnavailable = 75;
/**
 * After these a restart cannot succeed until a person has corrected the cause, so `quorate up --restart` leaves the
 * replica down.
 */
export const permanentExitCodes: readonly number[] = [exitUsage, exitStorage];
/** 128 plus the number of SIGINT, as in shells. */
export const exitInterrupted = 130;

/** The exit code of a verdict. */
export const exitCodeOf = (outcome: Outcome): number =>
  ({ holds: exitHolds, violated: exitViolated, unknown: exitUnknown })[outcome];

/**
 * The exit code of a search that Ctrl-C may have ended early. A violation that was found before the interruption still
 * counts.
 */
export const exitCodeOfSearch = (outcome: Outcome, interrupted: boolean): number =>
  interrupted && outcome !== "violated" ? exitInterrupted : exitCodeOf(outcome);
