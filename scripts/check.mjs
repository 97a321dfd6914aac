// `npm run check`: every gate, without the tests.
import { runStages } from "./test/stages.mjs";

await runStages(["install", "build", "types", "lint", "style", "unused", "docs", "api", "package"]);
