// The solutions of the exercises, which the grader checks.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { thrownId } from "../../src/tools/checkers/properties/thrown-id.ts";
import { codeHash, codeVersion } from "../../src/tools/package/code-version.ts";
import { solutionFiles } from "../../test/exercises/cases.ts";
import { BaselineError } from "./baseline.ts";
import { bundleGrader } from "./bundle.ts";
import type { TimedMessage } from "./child/messages.ts";
import { mutated } from "./instrument.ts";
import { Journal } from "./journal.ts";
import { mutantsOf } from "./mutants.ts";
import { runChild, type Site } from "./run-child.ts";
import type { Subject } from "./subject.ts";
import { read, root } from "./targets.ts";
import { cpuSecondsOf, type Result } from "./trial.ts";

/** Several times the grade of a correct Raft. */
const cpuSecondsMax = 180;
const fullScore = "it gets the full score";

/** A hand-in survives unless it certainly loses points. */
export const judge = (messages: readonly TimedMessage[]): Pick<Result, "outcome" | "evidence" | "threw"> => {
  const unloaded = messages.find((message) => message.kind === "does not load");
  if (unloaded !== undefined) return { outcome: "does not load", evidence: unloaded.text, threw: false };
  const result = messages.find((message) => message.kind === "graded")?.result;
  if (result === undefined) return { outcome: "survived", evidence: "it ran out of time or memory", threw: false };
  const { test, outcome, summary, property } = result;
  if (outcome === "holds") return { outcome: "survived", evidence: fullScore, threw: false };
  const isProperty = property !== undefined && property !== "budget";
  return { outcome: isProperty ? "runs" : "tests", evidence: `${test}: ${summary}`, threw: property === thrownId };
};

const grade = async (site: Site, id: string, text: string): Promise<Result> => {
  // The file stays, so that `quorate exercise check` can draw its counterexample.
  const file = join(site.folder, `${id.replaceAll("/", ".")}.ts`);
  writeFileSync(file, text);
  const messages = await runChild(site, { kind: "grade", file }, cpuSecondsMax);
  return { id, ...judge(messages), cpuSeconds: cpuSecondsOf(messages), originalFailures: [] };
};

const checkSolution = async (site: Site, journal: Journal<Result>, name: string, text: string): Promise<void> => {
  if (journal.entries.some(({ id }) => id === name)) return;
  const result = await grade(site, name, text);
  if (result.evidence !== fullScore) throw new BaselineError(`${name} fails. Fix that first:\n${result.evidence}`);
  journal.add(result);
  console.error(`unmutated: ${name} gets the full score, ${result.cpuSeconds.toFixed(1)} s`);
};

export const handInSubject = async (): Promise<Subject> => {
  const texts = new Map(
    (await solutionFiles()).map((path) => [path.replace(/\.ts$/, ""), read(`test/exercises/${path}`)]),
  );
  return {
    mutants: [...texts].flatMap(([name, text]) =>
      mutantsOf(name, new Map([[`test/exercises/${name}.ts`, text]]), true),
    ),
    runs: "a violated property",
    bundle() {
      // The searches run in the workers of the built package.
      if (codeVersion() !== codeHash(join(root, "src")))
        throw new BaselineError("the build is out of date. Run `npm run build`.");
      return bundleGrader([codeVersion(), ...texts.values()].join(""));
    },
    async prepare(site) {
      const journal = new Journal<Result>(join(site.folder, "solutions.jsonl"));
      const checks = new Map<string, Promise<void>>();
      return async (mutant) => {
        const { id, target } = mutant;
        const text = texts.get(target)!;
        if (!checks.has(target)) checks.set(target, checkSolution(site, journal, target, text));
        await checks.get(target);
        return grade(site, id, mutated(text, mutant));
      };
    },
  };
};
