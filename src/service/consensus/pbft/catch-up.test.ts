import { describe, expect, it } from "vitest";
import { digestOf, liar, orderOf, PbftScript, signed } from "../../../../test/support/pbft-script.ts";

const x = signed(8, { client: 8, timestamp: 1, operation: "x" });
const digest = digestOf([x]);

/** Replicas 0 and 1 execute x with the liar's votes, and sign a checkpoint. Replica 2 gets none of it, and leaves the view. */
const withoutReplicaTwo = (): PbftScript => {
  const script = new PbftScript(1);
  script.request(0, x);
  for (const to of [0, 1]) {
    script.lie(to, { kind: "prepare", order: orderOf(liar, 0, x) });
    script.lie(to, { kind: "commit", view: 0, sequence: 1, digest });
  }
  script.request(2, x);
  script.fire("suspect", [2]);
  script.passAll(({ to }) => to !== 2);
  expect(script.executed).toEqual([["1:x"], ["1:x"], []]);
  return script;
};

describe("a replica that has left its view alone catches up", () => {
  it("if one of the two replicas that executed a batch restarts from the checkpoint after it", () => {
    const script = withoutReplicaTwo();
    script.restart(1);
    script.heal();
    expect(script.executed[2]).toEqual(["1:x"]);
  });

  it.each([
    ["another digest for that checkpoint", [1]],
    ["many later checkpoints", [2, 3, 4, 5, 6]],
  ])("if the only proof has the liar's signature, and the liar also signs %s", (_lie, sequences) => {
    const script = withoutReplicaTwo();
    const { body } = script.seen("checkpoint")[0]!.checkpoint;
    for (const to of [0, 1]) script.lie(to, { kind: "checkpoint", checkpoint: signed(liar, body) });
    for (const sequence of sequences)
      script.lie(2, { kind: "checkpoint", checkpoint: signed(liar, { sequence, digest: "invented" }) });
    script.heal();
    const reports = script.inFlight.flatMap(({ from, body }) => (from === 2 && body.kind === "progress" ? body : []));
    expect(reports.at(-1)!.progress).toMatchObject({ stable: 1, executed: 1 });
  });
});
