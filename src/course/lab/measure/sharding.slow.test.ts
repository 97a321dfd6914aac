import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { shardedThroughput } from "./sharding.ts";

it("the sharding README states the throughput that is measured", () => {
  const [table] = shardedThroughput.measure({ groups: 8, replicas: 3, costMs: 10 } as never);
  const readme = readFileSync(new URL("../../textbook/sharding/README.md", import.meta.url), "utf8");
  expect(readme.match(/^\| \d.*$/gm)).toEqual(table!.rows.map((row) => `| ${row.join(" | ")} |`));
});
