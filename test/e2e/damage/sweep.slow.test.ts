import { expect, it } from "vitest";
import { firstSeed, isCampaign } from "../../support/scale.ts";
import { expectedKinds, type Sample, sweep } from "./sweep.ts";

const everyPlace: Sample = { stride: 1, offset: 0, clustersMax: Number.POSITIVE_INFINITY };
/** The stride is prime, so that each round of the rotation has other places. */
const somePlaces: Sample = { stride: 7, offset: firstSeed, clustersMax: 36 };

it("cuts, removals and flipped bits on one replica lose nothing while another one lags, and heal", async () => {
  const { count, clusters, kinds } = await sweep(isCampaign ? everyPlace : somePlaces);
  console.log(`${count} damaged directories, ${clusters} clusters`);
  expect(kinds).toEqual(expect.arrayContaining(expectedKinds));
});
