import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { isCampaign } from "../support/scale.ts";

/** A lesson takes ten seconds in a browser, so outside the campaign a suite takes every twelfth one, from `first` on. */
export const lessonSample = (first: number) => lessons.filter((_, at) => isCampaign || at % 12 === first);
