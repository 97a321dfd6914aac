import { machineText, option } from "../../support/options.ts";
import { etcdName } from "../etcd.ts";
import { chooseRows } from "./choose-rows.ts";
import { type Comparison, compare, comparisonTable } from "./compare.ts";

const refuse = (why: string): number => {
  console.error(why);
  return 64;
};

/** Measures and prints the rows that `--rows` names. Returns the exit code. */
export const runRows = async (directory: string): Promise<number> => {
  const chosen = chooseRows(option("rows") ?? "");
  if (typeof chosen === "string") return refuse(chosen);
  const [seconds, rounds] = [Number(option("seconds") ?? 10), Number(option("rounds") ?? 3)];
  if (!(Number.isFinite(seconds) && seconds > 0)) return refuse("--seconds must be a number above 0.");
  if (!(Number.isSafeInteger(rounds) && rounds > 0)) return refuse("--rounds must be a whole number from 1.");
  const only = option("only");
  if (only !== undefined && only !== "etcd" && only !== "quorate") return refuse("--only takes etcd or quorate.");
  const etcd = only === "quorate" ? undefined : etcdName();
  if (etcd === undefined && only !== "quorate")
    return refuse("etcd is not on PATH: name it with --etcd PATH, or leave it out with --only quorate.");
  const json = process.argv.includes("--json");
  const keepsData = process.argv.includes("--keep");
  if (!json) console.log(machineText());
  const comparisons: Comparison[] = [];
  for (const row of chosen) {
    comparisons.push(
      await compare(row, { directory, seconds, rounds, etcd, measuresQuorate: only !== "etcd", keepsData }),
    );
    if (!json) console.log(`\n${comparisonTable(comparisons.at(-1)!)}`);
  }
  const report = { node: process.version, comparisons, tables: comparisons.map(comparisonTable), measurements: [] };
  if (json) console.log(JSON.stringify(report, null, 2));
  return comparisons.some(({ columns }) => columns.some(({ failure }) => failure !== undefined)) ? 1 : 0;
};
