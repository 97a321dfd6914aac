import { existsSync, statSync } from "node:fs";
import { basename, extname, resolve } from "node:path";
import { findScenario, scenarios } from "../../course/lab/index.ts";
import { upgradeScenario } from "../../course/service-scenarios/replication/upgrade/upgrade.scenario.ts";
import type { Exercise } from "../../course/textbook/exercise.setup.ts";
import { isObject } from "../../model/arguments/check-argument.ts";
import { nearest, quoteBack } from "../../model/text/nearest.ts";
import { isSystemFile, mayBeProgram } from "../../programs/is-system-file.ts";
import { isSystem } from "../../programs/system.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import type { AnyScenario, RunOptions, Scenario, Setup } from "../../tools/simulator/index.ts";
import { importUserFile, registerLoader } from "../../tools/user-files/import-user-file.ts";
import { isModulePath } from "../../tools/user-files/module-path.ts";
import type { ScenarioReference } from "../../tools/workers/search-task.ts";
import { loadWithoutGlobals } from "../../tools/workers/tasks/forbidden-globals.ts";

/** A scenario and its name in replay strings. */
export interface Loaded {
  readonly scenario: Scenario;
  readonly replayId: string;
  /** The path of a user's file; absent for a scenario of the lab. */
  readonly file?: string | undefined;
  /** Set if the file is a hand-in. */
  readonly exercise?: Exercise;
  /** Whether the file describes a system of ordinary programs. */
  readonly isSystem?: true;
}

/** The scenario with this id. If there is none, throws a usage error that suggests the most similar id. */
export const scenarioOf = (id: string): Scenario => {
  const found = findScenario(id);
  if (found !== undefined) return found as unknown as Scenario;
  const ids = (scenarios as unknown as readonly Scenario[]).map((scenario) => scenario.id);
  const near = nearest(id, ids);
  const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
  throw usage(`there is no scenario ${quoteBack(id)}.${hint} \`quorate lab\` lists all ${ids.length}.`);
};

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
  // Scenarios of the lab need neither the exercises nor the packages that compile a file.
  const { exerciseOf, loadHandIn } = await import("../../course/hand-ins/load-hand-in.ts");
  const exercise = await exerciseOf(full, given);
  if (exercise !== undefined) {
    const { scenario, hash } = await loadHandIn(exercise, full, given);
    return { scenario: scenario as unknown as Scenario, replayId: `file:${hash}`, file: path, exercise };
  }
  if (!isModulePath(full) && extname(full) !== "")
    throw usage(`${path} is not a module: give the path of a .ts, .mts, .js or .mjs file that exports a scenario.`);
  registerLoader();
  const { exports, hash } = await loadWithoutGlobals(() => importUserFile(full, basename(path)), mayBeProgram(full));
  const exported = chooseExport(exports, name, path);
  const wrong = complaint(exported);
  if (wrong !== undefined) throw usage(`the scenario in ${path} is incomplete: ${wrong}.`);
  const scenario = { title: exported["id"], rows: [], ...exported } as unknown as Scenario;
  return { scenario, replayId: `file:${hash}`, file: path };
};

/** Finds a scenario of the lab, or loads a user's file. Errors are written for the command line. */
export const loadScenario = async (reference: ScenarioReference): Promise<Loaded> => {
  if (reference.kind === "file") {
    const loaded = await loadFile(reference.path, reference.name, reference.exercise);
    if (reference.upgradeFrom === undefined) return loaded;
    const old = loaded.isSystem ? loaded : await loadFile(reference.upgradeFrom.path, reference.upgradeFrom.name);
    if (old.isSystem)
      throw usage("--upgrade-from is for state machines: upgrade a program with sim.stop and sim.start.");
    const scenario = upgradeScenario(old.scenario as unknown as AnyScenario, loaded.scenario as unknown as AnyScenario);
    return { ...loaded, scenario: scenario as unknown as Scenario, replayId: `${loaded.replayId} ${old.replayId}` };
  }
  const scenario = scenarioOf(reference.id);
  return { scenario, replayId: scenario.id };
};

/**
 * Freezing messages costs time, so it is done only for a user's file. The lab's scenarios don't need it, because the
 * conformance suite shows that they never change a sent message.
 */
export const lawsFor = ({ file }: Loaded): Pick<RunOptions, "laws"> =>
  file === undefined ? { laws: { rebuild: false, freeze: false } } : {};

/** The scenario with the id that its replay strings need. */
export const asReplayable = ({ scenario, replayId }: Loaded): AnyScenario =>
  ({ ...scenario, id: replayId }) as unknown as AnyScenario;

/** The properties of a scenario. Throws a usage error if there are none: nothing could be checked. */
export const statedProperties = ({ id }: Scenario, { properties }: Setup): Setup["properties"] => {
  if (Array.isArray(properties) && properties.length > 0) return properties;
  throw usage(`the scenario ${id} states no property: add one to the \`properties\` of its setup.`);
};
