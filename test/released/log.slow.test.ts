import { expect, it } from "vitest";
import { logOfIncident } from "./log-incident.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease, releasedLines } from "./release.ts";

it("an incident leaves the log lines that it left in the previous release, with their time, level and replica", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  const lines = await logOfIncident(cluster, "current");
  const missing = releasedLines(previousRelease, "log-lines.txt").filter((line) => !lines.includes(line));
  expect(missing, lines.join("\n")).toEqual([]);
});
