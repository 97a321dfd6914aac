// `npm test`: installs, builds and runs the everyday checks. `npm test -- STAGE…` runs only the named stages.
import { everydayStages, runStages } from "./test/stages.mjs";

const named = process.argv.slice(2);
await runStages(named.length > 0 ? named : everydayStages);
