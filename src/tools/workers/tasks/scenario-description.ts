import type { SystemModel } from "../../../model/index.ts";
import { shellWord } from "../../../service/host/shell-word.ts";
import type { AnyProperty } from "../../checkers/index.ts";
import { usage } from "../../errors/cli-error.ts";
import type { Settings } from "../../reports/reference-models.ts";
import { storiesOf } from "../../reports/story.ts";
import { counterexampleCommand } from "../../reports/text/counterexample-command.ts";
import { type Loaded, statedProperties } from "../../searches/loaded.ts";
import {
  dialDefinitions,
  dialNames,
  type NotClaimed,
  type ParameterDefinition,
  type Prepared,
  prepare,
} from "../../simulator/index.ts";

/** Parameters by name, with their types, ranges and defaults. */
export interface DescribedParameters {
  readonly [name: string]: ParameterDefinition;
}

/** A description of a scenario as plain data: a worker sends it for a user's file. */
export interface ScenarioDescription {
  readonly id: string;
  /** The id in replay strings: `file:` and the hash of the sources, for a user's file. */
  readonly replayId: string;
  /** The command that runs it, without `npx quorate`. */
  readonly command: string;
  readonly title: string;
  readonly about?: string | undefined;
  readonly model: SystemModel;
  /** Further weakest models in which the properties are claimed to hold. */
  readonly alsoModels: readonly SystemModel[];
  /** What is not promised. */
  readonly notClaimed: readonly NotClaimed[];
  readonly properties: readonly Pick<AnyProperty, "id" | "name" | "kind" | "text">[];
  /** The scenario's own parameters. */
  readonly parameters: DescribedParameters;
  /** The parameters of the system model, with the defaults of this scenario. */
  readonly dials: DescribedParameters;
  /** Runs that are explained step by step, and the commands that show them, without `npx quorate`. */
  readonly stories: readonly { readonly title: string; readonly command: string }[];
  /** What breaks the scenario, and the command that shows it, without `npx quorate`. */
  readonly counterexamples: readonly {
    readonly change: string;
    readonly violates: string;
    readonly command: string;
  }[];
}

const isDial = (name: string): boolean => (dialNames as readonly string[]).includes(name);

/** Keeps the settings that a scenario has: not every scenario has a number of clients, for example. */
export const settingsFor = ({ parameters }: Pick<ScenarioDescription, "parameters">, set: Settings): Settings =>
  Object.fromEntries(Object.entries(set).filter(([name]) => name in parameters || isDial(name)));

/** The parameters of the system model. The scenario's own parameters of the same name take precedence. */
const describedDials = (parameters: DescribedParameters, { setup }: Prepared): DescribedParameters =>
  Object.fromEntries(
    dialNames
      .filter((name) => !(name in parameters))
      .map((name) => [
        name,
        {
          ...dialDefinitions[name],
          default: setup.dials?.[name] ?? dialDefinitions[name].default,
        } as ParameterDefinition,
      ]),
  );

/** Describes a scenario. Throws a usage error if a setting names one of its parameters, but has an invalid value. */
export const describeScenario = ({ scenario, replayId, file }: Loaded, set: Settings = {}): ScenarioDescription => {
  const { id, title, about, model, alsoModels = [], notClaimed = [], parameters, counterexamples = [] } = scenario;
  const own = settingsFor({ parameters }, set);
  const prepared = prepare(scenario as never);
  if (Object.keys(own).length > 0) {
    try {
      prepare(scenario as never, own);
    } catch (thrown) {
      throw usage(`scenario ${id}: ${thrown instanceof Error ? thrown.message : String(thrown)}`);
    }
  }
  return {
    id,
    replayId,
    command: `run ${shellWord(file ?? id)}`,
    title,
    about,
    model,
    alsoModels,
    notClaimed: notClaimed.map(({ id: property, text }) => ({ id: property, text })),
    properties: statedProperties(scenario, prepared.setup).map((property) => ({
      id: property.id,
      ...(property.name === undefined ? {} : { name: property.name }),
      kind: property.kind,
      text: property.text,
    })),
    parameters,
    dials: describedDials(parameters, prepared),
    stories: storiesOf(scenario).map(({ title: story, name }) => ({
      title: story,
      command: `run ${shellWord(file ?? id)} --story${name === undefined ? "" : ` ${name}`}`,
    })),
    counterexamples: counterexamples.map((counterexample) => ({
      change: counterexample.change,
      violates: counterexample.violates,
      command: counterexampleCommand(shellWord(file ?? id), counterexample),
    })),
  };
};
