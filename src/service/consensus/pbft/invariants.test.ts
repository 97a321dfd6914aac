import { describe, expect, it } from "vitest";
import { manualHost } from "../../../../test/support/manual-host.ts";
import { digestOf, orderOf, signed } from "../../../../test/support/pbft-script.ts";
import { network, stack } from "../../../model/index.ts";
import { replicaModule, settingsOf } from "./replica.ts";
import { type PbftIO, type PbftState, slotAt } from "./state.ts";
import { changeView } from "./view-change.ts";

const replicas = [0, 1, 2, 3];
const settings = settingsOf({ application: { init: () => ({}), apply: () => 0 }, replicas, digestOf });
const request = signed(8, { client: 8, timestamp: 1, operation: "x" });
const digest = digestOf([request]);

/** A booted replica, whose state the test may corrupt. */
const replicaOf = (self: number) => {
  const host = manualHost(stack(replicaModule(settings), { replicas: network("pbft") }), { self, nodes: replicas });
  host.machine.boot();
  return { host, s: host.machine.at("")!.state as PbftState };
};

it("a replica whose state differs from the stable checkpoint fetches the state that the quorum signed", () => {
  const { host, s } = replicaOf(3);
  const snapshot = { application: {}, replies: new Map(), forgotten: 0 };
  const stable = { sequence: settings.checkpointEvery, digest: digestOf(snapshot) };
  const fromAll = (m: (from: number) => unknown): void => {
    for (const from of [0, 1, 2]) host.deliver("pbft", from, m(from));
    host.gate.advance(host.frames.at(-1)?.position ?? 0);
  };
  fromAll((from) => ({ kind: "checkpoint", checkpoint: signed(from, stable) }));
  s.replicated.application = { isCorrupt: true };
  for (let sequence = 1; sequence <= stable.sequence; sequence++) {
    fromAll(() => ({ kind: "executed", sequence, digest: digestOf([]) }));
    fromAll(() => ({ kind: "batch", sequence, batch: [] }));
  }
  expect(host.messages.at(-1)!.body).toEqual({ kind: "fetch-state", sequence: stable.sequence });
  fromAll(() => ({ kind: "state", sequence: stable.sequence, snapshot }));
  expect([s.executed, s.replicated]).toEqual([stable.sequence, snapshot]);
});

describe("a PBFT replica with a corrupt state fails an assertion", () => {
  it.each<[Partial<PbftState>, string]>([
    [{ view: 1 }, "the last entered view is the current one"],
    [{ isInView: false, lastView: 1 }, "the last entered view is the current one"],
    [{ workingView: 1 }, "only a view that was entered"],
    [{ stable: { sequence: 100, digest: "state" } }, "above the stable checkpoint"],
  ])("an assertion fails at the next message if the state is corrupted with %j", (fields, message) => {
    const { host, s } = replicaOf(3);
    Object.assign(s, fields);
    expect(() => host.deliver("pbft", 0, { kind: "fetch-state", sequence: 0 })).toThrow(message);
  });

  it("an assertion fails before a replica returns to an earlier view", () => {
    const s = { ...replicaOf(3).s, view: 2 };
    expect(() => changeView(s, {} as PbftIO, settings, 1)).toThrow("the view never decreases");
  });

  it("an assertion fails before a replica counts votes for a pre-prepare of another view", () => {
    const { host, s } = replicaOf(3);
    slotAt(s, settings, 1)!.order = orderOf(1, 1, request);
    const commit = { kind: "commit", view: 0, sequence: 1, digest };
    expect(() => host.deliver("pbft", 0, commit)).toThrow("an order for its number and the current view");
  });

  it("an assertion fails before a primary assigns a sequence number below the low watermark", () => {
    const { host, s } = replicaOf(0);
    Object.assign(s, { executed: 100, stable: { sequence: 100, digest: "state" } });
    host.machine.request("request", [request]);
    expect(() => host.machine.settle()).toThrow("between the watermarks");
  });

  it.each([
    [0, 2, "in the order of their sequence numbers"],
    [200, 201, "above the high watermark"],
  ])(
    "an assertion fails if a replica that has executed batch %i is about to execute batch %i",
    (executed, sequence, message) => {
      const { host, s } = replicaOf(3);
      const claims = [0, 1].map((from) => ({ from, digest }));
      const batches = new Map([[digest, { batch: [request], isGenuine: true }]]);
      s.slots.set(executed + 1, { ...slotAt(s, settings, 1)!, sequence, claims, batches });
      s.executed = executed;
      expect(() => host.deliver("pbft", 0, { kind: "state", sequence: 0, snapshot: null })).toThrow(message);
    },
  );
});
