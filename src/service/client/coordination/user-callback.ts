import { check } from "../argument-checks.ts";

/**
 * Validates an optional callback of a user. If it throws, the error becomes an uncaught exception, and the caller goes on.
 *
 * @throws ArgumentError.
 */
export const userCallback = <Value>(
  callback: ((value: Value) => void) | undefined,
  argument: string,
): ((value: Value) => void) => {
  check(callback === undefined || typeof callback === "function", argument, "a function", callback);
  return (value) => {
    try {
      callback?.(value);
    } catch (error) {
      process.nextTick(() => {
        throw error;
      });
    }
  };
};
