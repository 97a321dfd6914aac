// Finds the scenario that a command names. Each kind of scenario loads only its own code: a topic of the lab, the
// exercises, or the simulation of Node.
import { existsSync, statSync } from "node:fs";
import { basename, extname, resolve } from "node:path";
import { mayBeHandIn } from "../../course/hand-ins/hand-in-text.ts";
import { loadLabScenario, loadTopic } from "../../course/lab/load-topic.ts";
import { isObject } from "../../model/arguments/check-argument.ts";
import { isSystemFile, mayBeProgram } from "../../programs/is-system-file.ts";
import { isSystem } from "../../programs/system.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import type { Loaded } from "../../tools/searches/loaded.ts";
import type { ScenarioReference } from "../../tools/searches/search-task.ts";
import type { AnyScenario, Scenario } from "../../tools/simulator/index.ts";
import { isModulePath } from "../../tools/user-files/module-path.ts";
import { loadWithoutGlobals } from "../../tools/workers/tasks/forbidden-globals.ts";

const looksLikeScenario = (value: unknown): boolean =>
  isObject(value) && typeof value["setup"] === "function" && ("model" in value || "id" in value);

const isDefinition = (value: unknown): boolean => {
  if (!isObject(value)) return false;
  const { type, default: normal, min, max, options } = value;
  if (type === "integer" || type === "number")
    return [normal, min, max].every((each) => typeof each === "number" && Number.isFinite(each));
  return type === "boolean" ? typeof normal === "boolean" : type === "choice" && Array.isArray(options);
};

/** What is wrong with an exported scenario, or undefined. */
const complaint = (value: { readonly [name: string]: unknown }): string | undefined => {
  if (typeof value["id"] !== "string") return 'id must be a string such as "my/protocol"';
  const model = value["model"];
  if (!isObject(model))
    return 'model must be an object such as { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" }';
  const parameters = value["parameters"];
  if (!isObject(parameters)) return "parameters must be an object; {} for none";
  for (const [name, definition] of Object.entries(parameters))
    if (!isDefinition(definition)) return `parameter ${name} must be created with integer(…), choice(…) or toggle(…)`;
  return undefined;
};

/** The scenario that a file exports: the requested one, `scenario`, or the only one. */
const chooseExport = (
  exports: { readonly [name: string]: unknown },
  name: string | undefined,
  shown: string,
): { readonly [name: string]: unknown } => {
  const names = Object.keys(exports).filter((key) => looksLikeScenario(exports[key]));
  const chosen = name ?? (names.includes("scenario") ? "scenario" : names.length === 1 ? names[0] : undefined);
  if (chosen !== undefined && names.includes(chosen)) return exports[chosen] as { readonly [name: string]: unknown };
  if (names.length === 0 && Object.values(exports).some(isSystem))
    throw usage(`${shown} exports a system, but does not import it: add \`import "quorate/programs";\` to this file.`);
  if (names.length === 0 && typeof exports["exercise"] === "string")
    throw usage(`${shown} solves an exercise that the course lacks: add --exercise with the file that defines it.`);
  if (names.length === 0)
    throw usage(
      `${shown} exports no scenario: write \`export const mine = scenario({ id, model, parameters, setup })\`, or for a state machine \`replicate(machine).scenario({ … })\`.`,
    );
  if (chosen !== undefined) throw usage(`${shown} has no scenario "${chosen}": it exports ${names.join(", ")}.`);
  throw usage(`${shown} exports several scenarios: add #NAME to the path, one of ${names.join(", ")}.`);
};

const loadFile = async (path: string, name: string | undefined, given?: string): Promise<Loaded> => {
  const full = resolve(path);
  if (!existsSync(full))
    throw usage(`there is no file ${path}: give the path of a file, or an id from \`quorate lab\`.`);
  if (!statSync(full).isFile())
    throw usage(`${path} is not a file: give the path of a .ts file that exports a scenario.`);
  if (isSystemFile(full)) return (await import("../../programs/load-system.ts")).loadSystem(path, name);
  if (given !== undefined || mayBeHandIn(full)) {
    const handIn = await (await import("../../course/hand-ins/load-hand-in.ts")).loadIfHandIn(path, given);
    if (handIn !== undefined) return handIn;
  }
  if (!isModulePath(full) && extname(full) !== "")
    throw usage(`${path} is not a module: give the path of a .ts, .mts, .js or .mjs file that exports a scenario.`);
  const { importUserFile, registerLoader } = await import("../../tools/user-files/import-user-file.ts");
  registerLoader();
  const { exports, hash } = await loadWithoutGlobals(() => importUserFile(full, basename(path)), mayBeProgram(full));
  const exported = chooseExport(exports, name, path);
  const wrong = complaint(exported);
  if (wrong !== undefined) throw usage(`the scenario in ${path} is incomplete: ${wrong}.`);
  const scenario = { title: exported["id"], ...exported } as unknown as Scenario;
  return { scenario, replayId: `file:${hash}`, file: path };
};

const loadUpgrade = async (next: Loaded, path: string, name: string | undefined): Promise<Loaded> => {
  const old = isSystemFile(next.file!) ? next : await loadFile(path, name);
  if (isSystemFile(old.file!))
    throw usage("--upgrade-from is for state machines: upgrade a program with sim.stop and sim.start.");
  const { upgradeScenario } = await import("../../course/service-scenarios/replication/upgrade/upgrade.scenario.ts");
  const scenario = upgradeScenario(old.scenario as unknown as AnyScenario, next.scenario as unknown as AnyScenario);
  return { ...next, scenario: scenario as unknown as Scenario, replayId: `${next.replayId} ${old.replayId}` };
};

/** Finds a scenario of the lab, or loads a user's file. Errors are written for the command line. */
export const loadScenario = async (reference: ScenarioReference): Promise<Loaded> => {
  if (reference.kind === "id") {
    const { id } = reference;
    const scenario = (await loadLabScenario(id)) as unknown as Scenario;
    return { scenario, replayId: id, example: (await loadTopic(id))?.examples?.[id] };
  }
  const { path, name, exercise, upgradeFrom } = reference;
  const loaded = await loadFile(path, name, exercise);
  return upgradeFrom === undefined ? loaded : loadUpgrade(loaded, upgradeFrom.path, upgradeFrom.name);
};
