// `npm run check`: the gates without the tests, except the one for C, which needs clang.
import { refuse } from "./build/setup.mjs";
import { runStages } from "./test/stages.mjs";

if (process.argv.length > 2) refuse(64, "this takes no arguments. To run single stages: npm test -- STAGE…");
await runStages(["install", "build", "types", "lint", "style", "unused", "docs", "api", "package"]);
