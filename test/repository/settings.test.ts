import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { dialDefinitions } from "../../src/tools/simulator/scenario/settings.ts";

it("the settings have the defaults that docs/verify/faults.md lists", () => {
  const rows = [...readFileSync("docs/verify/faults.md", "utf8").matchAll(/^\| (`.*`) \| ([\d., ]+) \|/gm)];
  const listed = rows.flatMap(([, names, values]) =>
    names!.match(/\w+/g)!.map((name, at) => [name, { default: Number(values!.split(", ")[at]!.replace(",", "")) }]),
  );
  expect(listed).toHaveLength(11);
  expect(dialDefinitions).toMatchObject(Object.fromEntries(listed));
});
