import { expect, it } from "vitest";
import { quorateHere } from "./command.ts";

it.each(["consensus/paxos --runs 4000", "links/perfect --nodes crash-recovery --runs 4000"])(
  "run %s gives the same report with any number of workers",
  async (command) => {
    const report = (workers: string) => quorateHere(["run", ...command.split(" "), "--workers", workers, "--json"]);
    const alone = await report("1");
    expect(JSON.parse(alone.stdout).runs).toBe(4_000);
    expect(await report("3")).toEqual(alone);
  },
);
