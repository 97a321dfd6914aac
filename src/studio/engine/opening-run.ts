import { type Choices, type Edit, seeded } from "../../model/index.ts";
import { type Prepared, runWith } from "../../simulate/index.ts";
import { type RunRequest, sourceOf } from "./run-request.ts";

const faultDecision = /^(?:swarm|duplicate|severed|forge|loss(?: of packet \d+)?)$/;

/** The choices of a seed, except that each random fault is declined by an edit. */
const declining = (seed: number, edits: Edit[]): Choices => {
  const base = seeded(seed);
  return {
    below(name, which, count, alternatives) {
      if (name !== "deaf for good") return base.below(name, which, count, alternatives);
      edits.push({ name, which, count, value: 0 });
      return 0;
    },
    forced: base.forced.bind(base),
    chance(name, which, count, probability) {
      const happens = base.chance(name, which, count, probability);
      if (!happens || probability >= 1 || !faultDecision.test(name)) return happens;
      edits.push({ name, which, count, value: 0 });
      return false;
    },
  };
};

/** The first run of a scenario without an example: its first seed, without random faults. */
export const openingRun = (prepared: Prepared, plain: RunRequest): RunRequest => {
  const edits: Edit[] = [];
  runWith(prepared, sourceOf(plain), declining(plain.seed, edits), {});
  return { ...plain, edits };
};
