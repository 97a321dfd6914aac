import { describe, expect, it } from "vitest";
import { forSeeds } from "../../../../test/support/for-seeds.ts";
import { type HashReports, isHashedAt, noReports, ownHash, peerHash } from "./hash-reports.ts";

const at = (index: number, hash: number) => ({ index, hash });

describe("hash reports", () => {
  it("hash reports detect divergence, whichever report arrives first", () => {
    const early: HashReports = noReports();
    ownHash(early, 8, 1);
    expect(peerHash(early, 2, at(8, 9), 8)).toEqual({ peer: 2, index: 8, own: 1, peers: 9 });
    const late: HashReports = noReports();
    expect(peerHash(late, 2, at(8, 9), 3)).toBe(null);
    expect(ownHash(late, 4, 5)).toEqual([]);
    expect(ownHash(late, 8, 1)).toEqual([{ peer: 2, index: 8, own: 1, peers: 9 }]);
    expect([early.divergedAt, late.divergedAt]).toEqual([8, 8]);
  });

  it("each difference is reported once, in any order of own hashes and reports", () => {
    forSeeds(20, (draw) => {
      const reports: HashReports = noReports();
      const differing = [2, 3, 5, 8];
      const found: number[] = [];
      let own = 0;
      let peers = 0;
      while (own < 9 || peers < 9) {
        const isOwn = peers === 9 || (own < 9 && draw.chance("own", 0.5));
        const differences = isOwn
          ? ownHash(reports, ++own, 0)
          : [peerHash(reports, 1, at(++peers, Number(differing.includes(peers))), own)];
        found.push(...differences.flatMap((difference) => difference?.index ?? []));
      }
      expect([found, reports.ahead]).toEqual([differing, []]);
    });
  });

  it("hash reports are due at indexes that are powers of two, and later at a fixed interval", () => {
    const indexes = Array.from({ length: 3_100 }, (_, index) => index + 1);
    expect(indexes.filter((index) => isHashedAt(index, 1_000))).toEqual([
      8, 16, 32, 64, 128, 256, 512, 1_000, 2_000, 3_000,
    ]);
    expect(indexes.slice(0, 20).filter((index) => isHashedAt(index, 6))).toEqual([6, 12, 18]);
  });

  it("no divergence is reported for equal hashes, or for an index that this replica skipped", () => {
    const reports: HashReports = noReports();
    ownHash(reports, 8, 1);
    expect(reports.comparedAt).toBe(undefined);
    expect(peerHash(reports, 2, at(8, 1), 8)).toBe(null);
    expect(reports.comparedAt).toBe(8);
    expect(peerHash(reports, 2, at(4, 7), 8)).toBe(null);
    expect(peerHash(reports, 2, at(12, 7), 8)).toBe(null);
    expect(ownHash(reports, 16, 3)).toEqual([]);
    expect([reports.comparedAt, reports.divergedAt]).toEqual([8, null]);
  });

  it("the first divergent index is kept, in bounded memory", () => {
    const reports: HashReports = noReports();
    for (let index = 1; index <= 1_000; index++) {
      ownHash(reports, index, index);
      peerHash(reports, 1, at(index + 10_000, 0), index);
    }
    expect(reports.own.size).toBeLessThan(100);
    expect(reports.ahead.length).toBeLessThan(300);
    expect(peerHash(reports, 1, at(990, 0), 1_000)).not.toBe(null);
    expect(peerHash(reports, 1, at(999, 0), 1_000)).not.toBe(null);
    expect(reports.divergedAt).toBe(990);
  });
});
