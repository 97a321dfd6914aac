import type { SystemModel } from "../../src/model/index.ts";
import type { Parameters } from "../../src/tools/checkers/index.ts";

/** The parsed form of a command line that runs a scenario. */
export interface ReadCommand {
  readonly words: readonly string[];
  readonly model: Partial<SystemModel>;
  readonly parameters: Parameters;
  readonly bug?: string;
}

/** Reads a command such as `run clocks/lease --set "clock=time of day"`. */
export const readCommand = (command: string): ReadCommand => {
  const words = [...command.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  const valuesOf = (option: string): readonly string[] =>
    words.flatMap((word, at) => (word === option ? [words[at + 1]!] : []));
  const dials = (["network", "nodes", "timing"] as const).flatMap((dial) =>
    valuesOf(`--${dial}`).map((position) => [dial, position]),
  );
  const settings = valuesOf("--set").map((text) => [
    text.slice(0, text.indexOf("=")),
    text.slice(text.indexOf("=") + 1),
  ]);
  const [bug] = valuesOf("--bug");
  return {
    words,
    model: Object.fromEntries(dials) as Partial<SystemModel>,
    parameters: Object.fromEntries(settings) as Parameters,
    ...(bug === undefined ? {} : { bug }),
  };
};
