import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds } from "../../../../../test/support/scale.ts";
import { equal, type Signed } from "../../../../model/index.ts";
import { signSymbolically, verifySymbolically } from "../adversary.ts";
import { Dice } from "./dice.ts";
import { forge } from "./forgery.ts";
import { Knowledge } from "./knowledge.ts";
import { isSigned, mapChildren, placesOf, rootOf } from "./message-parts.ts";
import { digestOf } from "./mutations.ts";

const traitor = 3;
const voteOf = (signer: number, view: number, block: string) => signSymbolically(signer, { view, block });
const certificateOf = (view: number, block: string) => ({
  view,
  block,
  votes: [0, 1, traitor].map((signer) => voteOf(signer, view, block)),
});
const proposalOf = (view: number, items: readonly string[], justify: ReturnType<typeof certificateOf>) => ({
  kind: "proposal",
  header: signSymbolically(traitor, { view, parent: justify.block, digest: digestOf(items) }),
  items,
  justify,
});
type Proposal = ReturnType<typeof proposalOf>;

const own = proposalOf(7, ["x", "y"], certificateOf(6, "b6"));
const seen: readonly unknown[] = [
  { kind: "certified", certificate: certificateOf(2, "b2") },
  ...[0, 2].map((signer) => ({ kind: "vote", vote: voteOf(signer, 5, "hidden") })),
  { kind: "tables", byName: new Map([["a", voteOf(1, 1, "b1")]]), all: new Set([voteOf(2, 1, "b1")]) },
  own,
];

const knowing = (bodies: readonly unknown[]): Knowledge => {
  const knowledge = new Knowledge([traitor]);
  for (const body of bodies) knowledge.learn({ channel: 0, keys: null, body });
  return knowledge;
};

const lieOf = (body: unknown, knowledge: Knowledge, seed: number): unknown =>
  forge(body, { dice: new Dice(seed), knowledge, n: 4, spares: () => false }).body;

const signaturesIn = (body: unknown): readonly Signed<unknown>[] =>
  placesOf(body).flatMap((parts) => parts.map(({ value }) => value).filter(isSigned));

describe("a forgery", () => {
  it("never has a valid signature of a correct process that was not seen, even if it builds on earlier lies", () => {
    const knowledge = knowing(seen);
    const genuine = seen.flatMap(signaturesIn);
    const bodies = [...seen];
    let invalid = 0;
    for (const seed of fixedAndFreshSeeds(2_000, 0)) {
      const lie = lieOf(bodies[seed % 2 === 0 ? seed % seen.length : bodies.length - 1], knowledge, seed);
      bodies.push(lie);
      knowledge.learn({ channel: 0, keys: null, body: lie });
      const foreign = signaturesIn(lie).filter(({ signer }) => signer !== traitor);
      invalid += foreign.filter((one) => !verifySymbolically(one)).length;
      expect(foreign.filter((one) => verifySymbolically(one) && !genuine.some((known) => equal(known, one)))).toEqual(
        [],
      );
    }
    expect(invalid).toBeGreaterThan(100);
  });

  const knowledge = knowing(seen);
  const lies = Array.from({ length: 3_000 }, (_, seed) => lieOf(own, knowledge, seed) as Proposal);
  const withVotes = (...signers: readonly number[]) => ({
    ...own,
    justify: { ...own.justify, votes: signers.map((signer) => voteOf(signer, 6, "b6")) },
  });
  const hidden = { view: 5, block: "hidden", votes: [0, 2, traitor].map((signer) => voteOf(signer, 5, "hidden")) };

  it.each<[string, unknown]>([
    ["has other content, with its digest, signed again", proposalOf(7, ["y"], own.justify)],
    ["extends an older certificate, and names it as the parent", proposalOf(7, own.items, certificateOf(2, "b2"))],
    ["has a certificate that was assembled from single votes", proposalOf(7, own.items, hidden)],
    ["is for the next view", proposalOf(8, own.items, own.justify)],
    ["lacks a vote", withVotes(0, traitor)],
    ["repeats one vote", withVotes(traitor, traitor, traitor)],
    ["has its votes in another order", withVotes(traitor, 1, 0)],
  ])("can be a proposal that %s", (_what, wanted) => {
    expect(lies.some((lie) => equal(lie, wanted))).toBe(true);
  });
});

it("the traitors' memory is bounded, and keeps the first and the latest values", () => {
  const knowledge = knowing(Array.from({ length: 2_000 }, (_, view) => ({ kind: "vote", vote: voteOf(0, view, "b") })));
  const views = knowledge.alternativesTo({ name: "view", value: 0 });
  expect(views).toHaveLength(24);
  expect([views[0], views.at(-1)]).toEqual([0, 1_999]);
  expect(knowledge.sign(0, { view: 1_999, block: "b" })).toBeDefined();
  expect(knowledge.sign(0, { view: 500, block: "b" })).toBeUndefined();
});

it("a copy of a part is no change, so that a lie doesn't depend on which values are one object", () => {
  const vote = voteOf(0, 1, "a");
  expect(mapChildren(rootOf(vote), ({ value }) => structuredClone(value))).toBe(vote);
});
