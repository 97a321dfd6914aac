import { cpSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it, onTestFinished } from "vitest";
import { type Finished, quorate, quorateHere, scratchFolder } from "../e2e/cli/command.ts";
import { missingFields } from "./json-fields.ts";
import { type Release, releasedFile, releasedJson, releasesWith, unpack } from "./release.ts";

/** What a command of a release has printed. */
interface Output {
  readonly status: number;
  /** The part of the output whose values must stay too, such as hashes, verdicts and scores. */
  readonly values?: object;
  readonly fields: readonly string[];
}

/** The archive that contains a file which a command names. */
const archives: { readonly [file: string]: string } = {
  "replica-0": "key-value",
  "store.snapshot": "snapshot",
  "counter.jsonl": "history",
  class: "class",
  orders: "setup",
};

const packages = fileURLToPath(new URL("../../node_modules", import.meta.url));

/** A command that names a file runs in a copy of the release's folder, since it may write there. */
const run = async (release: Release, args: readonly string[]): Promise<Finished> => {
  if (!args.some((word) => word.startsWith("./"))) return quorateHere(args);
  const cwd = scratchFolder();
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(releasedFile(release, ""), cwd, { recursive: true });
  symlinkSync(packages, join(cwd, "node_modules"));
  for (const archive of args.flatMap((word) => archives[word.split("/")[1] ?? ""] ?? [])) unpack(release, archive, cwd);
  return quorate(args, { cwd });
};

describe.each(releasesWith("json-fields.json"))("the exit codes, JSON fields and results of %s stay", (release) => {
  const outputs = Object.entries<Output>(releasedJson(release, "json-fields.json"));
  for (const [command, { status, values = {}, fields }] of outputs)
    it(command.replace(/q1:\S+/, "STRING"), async () => {
      const finished = await run(release, command.split(" "));
      expect(finished.status, finished.stderr).toBe(status);
      const output = JSON.parse(finished.stdout);
      expect(missingFields(fields, output)).toEqual([]);
      expect(output).toMatchObject(values);
    });
});
