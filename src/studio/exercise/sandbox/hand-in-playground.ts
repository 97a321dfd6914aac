/* The playground of a hand-in. It has the processes and the requests of the exercise's first test, and no goal. */
import type { Exercise } from "../../../course/textbook/exercise.setup.ts";
import { describe, type ErasedModule, seeded } from "../../../model/index.ts";
import { calls, type Lesson } from "../../../tools/lesson-engine/index.ts";
import type { Venue } from "../../../tools/lesson-engine/playground/arena.ts";
import type { PlaygroundRun, Request } from "../../../tools/lesson-engine/playground/playground.ts";
import { propertyTitle } from "../../../tools/reports/text/property-title.ts";
import {
  type AnyScenario,
  type Prepared,
  prepare,
  runOnce,
  type Setup,
  type Snapshot,
  type TableView,
} from "../../../tools/simulator/index.ts";
import { timersOf } from "../../../tools/simulator/replay/snapshot-taker.ts";
import { drawFrom } from "../../../tools/simulator/scenario/workload.ts";
import { studentsModules } from "./students-modules.ts";

const requestsMax = 3;
const pilotEventsMax = 2_000;
const valueLengthMax = 22;

/** Properties may rely on distinct arguments, so each request can be made once, in the order of the workload. */
const requestsOf = ({ processes, workload }: Setup): readonly Request[] => {
  const scripts = workload(drawFrom(seeded(1)));
  return processes.flatMap(({ name }, node) =>
    scripts
      .flatMap((script) => (script.node === node ? script.calls : []))
      .slice(0, requestsMax)
      .map(({ request, args }, place) => ({
        text: `${name}: ${request}(${args.map((arg) => describe(arg, valueLengthMax)).join(", ")})`,
        at: name,
        move: calls(name, request, ...args),
        whyNot: ({ events }: Snapshot) => {
          const { length } = events.filter((event) => event.kind === "call" && event.node === node);
          if (length === place) return "";
          return length > place ? "You have made this request." : `First make the earlier request of ${name}.`;
        },
      })),
  );
};

/** A module declares its timers only as types, so a run must show their names. */
const timerNamesOf = (prepared: Prepared): readonly string[] => {
  const names = new Set<string>();
  runOnce(
    prepared,
    { kind: "seed", seed: 1, edits: [] },
    {
      eventsMax: pilotEventsMax,
      afterStep: (_event, node, process) => {
        for (const { name } of timersOf(node, process, [])) names.add(name);
      },
    },
  );
  return [...names];
};

type Modules = ReturnType<typeof studentsModules>;

/** The student's variables at one process, by their names. */
const variablesAt = (modules: Modules, node: number, snapshot: Snapshot): ReadonlyMap<string, unknown> => {
  const entries = modules.flatMap(({ path, module }) => {
    const { disk = {} } = module as ErasedModule;
    const stored = Object.entries(disk).map(([name, initial]): readonly [string, unknown] => [
      `disk.${name}`,
      initial === "log" ? snapshot.entries(node, path, name) : (snapshot.record(node, path, name) ?? initial),
    ]);
    const state = snapshot.isUp(node) ? snapshot.state<object | undefined>(node, path) : undefined;
    return [...Object.entries(state ?? {}), ...stored];
  });
  return new Map(entries);
};

const variablesView = (modules: readonly Modules[], snapshot: Snapshot): TableView => {
  const all = modules.map((own, node) => variablesAt(own, node, snapshot));
  const rows = [...new Set(all.flatMap((one) => [...one.keys()]))].map((name) => ({
    name,
    cells: all.map((one) => ({ text: one.has(name) ? describe(one.get(name), valueLengthMax) : "" })),
  }));
  return { kind: "table", title: "Your variables", columns: snapshot.names, rows };
};

export const handInVenue = (exercise: Exercise, scenario: AnyScenario): Venue => {
  const { name, title, tests } = exercise;
  const parameters = { test: tests[0]!.name };
  const prepared = prepare(scenario, parameters);
  const { setup } = prepared;
  const properties = setup.properties.map(({ id, name: words, text }) => ({
    id,
    name: propertyTitle({ property: id, name: words, text }),
  }));
  const modules = setup.processes.map(({ stack }) => studentsModules(stack));
  const timers = timerNamesOf(prepared).map((timer) => ({ name: timer, text: `Fire ${timer}` }));
  const run: PlaygroundRun = {
    properties,
    requests: requestsOf(setup),
    timers,
    picture: { views: (snapshot) => [variablesView(modules, snapshot)].filter(({ rows }) => rows.length > 0) },
  };
  const lesson: Lesson = {
    id: name,
    number: 0,
    title,
    problem: "",
    rule: "",
    scenario,
    parameters,
    property: properties[0]!,
    runs: [],
  };
  const caption = "This is your protocol, and you are the network. Make requests, and touch a message or a process.";
  return { lesson, rulesOf: () => ({}), playground: { caption, view: "diagram", run: () => run, goals: [] } };
};
