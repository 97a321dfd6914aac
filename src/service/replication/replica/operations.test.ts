import { expect, it } from "vitest";
import { erase } from "../../../model/index.ts";
import type { ReplicaOptions } from "./replica-options.ts";
import { newReplica } from "./replica-state.ts";
import { serviceReplica } from "./service-replica.ts";

it("an address change succeeds once it is applied, and has an unknown outcome if the leader steps down first", () => {
  const { upon } = erase(serviceReplica({ countMs: 100, snapshotEvery: 100 } as ReplicaOptions));
  const s = newReplica();
  const ends: unknown[] = [];
  const ignore = () => undefined;
  const up = { operated: (id: number, refusal: unknown) => ends.push([id, refusal]) };
  const io = {
    self: 0,
    up,
    random: () => 0,
    clock: () => 0,
    log: { propose: ignore },
    timers: { count: { set: ignore, cancel: ignore } },
  };
  const handle = (port: string, name: string, ...args: unknown[]) =>
    Reflect.apply(upon[port]![name]!, null, [s, io, ...args]);
  const address = { kind: "address", member: 2, address: null };
  handle("log", "leadership", "leader", 1, 0);
  for (const index of [1, 2]) {
    handle("request", "operate", index, address);
    handle("log", "appended", s.lastId, index, 1);
  }
  expect(ends).toEqual([]);
  handle("machine", "applied", 1, address, { kind: "done" });
  handle("log", "leadership", "follower", 2, 1);
  handle("machine", "applied", 2, { kind: "pass" }, { kind: "done" });
  expect(ends).toEqual([
    [1, null],
    [2, "outcome unknown"],
  ]);
});
