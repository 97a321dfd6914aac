import {
  isAtMostAsWeakAs,
  networkModels,
  nodeModels,
  type SystemModel,
  type TimingModel,
  timingModels,
} from "../../../model/index.ts";

const next = <T>(dial: readonly T[], position: T): readonly T[] => dial.slice(dial.indexOf(position) + 1).slice(0, 1);

/** The next weaker timing models. The two partially synchronous ones are not comparable. */
const nextTiming = (timing: TimingModel): readonly TimingModel[] => {
  if (timing === "synchronous") return ["eventually-synchronous", "unknown-bound"];
  return timing === "asynchronous" ? [] : ["asynchronous"];
};

/** The models that are one step weaker in one dimension. */
export const oneStepBelow = (model: SystemModel): readonly SystemModel[] => [
  ...next(networkModels, model.network).map((network) => ({ ...model, network })),
  ...next(nodeModels, model.nodes).map((nodes) => ({ ...model, nodes })),
  ...nextTiming(model.timing).map((timing) => ({ ...model, timing })),
];

/** All models, the strongest first. */
export const allModels: readonly SystemModel[] = networkModels.flatMap((network) =>
  nodeModels.flatMap((nodes) => timingModels.map((timing) => ({ network, nodes, timing }))),
);

/** Compares two models. */
export const isSameModel = (a: SystemModel, b: SystemModel): boolean =>
  a.network === b.network && a.nodes === b.nodes && a.timing === b.timing;

/** The dimensions in which a model differs from the claimed one, such as `byzantine`; `claimed` if there are none. */
export const describeStep = (model: SystemModel, claimed: SystemModel): string => {
  const dials = ["network", "nodes", "timing"] as const;
  const changed = dials.filter((dial) => model[dial] !== claimed[dial]);
  return changed.length === 0 ? "claimed" : changed.map((dial) => model[dial]).join(" × ");
};

/** The models in which a scenario claims its properties. */
export interface Claim {
  readonly model: SystemModel;
  readonly alsoModels?: readonly SystemModel[] | undefined;
}

/** The weakest claimed models. */
export const claimedModels = ({ model, alsoModels = [] }: Claim): readonly SystemModel[] => [model, ...alsoModels];

/** Whether a claim covers a model: the model is either claimed itself, or stronger than a claimed model. */
export const isClaimed = (claim: Claim, model: SystemModel): boolean =>
  claimedModels(claim).some((claimed) => isAtMostAsWeakAs(model, claimed));

/**
 * The models to search for a claim. The claimed models come first. With `all`, every other model follows, and otherwise
 * only those that are one step weaker.
 */
export const modelsAround = (claim: Claim, all: boolean): readonly SystemModel[] => {
  const claimed = claimedModels(claim);
  const others = all ? allModels : claimed.flatMap(oneStepBelow).filter((model) => !isClaimed(claim, model));
  return [...claimed, ...others].filter(
    (model, at, models) => models.findIndex((one) => isSameModel(one, model)) === at,
  );
};
