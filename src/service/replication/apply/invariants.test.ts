import { describe, expect, it } from "vitest";
import { manualHost } from "../../../../test/support/manual-host.ts";
import { counterMachine } from "../../../course/service-scenarios/replication/counter.ts";
import { stack } from "../../../model/index.ts";
import { onCommitted } from "../replica/commands.ts";
import type { ReplicaIO } from "../replica/replica-options.ts";
import { newReplica } from "../replica/replica-state.ts";
import { machineHost } from "./machine-host.ts";

type Request = readonly [name: string, args: readonly unknown[]];

const limits = { expiryMs: 1_000, sessionsMax: 1, commandsMax: 1 };
const apply = (index: number): Request => ["apply", [index, { kind: "pass", timeMs: 0 }]];
const header = (index: number): Request => [
  "restore",
  [index, 0, { kind: "service", machine: "counter", version: 1, timeMs: 0, addresses: new Map() }, false],
];
const lastChunk = (index: number): Request => ["restore", [index, 1, { kind: "machine", chunk: { count: 0 } }, true]];

describe("the apply loop fails an assertion", () => {
  it.each<[string, readonly Request[], Request, string]>([
    ["an entry arrives twice", [apply(1)], apply(1), "in the order of the log"],
    ["an entry is covered by the snapshot", [header(5), lastChunk(5)], apply(5), "in the order of the log"],
    ["an entry arrives inside a snapshot", [header(5)], apply(6), "while a snapshot is being restored"],
    ["a snapshot lacks its header", [], lastChunk(5), "starts with its header"],
    ["a snapshot is older than the state", [apply(6), header(5)], lastChunk(5), "never takes the state back"],
  ])("an assertion fails if %s", (_what, legal, [name, args], message) => {
    const { machine } = manualHost(stack(machineHost(counterMachine, { limits, hashEvery: 100 }), {}));
    machine.boot();
    for (const request of legal) machine.request(...request);
    expect(() => machine.request(name, args)).toThrow(message);
  });

  it("an assertion fails if the log skips an index", () => {
    const s = newReplica();
    onCommitted(s, {} as ReplicaIO, 1, 1, null);
    expect(() => onCommitted(s, {} as ReplicaIO, 3, 1, null)).toThrow("in order and without gaps");
  });
});

it("a request for more of a query that was dropped is ignored", () => {
  const host = manualHost(stack(machineHost(counterMachine, { limits, hashEvery: 100 }), {}));
  host.machine.boot();
  host.machine.request("more", [7]);
  expect(host.answers).toEqual([]);
});
