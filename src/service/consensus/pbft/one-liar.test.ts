import { describe, expect, it } from "vitest";
import {
  certificateOf,
  changeOf,
  codes,
  correct,
  digestOf,
  liar,
  orderOf,
  PbftScript,
  signed,
} from "../../../../test/support/pbft-script.ts";
import type { ViewChange } from "./messages.ts";

const x = signed(8, { client: 8, timestamp: 1, operation: "x" });
const y = signed(9, { client: 9, timestamp: 1, operation: "y" });

/** Replicas 1 and 2 ask for view 1. With one more view change, replica 1 begins it. */
const beforeViewOne = (script = new PbftScript()): PbftScript => {
  for (const node of [1, 2]) script.request(node, y);
  script.fire("suspect", [1, 2]);
  script.pass(2, 1, "view-change", 1);
  return script;
};

describe("PBFT is safe with one liar", () => {
  it("stays safe if commits from two different views would add up to a quorum", () => {
    const script = new PbftScript();
    // View 0: x is prepared at replica 0 only.
    script.request(0, x);
    script.pass(0, 2, "pre-prepare", 0);
    script.pass(2, 0, "prepare", 0);
    script.lie(0, { kind: "prepare", order: orderOf(liar, 0, x) });
    script.lie(0, { kind: "commit", view: 0, sequence: 1, digest: digestOf([x]) });
    // View 1: y is prepared at replica 1 only.
    beforeViewOne(script).lie(1, { kind: "view-change", change: changeOf(1) });
    script.pass(1, 2, "new-view", 1);
    script.pass(1, 2, "pre-prepare", 1);
    script.pass(2, 1, "prepare", 1);
    script.lie(1, { kind: "prepare", order: orderOf(liar, 1, y) });
    // View 2: x is prepared at replica 2 only. Its commit reaches replica 0 before the new view does.
    script.fire("suspect", [1, 2]);
    for (const from of [1, 2]) script.pass(from, 0, "view-change", 2);
    script.pass(0, 2, "view-change", 2);
    script.lie(2, { kind: "view-change", change: changeOf(2) });
    script.pass(2, 1, "new-view", 2);
    script.pass(1, 2, "fetch-batch");
    script.pass(2, 1, "batch");
    script.pass(1, 2, "prepare", 2);
    script.lie(2, { kind: "prepare", order: orderOf(liar, 2, x) });
    script.pass(2, 0, "commit", 2);
    script.lie(0, { kind: "executed", sequence: 1, digest: "anything" });
    // View 3: y has the latest certificate in this quorum.
    script.fire("suspect", [1]);
    script.pass(1, 0, "view-change", 3);
    script.lie(0, { kind: "view-change", change: changeOf(3) });
    const changes = script.seen("view-change").flatMap(({ change }) => (change.body.view === 3 ? change : []));
    const newView = signed(liar, { view: 3, changes: [...changes, changeOf(3)], orders: [orderOf(liar, 3, y)] });
    for (const to of correct) script.lie(to, { kind: "new-view", newView });
    script.passAll();
    expect(script.executed).toEqual(correct.map(() => ["1:y"]));
  });

  it("a backup prepares no forged batch if the liar sends it again while the backup fetches another one", () => {
    const script = new PbftScript();
    const forged = signed(liar, x.body);
    const changes = [1, 2, liar].map((signer) => signed(signer, changeOf(3).body));
    script.lie(0, { kind: "new-view", newView: signed(liar, { view: 3, changes, orders: [] }) });
    script.lie(0, { kind: "pre-prepare", order: orderOf(liar, 3, forged), batch: [forged] });
    const executed = { kind: "executed", sequence: 1, digest: digestOf([y]) } as const;
    script.inFlight.push(...[1, 2].map((from) => ({ from, to: 0, body: executed })));
    script.passAll(({ body }) => body === executed);
    script.lie(0, { kind: "batch", sequence: 1, batch: [forged] });
    expect(script.seen("prepare")).toEqual([]);
    script.lie(0, { kind: "batch", sequence: 1, batch: [y] });
    expect(script.executed[0]).toEqual(["1:y"]);
  });

  it("a primary sends its new-view message only after its writes are durable", () => {
    const script = beforeViewOne();
    script.stalledDisks.add(1);
    script.lie(1, { kind: "view-change", change: changeOf(1) });
    expect(script.seen("new-view")).toHaveLength(0);
    script.stalledDisks.clear();
    script.fire("progress");
    expect(script.seen("new-view")).toHaveLength(1);
  });
});

