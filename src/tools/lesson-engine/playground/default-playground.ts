/* The playground of a lesson that describes none. It offers what the lesson's own runs use. */
import { describe } from "../../../model/index.ts";
import { laneOf, processOf } from "../label-events.ts";
import type { Lesson, LessonRun } from "../lesson.ts";
import type { Input, Move } from "../moves.ts";
import { prepareRun, type RulesOfBug } from "../prepare-run.ts";
import { isBetrayal } from "./arena.ts";
import type { Goal, Playground, PlaygroundRun, Request, Setting } from "./playground.ts";

const inputsOf = (move: Move): readonly Input[] =>
  move.kind === "summary" ? move.moves.flatMap(inputsOf) : move.kind === "inputs" ? move.inputs : [];

const inputsIn = ({ steps }: LessonRun): readonly Input[] => steps.flatMap(({ moves }) => moves).flatMap(inputsOf);

const distinct = <Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] => [
  ...new Map(items.map((item) => [keyOf(item), item])).values(),
];

const moveOf = (input: Input): Move => ({ kind: "inputs", inputs: [input] });

const runOf = (lesson: Lesson, run: LessonRun, rulesOf: RulesOfBug): PlaygroundRun => {
  const {
    steps,
    action: _action,
    bug: _bug,
    condition: _condition,
    ring = lesson.ring,
    property = lesson.property,
    ...fields
  } = run;
  const { view: _view, timer: _timer, ...looks } = ring ?? {};
  const { prepared, picture } = prepareRun(lesson, run, [], rulesOf);
  const names = prepared.setup.processes.map(({ name }) => name);
  const lanes = picture.lanes ?? names;
  const alike = lesson.runs.filter(({ scenario = lesson.scenario }) => scenario.id === prepared.scenario.id);
  const inputs = alike.flatMap(inputsIn);
  const requests = inputs.flatMap((input): readonly Request[] => {
    if (input.kind === "fault" && !isBetrayal(input)) {
      const node = "node" in input.fault ? input.fault.node : processOf(picture, 0);
      return [{ text: input.fault.kind, at: lanes[laneOf(picture, node)] ?? lanes[0]!, move: moveOf(input) }];
    }
    if (input.kind !== "call" || !names.includes(input.process)) return [];
    const at = lanes[laneOf(picture, names.indexOf(input.process))]!;
    return [
      {
        text: `${at}: ${input.request}(${input.args.map((arg) => describe(arg, 20)).join(", ")})`,
        at,
        move: moveOf(input),
      },
    ];
  });
  const timers = inputs.flatMap((one) => (one.kind === "timer" ? { name: one.timer, text: `Fire ${one.timer}` } : []));
  return {
    ...fields,
    ...looks,
    properties: distinct([property, ...steps.flatMap((step) => step.property ?? [])], ({ id }) => id),
    requests: distinct(requests, ({ text, at }) => `${at} ${text}`),
    timers: distinct(timers, ({ name }) => name),
    opening: inputsIn(run)
      .filter(isBetrayal)
      .map((input) => ({ kind: "move", move: moveOf(input) })),
  };
};

const nameOf = ({ condition, action }: LessonRun, at: number): string =>
  `${at + 1} (${condition ?? action ?? "as in the first steps"})`;

/** The student repeats the first run that breaks a safety property, or blocks a liveness property. */
const goalsOf = (lesson: Lesson, rulesOf: RulesOfBug): readonly Goal[] => {
  const at = lesson.runs.findIndex(({ steps }) => steps.some(({ verdict }) => verdict === "violated"));
  const run = lesson.runs[at];
  if (run === undefined) return [];
  const step = run.steps.find(({ verdict }) => verdict === "violated")!;
  const { id, name, violated = `This run violates “${name}”.` } = step.property ?? run.property ?? lesson.property;
  const { properties } = prepareRun(lesson, run, [], rulesOf).prepared.setup;
  const isLiveness = properties.some((one) => one.id === id && one.kind === "liveness");
  return [
    {
      id: "break",
      title: "Break it yourself",
      text: isLiveness
        ? `Make the run get stuck, so that it never achieves “${name}”.`
        : `Make a run that violates “${name}”.`,
      hint: `The lesson did it in these steps: ${run.steps.map(({ title }) => `“${title}”`).join(", ")}.`,
      moral: `${step.story ?? violated} ${lesson.rule}`,
      settings: {
        ...(lesson.runs.length > 1 && { run: nameOf(run, at) }),
        ...(run.bug !== undefined && { [run.bug]: false }),
      },
      ...(isLiveness ? { blocks: id, isAtRest: true } : { breaks: id }),
    },
  ];
};

export const defaultPlayground = (lesson: Lesson, rulesOf: RulesOfBug): Playground => {
  const options = lesson.runs.map(nameOf);
  const isOwn = ({ scenario = lesson.scenario }: LessonRun): boolean => scenario.id === lesson.scenario.id;
  // A bug belongs to a scenario, so it can be a switch only if all runs share that scenario.
  const hasSwitches = lesson.runs.every(isOwn);
  const rules = [...new Set(lesson.runs.flatMap(({ bug }) => bug ?? []))].map(
    (bug): Setting => ({ kind: "rule", name: bug, text: `Correct, without the bug ${bug}`, bug }),
  );
  const choice: Setting = { kind: "choice", name: "run", text: "Start as in run", options };
  const goals = goalsOf(lesson, rulesOf).filter(
    ({ settings }) => hasSwitches || !Object.values(settings!).includes(false),
  );
  return {
    caption:
      "This is the lesson's protocol, and you are the network. Make requests, and decide what becomes of each message.",
    view: "diagram",
    settings: [...(options.length > 1 ? [choice] : []), ...(hasSwitches ? rules : [])],
    run: ({ run }) => runOf(lesson, lesson.runs[Math.max(0, options.indexOf(run as string))]!, rulesOf),
    goals,
  };
};
