// Appends two long records at once. The form with promises writes 512 KiB at a time, and the other one all at once.
import fs from "node:fs";
import { promisify } from "node:util";

const append = process.argv[2] === "promises" ? fs.promises.appendFile : promisify(fs.appendFile);
await Promise.all(["a", "b"].map((letter) => append("/data/log", `${letter.repeat(600_000)}\n`)));