describe("PBFT is live with one liar", () => {
  it.each([false, true])(
    "stays live if only the liar holds a batch's certificate and reveals it one view late (restarts: %s)",
    (restarts) => {
      const script = new PbftScript();
      script.request(0, x);
      script.pass(0, 1, "pre-prepare", 0);
      script.request(0, y);
      script.passAll(({ body }) => "order" in body && body.order.body.sequence === 2);
      // View 1 orders an empty batch in place of x, and times out.
      script.fire("suspect");
      script.passAll(({ body }) => body.kind === "view-change" || body.kind === "new-view");
      script.fire("suspect");
      if (restarts) for (const node of correct) script.restart(node);
      script.lie(2, { kind: "view-change", change: changeOf(2, { prepared: [certificateOf(x)] }) });
      script.heal();
      expect(script.executed).toEqual(correct.map(() => ["1:x", "2:y"]));
    },
  );

  it("stays live if only the liar holds a checkpoint's proof and reveals it after the other replicas restart", () => {
    const script = new PbftScript(1);
    script.request(0, x);
    script.passAll(({ body }) => body.kind !== "checkpoint");
    const proof = script.seen("checkpoint").map(({ checkpoint }) => checkpoint);
    script.inFlight.length = 0;
    for (const node of correct) script.restart(node);
    script.lie(1, { kind: "view-change", change: changeOf(1, { stable: proof[0]!.body, proof }) });
    for (const node of correct) script.request(node, y);
    script.heal();
    expect(script.executed).toEqual(correct.map(() => ["1:x", "2:y"]));
    const logs = script.disks.flatMap((disk) => [...disk.values()].flatMap((module) => [...module.logs.values()]));
    expect(
      logs.flatMap(({ entries }) => entries),
      "a stable checkpoint frees the logs",
    ).toEqual([]);
  });

  const certificate = certificateOf(x);
  const stable = { sequence: 100, digest: "state" };
  it.each<[string, Partial<ViewChange>]>([
    ["repeated certificates", { prepared: [certificate, certificate] }],
    ["repeated prepares", { prepared: [{ ...certificate, prepares: [...certificate.prepares, orderOf(1, 0, x)] }] }],
    ["repeated checkpoints", { stable, proof: [0, 1, 2, 2].map((signer) => signed(signer, stable)) }],
    ["a proof of the initial state", { proof: [signed(liar, stable)] }],
    ["a digest of the initial state", { stable: { sequence: 0, digest: "padding" } }],
  ])("a new view leaves out the liar's view-change message if it is padded with %s", (_padding, fields) => {
    const script = beforeViewOne();
    script.lie(1, { kind: "view-change", change: changeOf(1, fields) });
    script.passAll();
    expect(script.seen("new-view")[0]!.newView.body.changes.map(({ signer }) => signer)).not.toContain(liar);
  });

  it("stays live if the liar replays old checkpoints to a lagging replica", () => {
    const script = new PbftScript();
    for (const signer of [0, 1, liar])
      for (const sequence of signer === 0 ? [500, 100, 200, 300, 400] : [500])
        script.lie(2, { kind: "checkpoint", checkpoint: signed(signer, { sequence, digest: "state" }) });
    script.fire("progress", [2]);
    expect(script.seen("progress").at(-1)!.progress.stable).toBe(500);
  });

  it("if the liar forwards a request that is authenticated only by MACs, the primary does not order it", () => {
    const script = new PbftScript();
    for (const request of [{ ...x, proof: codes }, y]) script.lie(0, { kind: "request", request });
    expect(script.seen("pre-prepare").map(({ batch }) => batch)).toEqual([[y]]);
  });
});

it("if a client is no longer trusted, its pending request is dropped", () => {
  const script = beforeViewOne();
  script.distrusted.add(y.signer);
  script.heal();
  script.request(1, x);
  script.heal();
  expect(script.executed).toEqual(correct.map(() => ["1:x"]));
});
