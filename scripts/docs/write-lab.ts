// `npm run renew` regenerates these pages, and tests check that they are current:
// - docs/learn/course.md, from src/course/lab/syllabus;
// - docs/reference/scenarios.md, from what `quorate lab --json` prints;
// - docs/reference/known-bugs.md, from the known bugs.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { coursePage } from "./course-page.ts";
import { knownBugsPage } from "./known-bugs-page.ts";
import { lab, scenariosPage } from "./lab-pages.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const scenarios = lab();
writeFileSync(join(root, "docs", "learn", "course.md"), coursePage());
writeFileSync(join(root, "docs", "reference", "scenarios.md"), scenariosPage(scenarios));
writeFileSync(join(root, "docs", "reference", "known-bugs.md"), knownBugsPage());
console.log(`docs:lab: ${scenarios.length} scenarios`);
