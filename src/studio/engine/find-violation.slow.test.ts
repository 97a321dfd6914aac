import { expect, it } from "vitest";
import { Engine } from "./engine.ts";
import { plainRequest } from "./run-request.ts";

it("a search tries 1,000 runs, and ends after 10 seconds", async () => {
  const request = { ...plainRequest("broadcast/best-effort"), set: { n: 2 } };
  const runsAfter = async (laterMs: number, runs?: number): Promise<number> => {
    let readings = 0;
    // The first two readings start the limits of searching and of shrinking.
    const engine = new Engine("test", () => (readings++ < 2 ? 0 : laterMs));
    return (await engine.answers.find({ request, ...(runs && { runs }) })).runs;
  };
  expect(await runsAfter(9_999)).toBe(1_000);
  expect(await runsAfter(10_001, 50)).toBeLessThan(50);
});
