// Every combination of a few senders, views, parents and certificates. A random liar meets only some of them.
import { expect, it } from "vitest";
import { manualHost } from "../../../../../test/support/manual-host.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import { type Block, genesisQC, type QuorumCertificate } from "./blocks.ts";
import { hotStuffLog } from "./hotstuff.setup.ts";
import type { HotStuffMessage } from "./hotstuff-types.ts";

const nodes = [0, 1, 2, 3, 4, 5, 6];
const voters = [1, 2, 3, 4, 5];

/** The blocks of the views 1 to 4, each on top of the one before. The index of a certificate is its view. */
const chain: Block<string>[] = [];
const certificates: QuorumCertificate[] = [genesisQC];
for (const view of [1, 2, 3, 4]) {
  chain.push({ view, command: `command ${view}`, parent: certificates.at(-1)!.block });
  const body = { view, block: simulatedDigest(chain.at(-1)) };
  certificates.push({ ...body, votes: voters.map((signer) => ({ signer, body, proof: new Uint8Array([1]) })) });
}

/** Whether a replica that is in view 3, and locked on the block of view 1, votes for a proposal. */
const votesFor = (from: number, block: Block<string>, qc: QuorumCertificate, fetched = chain.slice(0, qc.view)) => {
  const host = manualHost(hotStuffLog(), {
    nodes,
    authenticator: { sign: (body) => ({ signer: 0, body }), verify: ({ proof }) => (proof as Uint8Array).length > 0 },
  });
  const kindsAfter = (m: HotStuffMessage<string>): readonly string[] => {
    host.deliver("blocks", from, m);
    host.gate.advance(host.frames.at(-1)!.position);
    return host.messages.splice(0).map(({ body }) => (body as HotStuffMessage<string>).kind);
  };
  host.machine.boot();
  kindsAfter({ kind: "branch", blocks: chain.slice(0, 2), qc: certificates[2]! });
  const kinds = kindsAfter({ kind: "proposal", block, qc });
  return (kinds.includes("fetch") ? kindsAfter({ kind: "branch", blocks: fetched, qc }) : kinds).includes("vote");
};

it("a replica votes exactly for the block of its view's leader, on a certified older parent that its lock allows", () => {
  const voted: string[] = [];
  for (const qc of certificates)
    for (const [parentView, { block: parent }] of certificates.entries())
      for (const view of [2, 3, 4, 5, 6])
        for (const from of [view, view - 1])
          if (votesFor(from, { view, command: "new", parent }, qc))
            voted.push(`p${from} in view ${view} on ${parentView} with certificate ${qc.view}`);
  expect(voted).toEqual([
    "p3 in view 3 on 1 with certificate 1",
    "p3 in view 3 on 2 with certificate 2",
    "p4 in view 4 on 3 with certificate 3",
    "p5 in view 5 on 4 with certificate 4",
  ]);
});

const qc = certificates[4]!;
const block = { view: 5, command: "new", parent: qc.block };
const [first, ...rest] = qc.votes;

it.each([
  ["is missing", []],
  ["repeats another", [rest[0]!]],
  ["is a stranger's", [{ ...first!, signer: nodes.length }]],
  ["is forged", [{ ...first!, proof: new Uint8Array([]) }]],
  ["is for another view", [{ ...first!, body: { ...first!.body, view: 3 } }]],
  ["is for another block", [{ ...first!, body: { ...first!.body, block: "other" } }]],
])("a replica does not vote if one vote of the certificate %s", (_flaw, votes) => {
  expect(votesFor(5, block, { ...qc, votes: [...votes, ...rest] })).toBe(false);
});

it.each([0, 1, 2, 3])("a replica does not vote if block %i of the fetched branch was replaced, or is missing", (at) => {
  expect(votesFor(5, block, qc, chain.with(at, { ...chain[at]!, command: "other" }))).toBe(false);
  // It has the first two blocks already.
  expect(votesFor(5, block, qc, chain.toSpliced(at, 1))).toBe(at === 0);
});
