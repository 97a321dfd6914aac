import { afterAll, beforeAll } from "vitest";

/** Disables stack traces, which dominate the run time of tests that throw very many errors. */
export const withoutStackTraces = (): void => {
  const traced = Error.stackTraceLimit;
  beforeAll(() => {
    Error.stackTraceLimit = 0;
  });
  afterAll(() => {
    Error.stackTraceLimit = traced;
  });
};
