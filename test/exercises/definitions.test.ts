import { readFileSync, rmSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import { loadHandIn } from "../../src/course/hand-ins/load-hand-in.ts";
import { handInScenario, selectedTest, stackOf } from "../../src/course/lab/exercises/hand-in.ts";
import { exercises, findExercise } from "../../src/course/lab/exercises/index.ts";
import { checkSetups, idleHandIn } from "../../src/course/lab/exercises/own-exercise.ts";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { vectorClocksExercise } from "../../src/course/textbook/clocks/logical/exercise/exercise.ts";
import { type ExerciseTest, needsOf, pointsOf, runsOf } from "../../src/course/textbook/exercise.setup.ts";
import { defineExercise } from "../../src/course/textbook/exercise-definition.setup.ts";
import { seeded } from "../../src/model/index.ts";
import { sourceAt, strategyOf } from "../../src/tools/simulator/campaign/run-sources.ts";
import { clockStepMsMaxDefault } from "../../src/tools/simulator/faults/fault-plan.ts";
import { isShapeEdit } from "../../src/tools/simulator/harsh/shapes/shape.ts";
import { type AnyScenario, prepare, runCampaign, type Setup, scenario } from "../../src/tools/simulator/index.ts";
import { drawFrom } from "../../src/tools/simulator/scenario/workload.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { drawsOf, settingsOf } from "../support/described-setup.ts";
import { shortJson } from "../support/short-json.ts";
import { casesOf, handInFiles, variedFiles, writeFiles } from "./cases.ts";

const withProperty = (fields: object) => ({
  setup: (usual: object) => ({ ...usual, properties: [{ id: "M1", text: "Mine.", init: () => ({}), ...fields }] }),
});

/** Enough to meet a variant that one run in twenty has. */
const seeds = 40;

const callsOf = ({ workload }: Setup): string =>
  workload(drawFrom(seeded(1)))
    .map(({ node, resumes, calls }) => {
      const first = calls.slice(0, 3).map(({ request, args, afterMs }) => `+${afterMs} ${request}(${args})`);
      return `${node}${resumes ? " resumes" : ""}, ${calls.length} calls: ${first.join(" ")}`;
    })
    .join(" | ");

/** What a test does to a hand-in. A variant is shown for each distinct set of fields, with the first seed that has it. */
const setupLines = (setup: Setup): readonly string[] => {
  const variants = Array.from({ length: seeds }, (_, at) => setup.swarm?.(drawFrom(seeded(at + 1))) ?? []).flat();
  const shapes = variants.map((variant) => Object.keys(variant).join());
  const draws = drawsOf((draw) => ({ ...setup, ...setup.swarm?.(draw) }).workload(draw), seeds);
  return [
    settingsOf(setup),
    `workload: ${callsOf(setup)}`,
    `draws: ${draws.slice(0, 16).join("; ")}`,
    ...variants.flatMap((one, at) => (shapes.indexOf(shapes[at]!) === at ? `variant: ${shortJson(one)}` : [])),
  ];
};

describe.each(exercises)("$name", (exercise) => {
  const { name, lesson, tests } = exercise;

  it("names a lesson, and has 100 points", () => {
    expect(lessons.map(({ id }) => id)).toContain(lesson);
    expect(pointsOf(tests)).toBe(100);
  });

  it("checks the properties of its task in every test", () => {
    const scenario = handInScenario(checkSetups(exercise), idleHandIn(exercise));
    const idsOf = (set: { readonly test?: string }) => prepare(scenario, set).setup.properties.map(({ id }) => id);
    for (const test of tests) expect(idsOf({ test: test.name })).toEqual(idsOf({}));
  });

  it("has the stored points, limits, faults and workload in each test", async () => {
    const scenario = handInScenario(exercise, idleHandIn(exercise));
    const lines = tests.map(({ name: test }) => setupLines(prepare(scenario, { test }).setup));
    // A line appears only where it differs from the test before.
    const texts = tests.map(({ name: test, text: _, ...fields }, at) =>
      [`${test}: ${shortJson(fields)}`, ...new Set(lines[at]!.filter((line) => !lines[at - 1]?.includes(line)))].join(
        "\n  ",
      ),
    );
    const text = `${[shortJson(exercise.model), ...texts].join("\n")}\n`;
    await expect(text).toMatchFileSnapshot(`${name}/tests.golden.txt`);
  });

  it("has all faults with an even number of processes, and with five or more", () => {
    const general = tests.filter(({ stage, faults, setup }) => stage === "faults" && !faults && !setup);
    const sizes = general.map(({ processes }) => processes);
    expect([sizes.some((n) => n % 2 === 0), sizes.some((n) => n >= 5)]).toEqual([true, true]);
  });

  it("has two solutions, and five mistakes that apply to them", async () => {
    const { solutions, styles = [], mistakes } = await casesOf(exercise);
    expect(solutions.length).toBeGreaterThanOrEqual(2);
    expect(mistakes.length).toBeGreaterThanOrEqual(5);
    for (const variation of [...styles, ...mistakes])
      expect(variedFiles(name, variation)).not.toEqual(handInFiles(name, variation.of));
  });
});

it("the manual lists every exercise in its order, with its system model", () => {
  const manual = readFileSync("docs/learn/exercises.md", "utf8");
  const rows = [...manual.split("\n## ")[0]!.matchAll(/^\| `(.*?)` \| .* \| (.*) \|$/gm)];
  const stated = rows.map(([, name, words]) => [
    name,
    ...["lossy", "restarts", "bounded"].map((one) => words!.includes(one)),
  ]);
  const actual = exercises.map(({ name, model: { network, nodes, timing } }) => [
    name,
    network === "fair-loss",
    nodes === "crash-recovery",
    timing === "eventually-synchronous",
  ]);
  expect(stated).toEqual(actual);
});

it("a hand-in must export the stacks that its task names", () => {
  const service = exercises.find(({ name }) => name === "key-value")!;
  expect(() => handInScenario(service, { ...idleHandIn(service), server: {} })).toThrow('export a stack as "server"');
});

it("a teacher's own test with all faults makes the same kinds of run as a search of any scenario", () => {
  const usual = findExercise("raft")!;
  const test = { name: "own", text: "All faults.", stage: "faults", points: 1, processes: 3 } as const;
  const own = defineExercise({ ...usual, tests: [test] });
  const sourcesOf = (scenario: AnyScenario) => {
    const strategy = strategyOf(prepare(scenario));
    return Array.from({ length: 200 }, (_, at) => sourceAt(1, at, strategy));
  };
  const graded = sourcesOf(handInScenario(own, idleHandIn(own)));
  expect(graded.some((source) => source.kind === "seed" && source.edits.some(isShapeEdit))).toBe(true);
  const { model } = usual;
  const setup = () => usual.setup({ protocol: stackOf(idleHandIn(own), "protocol") }, test);
  expect(graded).toEqual(sourcesOf(scenario({ id: "my/raft", title: "Raft", model, parameters: {}, setup })));
});

it("a teacher's copy of raft fails a follower that confirms its whole log after a full batch", async () => {
  const folder = scratchFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const copy = defineExercise({ ...findExercise("raft")! });
  const mistake = (await casesOf(copy)).mistakes.find(({ name }) => name.includes("confirms its whole log"))!;
  const loaded = await loadHandIn(copy, writeFiles(folder, variedFiles("raft", mistake)), undefined);
  const runs = runsOf(copy.tests.find(({ name }) => name === "all-faults")!);
  const options = { runs, first: mistake.property, shrinkRunsMax: 0 };
  const { verdicts } = runCampaign(prepare(loaded.scenario, { test: "all-faults" }), options);
  expect(verdicts).toContainEqual(expect.objectContaining({ property: mistake.property, verdict: "violated" }));
});

it("only the two services may import the lab's Raft", () => {
  const supplied = exercises.flatMap(({ name, mayImport = {} }) =>
    Object.keys(mayImport).map((one) => `${name} ${one}`),
  );
  expect(supplied).toEqual(["key-value quorate/lab-raft", "sharded-store quorate/lab-raft"]);
});

const [basic] = vectorClocksExercise.tests;

it("a test needs the first one, unless it names others", () => {
  const { needs: _, ...plain } = basic!;
  const tests = [plain, { ...plain }, { ...plain, needs: [] }, { ...plain, needs: ["other"] }];
  expect(tests.map((test) => needsOf({ tests }, test))).toEqual([[], ["basic"], [], ["other"]]);
});

it("a stage stands for its most general test, and a run has the stage of faults", () => {
  const raft = exercises.find(({ name }) => name === "raft")!;
  const { parameters } = prepare(handInScenario(raft, idleHandIn(raft)));
  const chosen = [parameters, { stage: "no-faults" }, { stage: "budget" }, { ...parameters, test: "figure-8" }];
  expect(chosen.map((set) => selectedTest(raft, set).name)).toEqual(["all-faults", "concurrent", "budget", "figure-8"]);
});

describe("a teacher's test", () => {
  const plan = [{ kind: "crash", node: 0, at: 5 }] as const;
  const preparedWith = (fields: Partial<ExerciseTest>) => {
    const test: ExerciseTest = {
      ...basic!,
      stage: "faults",
      setup: (usual) => ({ ...usual, plan, swarm: () => ({}) }),
      ...fields,
    };
    const exercise = {
      ...vectorClocksExercise,
      model: { ...vectorClocksExercise.model, network: "fair-loss" },
      tests: [test],
    } as const;
    return prepare(handInScenario(exercise, idleHandIn(exercise)), { test: test.name });
  };

  it("has only the kinds of fault that it names, without the plan, the swarm and traitors", () => {
    const faultsOf = (fields: Partial<ExerciseTest>): readonly string[] => {
      const { setup, dials } = preparedWith(fields);
      const { crashes, partitions, traitors } = setup.faults ?? {};
      const { loss, duplication } = dials;
      const all = { crashes, partitions, traitors, loss, duplication, plan: setup.plan?.length, swarm: setup.swarm };
      return Object.entries(all).flatMap(([name, value]) => (value === 0 || (name === "swarm" && !value) ? [] : name));
    };
    expect(faultsOf({ faults: ["loss"] })).toEqual(["loss", "duplication"]);
    expect(faultsOf({ faults: ["partitions", "crashes"] })).toEqual(["crashes", "partitions"]);
    expect(faultsOf({ stage: "no-faults" })).toEqual([]);
    expect(faultsOf({})).toEqual(expect.arrayContaining(["crashes", "loss", "plan", "swarm"]));
  });

  it("skews the wall clocks only if it asks for that", () => {
    const clocksOf = (skewsClocks: boolean) => {
      const { setup, dials } = preparedWith({ faults: ["loss"], skewsClocks });
      return [dials.clockOffsetMsMax, setup.faults!.clockSteps, setup.faults!.clockStepMsMax ?? clockStepMsMaxDefault];
    };
    expect(clocksOf(true)).toEqual([200, 1, 2_000]);
    expect(clocksOf(false).slice(0, 2)).toEqual([0, undefined]);
  });
});

const second = (change: object): object => ({ tests: [basic, { ...basic, name: "next", ...change }] });
const withFaults = (faults: readonly string[], change: object): object =>
  second({ stage: "faults", faults, setup: (usual: object) => ({ ...usual, ...change }) });

it.each([
  [withFaults(["crashes"], { f: 0, faults: {} }), "allows no crashes; set f or faults.crashes to at least 1"],
  [withFaults(["crashes"], { faults: { crashes: 0 } }), "allows no crashes; set faults.crashes to at least 1"],
  [withFaults(["partitions"], { faults: { partitions: 0 } }), "allows no partitions; set faults.partitions"],
  [{ name: "Clocks" }, "name must be a name in lower case"],
  [{ name: "clocks" }, 'starter must have the line `export const exercise = "clocks";`'],
  [{ test: [] }, 'there is no field "test"'],
  [{ tests: [] }, "tests must be a non-empty array"],
  [{ tests: [{ ...basic, points: 0 }] }, "at least one test must have points"],
  [second({ name: "basic" }), "an earlier test has the same name"],
  [second({ points: -1 }), 'test "next": points must be a whole number'],
  [second({ needs: ["next"] }), 'it needs "next", but no earlier test has that name'],
  [second({ faults: ["crashes"] }), 'faults has no effect in the stage "no-faults"'],
  [second({ stage: "faults", faults: ["loss"] }), "a reliable network loses no messages"],
  [second({ skewsClocks: true }), 'skewsClocks has no effect in the stage "no-faults"'],
  [second({ points: 1.5 }), "points must be a whole number"],
  [second({ setup: (usual: Setup) => ({ ...usual, processes: usual.processes.slice(1) }) }), "but the setup creates"],
  [
    {
      tests: [
        { ...basic, stage: "faults" },
        { ...basic, name: "next" },
      ],
    },
    "list the tests in the order of their stages",
  ],
  [{ tests: [{ ...basic, stage: "budget", runs: undefined, messagesMax: 9 }] }, "the first test must be of the stage"],
  [{ roles: ["server"] }, 'roles lists "server"'],
  [second({ stage: "processes" }), "points must be 0"],
  [second({ stage: "budget", runs: undefined }), "needs messagesMax"],
  [second({ stage: "exhaustive", runs: undefined }), "in bounds, crashesMax must be"],
  [second({ setup: (usual: object) => ({ ...usual, properties: [] }) }), 'test "next": the setup has no properties'],
  [second(withProperty({ kind: "liveness", pendng: () => null })), 'property M1 has no field "pendng"'],
  [second(withProperty({ kind: "livenes" })), 'must be "safety" or "liveness"'],
  [second({ setup: (usual: object) => ({ ...usual, dials: { los: 1 } }) }), 'unknown simulator setting "los"'],
])("refuses a teacher's definition with %j", (change, text) => {
  expect(() => checkSetups(defineExercise({ ...vectorClocksExercise, ...change } as never))).toThrow(text);
});
