import { readFileSync } from "node:fs";
import writeFile from "write-file-atomic";
import { serve } from "./serve.mjs";

const notes = "x".repeat(20_000);

serve(async (action, round) => {
  if (action === "save") await writeFile("/data/settings.json", JSON.stringify({ round, notes }));
  else return JSON.parse(readFileSync("/data/settings.json", "utf8")).round;
});
