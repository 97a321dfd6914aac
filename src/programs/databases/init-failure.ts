// Says why an `init` that is a program has failed.
import { stripVTControlCharacters } from "node:util";
import { quotedLines } from "../../tools/errors/cli-error.ts";
import type { Exit } from "../system.ts";

type Cause =
  | { readonly kind: "failed"; readonly exit: Exit }
  | { readonly kind: "threw" | "refused"; readonly why: string }
  | { readonly kind: "late"; readonly minutes: number }
  /** It has reached the limit on the events of a run. */
  | { readonly kind: "too busy" };

type InitFailure = Cause & { readonly output: string };

export type InitEnd = InitFailure | { readonly kind: "done" };

const linesMax = 12;

/** Stack frames, and the empty fields of a driver's error. They would crowd out its message. */
const noise = /^\s+(?:at .*(?:\d|\)| \{)|\w+: undefined,?)$|^\s*$/;

const lastLinesOf = (output: string): string =>
  stripVTControlCharacters(output)
    .split("\n")
    .filter((line) => !noise.test(line))
    .slice(-linesMax)
    .join("\n");

const dumpRemedy = "run it outside, and give the output of pg_dump as init";

const causeText = (cause: Cause): string => {
  switch (cause.kind) {
    case "failed":
      return cause.exit.code === null ? `is ended by ${cause.exit.signal}` : `exits with ${cause.exit.code}`;
    case "threw":
      return `fails: ${cause.why}`;
    case "refused":
      return `fails: ${cause.why}.\nIf it can't run under the simulator, ${dumpRemedy}`;
    case "late":
      return `does not exit within ${cause.minutes} virtual minutes: close its connections when it is done, and remove its waits`;
    case "too busy":
      return `reaches the limit on events: let it exit when it is done, or ${dumpRemedy}`;
  }
};

export const initFailureText = (file: string, failure: InitFailure, serverLog: string): string => {
  const lines = lastLinesOf(failure.output);
  return [
    `its init ${file} ${causeText(failure)}.`,
    lines === "" ? "It has printed nothing." : `Its output ends with:\n${quotedLines(lines)}`,
    `The server's log ends with:\n${quotedLines(serverLog)}`,
  ].join("\n");
};
