import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { findHandIn } from "../../../src/cli/commands/learn/exercise/find-hand-in.ts";
import { loginOf } from "../../../src/cli/options/passwords.ts";
import { mayBeHandIn } from "../../../src/course/hand-ins/hand-in-text.ts";
import { causalHistoryScenario } from "../../../src/course/textbook/snapshots/causal-history.scenario.ts";
import { readTraceFile } from "../../../src/studio/engine/read-trace-file.ts";
import { runStory } from "../../../src/tools/simulator/index.ts";
import { writeTrace } from "../../../src/tools/trace/index.ts";
import { quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

const save = (name: string, text: string, encoding: BufferEncoding): string => {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, encoding);
  return path;
};

const trace = writeTrace(runStory(causalHistoryScenario, causalHistoryScenario.tellingRun!).trace);
const withoutMark = "UTF-16 without a byte order mark. Save it with the encoding UTF-8";

it("a command reads a trace in UTF-16 only with a byte order mark", async () => {
  const ask = (path: string) => quorateHere(["happened-before", path, "A sends", "B receives"]);
  const plain = await ask(save("plain.trace", trace, "utf8"));
  expect(plain.status).toBe(0);
  expect(await ask(save("marked.trace", `\ufeff${trace}`, "utf16le"))).toEqual(plain);
  const bare = await ask(save("bare.trace", trace, "utf16le"));
  expect(bare).toMatchObject({ status: 64, stderr: expect.stringContaining(withoutMark) });
});

it("the studio reads a trace in UTF-16 only with a byte order mark", async () => {
  const open = (text: string, encoding: BufferEncoding) => readTraceFile(new Blob([Buffer.from(text, encoding)]), "a");
  expect(await open(`\ufeff${trace}`, "utf16le")).toEqual(await open(trace, "utf8"));
  await expect(open(trace, "utf16le")).rejects.toThrow(withoutMark);
});

it.each(["utf8", "utf16le"] as const)("a byte order mark is not part of a password in %s", async (encoding) => {
  const passwordFile = save("password", "\ufeffsécret\r\n", encoding);
  expect(await loginOf({ user: "ann", passwordFile })).toEqual({ user: "ann", password: "sécret" });
});

const handIn = '// Zoë\nexport const exercise = "raft";';

it.each([
  ["latin1", "raft.ts cannot be read: it is not valid UTF-8 (line 1, column 6)"],
  ["utf16le", "raft.ts cannot be read: it "],
] as const)("a hand-in in %s without a mark is refused, and not passed over", async (encoding, cause) => {
  const path = save(`${encoding}/raft.ts`, handIn, encoding);
  expect(mayBeHandIn(path)).toBe(true);
  const refusal = { summary: expect.stringContaining(cause) };
  expect(await findHandIn(dirname(path), undefined)).toMatchObject({ kind: "refused", refusal });
});

it("the encoding of a file that is not a hand-in does not matter", async () => {
  const source = save("zoe/raft.ts", handIn, "utf8");
  expect(mayBeHandIn(save("zoe/notes.txt", "by Zoë, late", "latin1"))).toBe(false);
  expect(await findHandIn(dirname(source), undefined)).toMatchObject({ kind: "hand-in", source });
});
