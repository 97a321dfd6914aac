import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";
import { namedIsDrawn } from "./named-is-drawn.ts";

/** Bugs whose verdicts name something outside the causal past of the event that their property reports. */
const hard = ["figure-8", "trusts-predecessor", "sessions-not-in-snapshot", "new-view-forgets"];

namedIsDrawn(
  knownBugs().filter(
    ({ name, scenario }, at) => hard.includes(name) || (at % 12 === 0 && !scenario.startsWith("service/")),
  ),
);
