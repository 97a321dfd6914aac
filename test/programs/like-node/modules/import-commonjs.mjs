import legacy, { change, named } from "./parts/legacy.cjs";
import { readFileSync } from "node:fs";
import fs from "fs";
import EventEmitter, { once } from "node:events";

change();
console.log(named, legacy.named, readFileSync === fs.readFileSync, once === EventEmitter.once);
