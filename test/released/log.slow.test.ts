import { expect, it } from "vitest";
import { logOfIncident } from "./log-incident.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasedLines } from "./release.ts";

it("an incident leaves the log lines that it left in 0.5.0, with their time, level and replica", async () => {
  await using cluster = await MixedCluster.of("0.5.0", "key-value");
  const lines = await logOfIncident(cluster, "current");
  const missing = releasedLines("0.5.0", "log-lines.txt").filter((line) => !lines.includes(line));
  expect(missing, lines.join("\n")).toEqual([]);
});
