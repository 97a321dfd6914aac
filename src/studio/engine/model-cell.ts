import { propertyNames } from "../../lab/catalog/property-names.ts";
import type { SystemModel } from "../../model/index.ts";
import { type Prepared, replayString, runCampaign } from "../../simulate/index.ts";
import { titleOfProperty } from "./property-title.ts";

/** What a quick search says about a scenario in one system model. */
export interface ModelCell {
  readonly verdict: "holds" | "violated" | "unknown";
  readonly runs: number;
  /** The violated property, and the string that shows its counterexample. */
  readonly violates: string;
  readonly replay: string;
}

/** A system model of the table, and how it differs from the claimed one. */
export interface ModelColumn {
  readonly model: SystemModel;
  /** `claimed`, or what is weaker: `byzantine`. */
  readonly name: string;
  readonly isClaimed: boolean;
}

const runsMax = 50;
const shrinkRunsMax = 100;

/** Searches a few random runs for a violation. */
export const cellFor = (prepared: Prepared, code: string, isOver: () => boolean): ModelCell => {
  const { scenario, model, parameters } = prepared;
  let isFound = false;
  const { counterexamples, runs, verdicts } = runCampaign(prepared, {
    runs: runsMax,
    shrinkRunsMax,
    progress(_runs, violated) {
      isFound = violated > 0;
    },
    expired: () => isFound || isOver(),
    shrinkExpired: isOver,
  });
  const [found] = counterexamples;
  if (found === undefined) {
    const isDecided = runs > 0 && verdicts.every(({ verdict }) => verdict === "holds");
    return { verdict: isDecided ? "holds" : "unknown", runs, violates: "", replay: "" };
  }
  const [property, { source }] = found;
  const replay = replayString({ scenario: scenario.id, code, model, parameters, source, property });
  const name = verdicts.find((one) => one.property === property)?.name ?? propertyNames[property];
  return { verdict: "violated", runs, violates: titleOfProperty(property, name), replay };
};
