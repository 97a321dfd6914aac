import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { figure2Mutants } from "../verification/figure-2/known-bugs.ts";
import { figure2Scenario } from "../verification/scenarios/figure-2.ts";

mutantsAreFound(figure2Mutants, [figure2Scenario]);
