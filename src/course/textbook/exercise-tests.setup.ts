// The tests that most exercises of the course have.
import type { AnyBound } from "../../model/index.ts";
import type { Setup } from "../../tools/simulator/index.ts";
import type { ExerciseTest } from "./exercise.setup.ts";

export type Size = Pick<ExerciseTest, "points" | "processes"> & { readonly runs: number };

/**
 * Makes each test need all tests of the level before it. A mistake that shows in a simple test thus loses the points
 * of all harder tests, even of those whose random runs happen to miss it.
 */
export const inLevels = <Role extends string>(
  ...levels: readonly (readonly ExerciseTest<Role>[])[]
): readonly ExerciseTest<Role>[] =>
  levels.flatMap((level, at) =>
    level.map((test) => ({ ...test, needs: levels[at - 1]?.map(({ name }) => name) ?? [] })),
  );

/** Builds a test's setup. `change` is what one test does differently. */
type SetupOf<Role extends string, Change> = (
  stacks: { readonly [R in Role]: AnyBound },
  test: ExerciseTest,
  change: Change,
) => Setup;

/** Makes the tests of a stage whose change must precede the last step of the usual setup, such as stretching its times. */
export const changedTestsOf =
  <Role extends string, Change>(setupOf: SetupOf<Role, Change>, stage: ExerciseTest["stage"]) =>
  (name: string, text: string, size: Size, change: Change): ExerciseTest<Role> => {
    const test = { name, text, stage, ...size };
    return { ...test, setup: (_usual, stacks) => setupOf(stacks, test, change) };
  };

/** The processes take turns, and a message is much faster than a turn. */
const inTurns = (usual: Setup, turnMs: number): Setup => ({
  ...usual,
  dials: { ...usual.dials, delays: "uniform" },
  workload: (draw) =>
    usual.workload(draw).map((script, turn, { length }) => ({
      ...script,
      calls: script.calls.map((call, at) => ({ ...call, afterMs: turnMs * (at === 0 ? turn : length) })),
    })),
});

export const basicTest = (size: Size, turnMs: number): ExerciseTest => ({
  name: "basic",
  text: "The processes make their requests in turn, without faults.",
  stage: "no-faults",
  ...size,
  setup: (usual) => inTurns(usual, turnMs),
});

export const concurrentTest = (size: Size): ExerciseTest => ({
  name: "concurrent",
  text: "Requests overlap, and messages are delayed and reordered.",
  stage: "no-faults",
  ...size,
});

const faultTest =
  (name: string, fault: NonNullable<ExerciseTest["faults"]>[number], text: string) =>
  (size: Size): ExerciseTest => ({ name, text, stage: "faults", faults: [fault], ...size });

type TestOfSize = (size: Size) => ExerciseTest;

export const lossTest: TestOfSize = faultTest("loss", "loss", "Messages are lost and duplicated.");
export const partitionsTest: TestOfSize = faultTest("partitions", "partitions", "The network splits, and heals again.");
export const crashesTest: TestOfSize = faultTest("crashes", "crashes", "Processes crash and stay down.");
export const restartsTest: TestOfSize = faultTest("restarts", "crashes", "Processes crash and restart.");

export const allFaultsTest = (size: Size): ExerciseTest => ({
  name: "all-faults",
  text: "All faults together, aimed at what your protocol does. Wall clocks differ and jump.",
  stage: "faults",
  skewsClocks: true,
  ...size,
});

/** `name` counts the processes in words, such as `five-servers`. */
export const sizeTest = (name: string, size: Size): ExerciseTest => ({
  name,
  text: `All faults, with ${name.replace("-", " ")} that all take part.`,
  stage: "faults",
  ...size,
});

/** Repeats each process's calls. The number of the round keeps their texts distinct. */
const repeated = (usual: Setup, rounds: number): Setup => ({
  ...usual,
  workload: (draw) =>
    usual.workload(draw).map((script) => ({
      ...script,
      calls: Array.from({ length: rounds }, (_, round) =>
        script.calls.map((call) => ({
          ...call,
          args: call.args.map((arg) => (typeof arg === "string" ? `${arg}${round + 1}` : arg)),
        })),
      ).flat(),
    })),
});

/** Some mistakes need a long history, such as comparing counters as text. */
export const manyRequestsTest = (size: Size, rounds: number): ExerciseTest => ({
  name: "many-requests",
  text: "Each process makes many requests, while the network splits.",
  stage: "faults",
  faults: ["partitions"],
  ...size,
  setup: (usual) => ({ ...repeated(usual, rounds), windowMs: usual.windowMs! * 3 }),
});

export const exhaustiveTest = (
  workload: string,
  test: Required<Pick<ExerciseTest, "points" | "processes" | "bounds">>,
): ExerciseTest => ({
  name: "exhaustive",
  text: `Every order of events for ${workload}.`,
  stage: "exhaustive",
  ...test,
});

export const budgetTest = (
  workload: string,
  test: Required<Pick<ExerciseTest, "points" | "processes" | "messagesMax">>,
): ExerciseTest => ({ name: "budget", text: `Counts the messages for ${workload}.`, stage: "budget", ...test });

export const processesTest: ExerciseTest = {
  name: "processes",
  text: "A demonstration with real processes, sockets and disks.",
  stage: "processes",
  points: 0,
  processes: 3,
};
