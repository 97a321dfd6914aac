import fs from "node:fs";
import { attempt } from "./parts/attempt.mjs";

for (const folder of ["empty", "full", "other"]) fs.mkdirSync(folder);
for (const file of ["one", "two", "full/three"]) fs.writeFileSync(file, file);
const pairs = ["one two", "two two", "two empty", "empty two", "other full", "full full/in", "full empty", "two new/"];
for (const pair of pairs) await attempt(() => fs.renameSync(...pair.split(" ")));
console.log(fs.readFileSync("two", "utf8"), fs.readdirSync("empty"), fs.existsSync("one"));
