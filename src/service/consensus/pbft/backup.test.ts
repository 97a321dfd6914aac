import { describe, expect, it } from "vitest";
import { type ManualHost, manualHost } from "../../../../test/support/manual-host.ts";
import { type DiskImage, network, stack } from "../../../model/index.ts";
import { pbftReplica } from "./replica.ts";

const signed = <Body>(signer: number, body: Body) => ({ signer, body, proof: new Uint8Array([1]) });
const digestOf = (value: unknown): string => JSON.stringify(value);
const replicas = [0, 1, 2, 3];
const replica = pbftReplica({
  application: { init: () => ({}), apply: () => 0 },
  replicas,
  checkpointEvery: 2,
  digestOf,
});

/** Replica 3, which the test feeds with messages. */
const backup = (disk: DiskImage = new Map()): ManualHost => {
  const host = manualHost(stack(replica, { replicas: network("pbft") }), { self: 3, nodes: replicas, disk });
  host.machine.boot();
  return host;
};

/** Whether the backup prepares an operation that the primary of a view orders. */
const prepares = (host: ManualHost, view: number, sequence: number, operation: string): boolean => {
  const batch = [signed(9, { client: 9, timestamp: 1, operation })];
  const order = signed(view, { phase: "pre-prepare", view, sequence, digest: digestOf(batch) });
  host.deliver("pbft", view, { kind: "pre-prepare", order, batch });
  host.gate.advance(host.frames.at(-1)?.position ?? 0);
  return host.messages.splice(0).some(({ body }) => (body as { readonly kind: string }).kind === "prepare");
};

const stable = { sequence: 4, digest: "state" };
const proof = [0, 1, 2].map((signer) => signed(signer, stable));

describe("a backup", () => {
  it("a backup prepares beyond its high watermark only after 2f + 1 replicas signed a checkpoint", () => {
    const host = backup();
    const prepared = proof.map((checkpoint) => {
      host.deliver("pbft", checkpoint.signer, { kind: "checkpoint", checkpoint });
      return prepares(host, 0, 5, "a");
    });
    expect(prepared).toEqual([false, false, true]);
  });

  it("a restarted backup never prepares two batches for one sequence number, even while it lacks the checkpoint's state", () => {
    const disk: DiskImage = new Map();
    const prepared = ["a", "b"].map((operation) => {
      const host = backup(disk);
      for (const checkpoint of proof) host.deliver("pbft", checkpoint.signer, { kind: "checkpoint", checkpoint });
      return prepares(host, 0, 5, operation);
    });
    expect(prepared).toEqual([true, false]);
  });

  it("if a new view starts from a checkpoint, a lagging backup prepares no batch below that checkpoint", () => {
    const host = backup();
    const changes = [0, 1, 2].map((signer) => signed(signer, { view: 1, stable, proof, prepared: [] }));
    host.deliver("pbft", 1, { kind: "new-view", newView: signed(1, { view: 1, changes, orders: [] }) });
    expect([prepares(host, 1, 1, "a"), prepares(host, 1, 5, "a")]).toEqual([false, true]);
  });

  it("a backup that catches up signs no checkpoint below the stable one", () => {
    const host = backup();
    const execute = (sequence: number): void => {
      const batch = [signed(9, { client: 9, timestamp: sequence, operation: "a" })];
      for (const from of [0, 1]) host.deliver("pbft", from, { kind: "executed", sequence, digest: digestOf(batch) });
      host.deliver("pbft", 0, { kind: "batch", sequence, batch });
    };
    for (const checkpoint of proof) host.deliver("pbft", checkpoint.signer, { kind: "checkpoint", checkpoint });
    for (const sequence of [1, 2]) execute(sequence);
    host.gate.advance(host.frames.at(-1)?.position ?? 0);
    expect(host.notes.filter((note) => `${note}`.includes("executes"))).toHaveLength(2);
    expect(host.messages.map(({ body }) => (body as { readonly kind: string }).kind)).not.toContain("checkpoint");
  });

  it("if the primary ignores a request, executing other requests does not reset the backup's timer", () => {
    const host = backup();
    const batches = [8, 9].map((client) => [signed(client, { client, timestamp: 1, operation: "a" })]);
    host.machine.request("request", batches[1]!);
    const timers = (): number => host.armed.filter(({ name }) => name === "suspect").length;
    const digest = digestOf(batches[0]);
    for (const from of [0, 1]) host.deliver("pbft", from, { kind: "executed", sequence: 1, digest });
    expect(timers()).toBe(1);
    host.armed.length = 0;
    host.deliver("pbft", 0, { kind: "batch", sequence: 1, batch: batches[0] });
    expect(host.notes.join()).toContain("executes");
    expect(timers()).toBe(0);
  });
});
