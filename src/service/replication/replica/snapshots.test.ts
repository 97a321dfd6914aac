import { expect, it } from "vitest";
import { encode } from "../../../model/index.ts";
import type { Entry } from "../entry.ts";
import { notesMachine } from "../files/test-support/notes.ts";
import { PlayedLog } from "../test-support/played-log.ts";

it("on a log without files, a snapshot copies the whole state, so only the number of commands makes one due", () => {
  const log = new PlayedLog(notesMachine(1_000) as never, { replica: { snapshotEvery: 32 } });
  log.elect(1);
  const commands = encode([{ key: "a", text: "x".repeat(40_000) }]);
  const run = { session: 1, doneBelow: 0, first: 0, count: 1, commands };
  const pass = { kind: "pass", timeMs: 0 } as const;
  const startsSnapshot = (...entries: readonly Entry[]): boolean => {
    log.entries.push(...entries.map((entry) => ({ term: 1, entry })));
    log.commit();
    return log.s.takingAt !== null;
  };
  expect(startsSnapshot({ kind: "execute", timeMs: 0, runs: [run] })).toBe(false);
  expect(startsSnapshot(pass)).toBe(false);
  expect(startsSnapshot(...Array.from({ length: 30 }, () => pass))).toBe(true);
});
