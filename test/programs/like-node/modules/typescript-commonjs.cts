import path = require("node:path");
import { named } from "./parts/legacy.cjs";

const name: string = path.basename(__filename);
console.log(name, named, require.main === module);
import("./parts/quick.mjs").then(() => console.log("imported"));
