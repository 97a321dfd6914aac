import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { BugNames } from "../../bug-names.setup.ts";
import type { DisciplineRules } from "./disciplined-clock.ts";
import type { LeaseRules } from "./lease.ts";

export const physicalClocksMutants: readonly Mutant[] = [
  {
    id: "clocks/steps-whatever-the-difference",
    scenario: "clocks/ntp-discipline",
    change: "A disciplined clock is stepped even for small offsets, so it goes back by milliseconds.",
    rules: {
      correctionOf: (offsetMs) => (Math.abs(offsetMs) < 1_000_000 ? "step" : "panic"),
    } satisfies Partial<DisciplineRules>,
    violates: ["NTPD1"],
  },
  {
    id: "clocks/set-while-asking",
    scenario: "clocks/ntp-discipline",
    change: "An exchange counts even if the clock was stepped while it was under way.",
    rules: { isUndisturbed: () => true } satisfies Partial<DisciplineRules>,
    violates: ["NTPD2"],
  },
  {
    id: "clocks/lease-any-grant",
    scenario: "clocks/lease",
    change: "The holder of a lease accepts any grant as the reply to its latest request.",
    rules: { isAnswer: () => true } satisfies Partial<LeaseRules>,
    violates: ["LEASE1"],
  },
  {
    id: "clocks/lease-forgotten-incarnation",
    scenario: "clocks/lease",
    change: "A restarted holder of a lease accepts a grant that it requested before the crash.",
    rules: { isAnswer: (answered, latest) => answered.number === latest.number } satisfies Partial<LeaseRules>,
    violates: ["LEASE1"],
  },
];

export const physicalClocksBugNames: BugNames = {
  "clocks/steps-whatever-the-difference": "always-steps",
};
