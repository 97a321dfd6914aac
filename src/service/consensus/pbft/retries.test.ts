// The reply cache has no record of an evicted client or of an `ahead` reply, so such a request can wait again although
// its batch is executed.
import { describe, expect, it } from "vitest";
import { changeOf, correct, digestOf, liar, PbftScript, signed } from "../../../../test/support/pbft-script.ts";

const x = signed(8, { client: 8, timestamp: 1, operation: "x" });
const y = signed(9, { client: 9, timestamp: 1, operation: "y" });
const z = signed(7, { client: 7, timestamp: 3, operation: "z" });
const ahead = signed(6, { client: 6, timestamp: 50, operation: "ahead" });

const everywhere = (...replies: string[]): string[][] => correct.map(() => replies);

/** Replicas that remember one client, and have executed each request in a batch of its own. */
const afterExecuting = (requests: readonly (typeof x)[]): PbftScript => {
  const script = new PbftScript(100, 1);
  for (const request of requests) {
    script.request(0, request);
    script.passAll();
  }
  script.takeReplies();
  return script;
};

describe("a request whose batch was executed before a view change", () => {
  it.each([
    { retried: x, reply: "8:forgotten" },
    { retried: ahead, reply: "6:ahead" },
  ])("is ordered again by the new primary, and answered with $reply", ({ retried, reply }) => {
    const script = afterExecuting([x, y, ahead]);
    for (const node of [1, 2]) script.request(node, retried);
    script.inFlight.length = 0;
    script.fire("suspect");
    script.passAll();
    expect(script.takeReplies()).toEqual(everywhere(reply));
    expect(script.executed).toEqual(everywhere("1:x", "2:y"));
  });

  it("does not block other clients if a liar replays it and lets its own view time out", () => {
    const script = afterExecuting([x, y]);
    // Replicas 1 and 2 follow the liar into view 3. The test signs their view changes.
    const prepared = [1, 2].map((sequence) => {
      const digest = digestOf([[x], [y]][sequence - 1]);
      const vote = (signer: number, phase: "pre-prepare" | "prepare") =>
        signed(signer, { phase, view: 0, sequence, digest });
      return { order: vote(0, "pre-prepare"), prepares: [vote(1, "prepare"), vote(2, "prepare")] };
    });
    const changes = [1, 2, liar].map((signer) => signed(signer, changeOf(3, { prepared }).body));
    const orders = prepared.map(({ order }) => signed(liar, { ...order.body, view: 3 }));
    for (const to of correct) {
      script.lie(to, { kind: "request", request: x });
      script.lie(to, { kind: "new-view", newView: signed(liar, { view: 3, changes, orders }) });
    }
    script.passAll();
    script.fire("suspect");
    script.passAll();
    script.request(0, z);
    script.passAll();
    expect(script.executed).toEqual(everywhere("1:x", "2:y", "4:z"));
  });
});

describe("a request whose batch a state transfer skips", () => {
  /** Replica `behind` has the first request waiting. It misses all batches, and installs their checkpoint. */
  const afterTransfer = (behind: number, requests: readonly (typeof x)[], clientsMax: number): PbftScript => {
    const script = new PbftScript(requests.length, clientsMax);
    const others = correct.filter((node) => node !== behind);
    script.request(behind, requests[0]!);
    for (const [at, request] of requests.entries()) {
      script.request(0, request);
      const vote = { view: 0, sequence: at + 1, digest: digestOf([request]) };
      for (const to of others) {
        script.lie(to, { kind: "prepare", order: signed(liar, { phase: "prepare", ...vote }) });
        script.lie(to, { kind: "commit", ...vote });
      }
      script.passAll(({ to }) => to !== behind);
    }
    const { checkpoint } = script.seen("checkpoint")[0]!;
    for (const to of correct) script.lie(to, { kind: "checkpoint", checkpoint: signed(liar, checkpoint.body) });
    script.passAll(({ body }) => body.kind === "checkpoint");
    script.inFlight.length = 0;
    script.takeReplies();
    script.heal();
    return script;
  };

  it("does not make a backup suspect the primary if its client was evicted", () => {
    const script = afterTransfer(2, [x, y], 1);
    script.fire("suspect");
    expect(script.seen("view-change")).toEqual([]);
    script.request(0, z);
    script.passAll();
    expect(script.executed[2]).toEqual(["3:z"]);
  });

  it("is ordered again by the primary if the checkpoint has no record of it", () => {
    const script = afterTransfer(0, [ahead, y], 2);
    expect(script.takeReplies()).toEqual(everywhere("6:ahead"));
  });
});

it("a request that a liar shows to one backup alone reaches the primary", () => {
  const script = afterExecuting([]);
  script.lie(1, { kind: "request", request: x });
  script.passAll();
  expect(script.executed).toEqual(everywhere("1:x"));
});
