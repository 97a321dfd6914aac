import type { Edit, SystemModel } from "../../../model/index.ts";
import type { Parameters } from "../../checkers/index.ts";
import type { SavedStep } from "../replay/saved-step.ts";

/** A group of steps in a story, with the caption that explains them. */
export interface Scene {
  readonly caption: string;
  readonly steps: readonly SavedStep[];
}

/**
 * A story: a short scripted run that illustrates a scenario. Its steps have the format that `quorate run
 * --save-test` writes. A message that no step receives is lost.
 */
export interface Story {
  /** Its name on the command line, if the scenario has several stories: `split-vote`. */
  readonly name?: string;
  readonly title: string;
  /** Overrides of the scenario's system model. */
  readonly model?: Partial<SystemModel>;
  readonly parameters?: Parameters;
  readonly scenes: readonly Scene[];
  /** Random decisions to override, such as a Byzantine process's messages. All others take their benign value. */
  readonly decisions?: readonly Edit[];
}
