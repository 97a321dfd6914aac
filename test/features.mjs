// The features of the project. Their tests, the fast tests and the cheap ones form the core, which runs for every change.
//
// Each feature names tests in which it `works`, and tests in which it finds a fault or `refuses`. A string is `FILE`, or
// `FILE: WORDS` for each test whose full name contains the words. A string that selects no test fails the run.
//
// `npm run quick` runs a feature's tests after a change to one of its `sources`. Each is the beginning of a path, in which
// `*` matches any text. Every file in src belongs to a feature.
//
// Name the cheapest tests that check different behaviours, and leave repetitions to the rotation. A selected test must
// not depend on one that is not selected. Fast tests are named too, so that renaming a file can't drop a feature.
import { course } from "./features/course.mjs";
import { programs } from "./features/programs.mjs";
import { releases } from "./features/releases.mjs";
import { repository } from "./features/repository.mjs";
import { service } from "./features/service.mjs";
import { studio } from "./features/studio.mjs";
import { tools } from "./features/tools.mjs";

export const features = { ...course, ...tools, ...programs, ...service, ...releases, ...studio, ...repository };
