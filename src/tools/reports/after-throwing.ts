import type { Verdict } from "../checkers/index.ts";
import { thrownId } from "../checkers/properties/thrown-id.ts";

/** Weakens verdicts if a handler threw in some run. That run ended early, so no other property is known to hold. */
export const afterThrowing = (verdicts: readonly Verdict[]): readonly Verdict[] =>
  verdicts.some(({ property, verdict }) => property === thrownId && verdict === "violated")
    ? verdicts.map((verdict) =>
        verdict.verdict === "holds"
          ? { ...verdict, verdict: "unknown", clause: "undecided: runs ended early because a handler threw" }
          : verdict,
      )
    : verdicts;
