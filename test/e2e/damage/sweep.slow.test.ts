import { expect, it } from "vitest";
import { expectedKinds, sweep } from "./sweep.ts";

it("damage of each kind to one replica loses nothing while another one lags, and heals", async () => {
  expect((await sweep(37, 12)).kinds).toEqual(expect.arrayContaining(expectedKinds));
});

it("each cut, removal and flipped bit on one replica loses nothing while another one lags, and heals", async () => {
  const { count, clusters, kinds } = await sweep(1, Number.POSITIVE_INFINITY);
  console.log(`${count} damaged directories, ${clusters} clusters`);
  expect(kinds).toEqual(expect.arrayContaining(expectedKinds));
});
