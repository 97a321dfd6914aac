import { describe, expect, it } from "vitest";
import { refutations, storedSeeds, violatedAt } from "./refutations.ts";

describe("the stored runs of the matrix, which `npm run renew` finds again", () => {
  const cells = refutations();

  it.each(cells.map((cell) => [cell.key, cell] as const))("%s is violated", (_key, cell) => {
    expect(cell.seed === undefined ? undefined : violatedAt(cell, cell.seed)).toBeDefined();
  });

  it("each stored seed belongs to a cell", () => {
    expect(Object.keys(storedSeeds).filter((stored) => !cells.some(({ key }) => key === stored))).toEqual([]);
  });
});
