// Says why an `init` that is a program has failed.
import { quotedLines } from "../../tools/errors/cli-error.ts";
import { lastLinesText } from "../run/last-lines.ts";
import type { Exit } from "../system.ts";
import type { InitCaveats } from "./prepare-database.ts";

type Cause =
  | { readonly kind: "failed"; readonly exit: Exit }
  | { readonly kind: "threw" | "refused"; readonly why: string }
  | { readonly kind: "late"; readonly minutes: number }
  /** It has reached the limit on the events of a run. */
  | { readonly kind: "too busy" };

type InitFailure = Cause & { readonly output: string };

export type InitEnd = InitFailure | { readonly kind: "done"; readonly caveats: InitCaveats };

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

export const initFailureText = (file: string, failure: InitFailure, serverLog: string): string =>
  [
    `its init ${file} ${causeText(failure)}.`,
    lastLinesText(failure.output),
    ...(failure.kind === "refused" ? [] : [`The server's log ends with:\n${quotedLines(serverLog)}`]),
  ].join("\n");
