import type { TimedExamples } from "../../textbook/timed-example.setup.ts";
import { topics } from "../index.ts";

/** The example run that is shown first for each scenario that has no story. */
export const timedExamples: TimedExamples = Object.assign({}, ...topics.map(({ examples }) => examples));
