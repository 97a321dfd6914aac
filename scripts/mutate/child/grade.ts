// The process that grades one hand-in, up to its first failed test.
import { runScoredTests } from "../../../src/cli/commands/learn/exercise/run-tests.ts";
import { exerciseOf, loadHandIn } from "../../../src/course/hand-ins/load-hand-in.ts";
import { finish, job, limitCpuTime, send } from "./channel.ts";

if (job.kind !== "grade") throw new Error(`unexpected job: ${job.kind}`);
limitCpuTime();
const { file } = job;
const { test, outcome, summary, property } = (await runScoredTests(file, { stopsAtFailure: true })).at(-1)!;
if (outcome !== "holds" && property === undefined)
  await loadHandIn((await exerciseOf(file))!, file, undefined).catch((error: Error) =>
    send({ kind: "does not load", text: error.message }),
  );
send({ kind: "graded", result: { test, outcome, summary, property } });
finish({ kind: "done" });
