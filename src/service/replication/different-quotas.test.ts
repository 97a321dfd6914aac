import { describe, expect, it } from "vitest";
import { logOfOne } from "../../../test/support/log-of-one.ts";
import { encode, type NodeHost, NodeMachine, OutputGate, type Program, programOf, stack } from "../../model/index.ts";
import { keyValueMachine } from "../store/kv/key-value-machine.ts";
import { machineHost } from "./apply/machine-host.ts";
import type { Entry } from "./entry.ts";
import { replicatedService } from "./replicated-service.ts";
import { idOffsetMin } from "./timeline.ts";

const quota = { small: 1_000, large: 100_000 };

/** Boots a process without network or disk, and records its indications. */
const processOf = (program: Program) => {
  const indications: (readonly [name: string, ...args: readonly unknown[]])[] = [];
  const gate = new OutputGate((output) => {
    if (output.kind === "answer") indications.push([output.name, ...output.args]);
  });
  const nothing = (): undefined => undefined;
  const zero = (): number => 0;
  const host = {
    write: nothing,
    arm: nothing,
    disarm: nothing,
    wantSettled: nothing,
    clock: zero,
    random: zero,
    mark: nothing,
  };
  const process = new NodeMachine(program, host as unknown as NodeHost, {
    self: 0,
    nodes: [0],
    incarnation: 0,
    disk: new Map(),
    gate,
    freeze: false,
  });
  process.boot();
  return { process, indications };
};

/** The log that a leader with this quota writes for puts of 100 bytes. */
const logOf = (storeBytesMax: number, puts: number): Entry[] => {
  const log: Entry[] = [];
  const service = replicatedService(keyValueMachine({ storeBytesMax }));
  const { process } = processOf(
    programOf(
      service.replica(
        stack(
          logOfOne((entry) => log.push(entry)),
          {},
        ),
      ),
    ),
  );
  const send = (message: unknown): void => {
    process.request("receive", [1, message]);
    process.settle();
  };
  send({ kind: "open", token: 1 });
  for (let first = 0; first < puts; first++) {
    const commands = encode([{ kind: "put", key: `${first}`, value: new Uint8Array(100) }]);
    send({ kind: "execute", run: { session: idOffsetMin + 2, doneBelow: first, first, count: 1, commands } });
  }
  return log;
};

/** Applies a log at a replica with this quota. Returns each entry's outcome and the hash after it. */
const replay = (storeBytesMax: number, log: readonly Entry[]) => {
  const limits = { expiryMs: 60_000, sessionsMax: 10, commandsMax: 100 };
  const { process, indications } = processOf(
    programOf(stack(machineHost(keyValueMachine({ storeBytesMax }), { limits, hashEvery: 1 }), {})),
  );
  for (const [at, entry] of log.entries()) process.request("apply", [at + 1, entry]);
  return indications.map(([name, index, of, end]) => (name === "applied" ? [name, index, end] : [name, index, of]));
};

const refusals = (made: ReturnType<typeof replay>): number =>
  made.filter((one) => JSON.stringify(one).includes("no space")).length;

describe("replicas of the key-value store with different quotas", () => {
  it("replicas with different quotas reach the same state, because each write is checked against the leader's quota", () => {
    for (const [ofLeader, refused] of [
      [quota.small, 16],
      [quota.large, 0],
    ] as const) {
      const log = logOf(ofLeader, 20);
      const bySmall = replay(quota.small, log);
      const byLarge = replay(quota.large, log);
      expect(bySmall).toEqual(byLarge);
      expect(refusals(bySmall)).toBe(refused);
    }
  });

  it("a replica applies its own quota to entries that record no quota", () => {
    const log = logOf(quota.large, 20).map(({ setting: _, ...older }: Entry & { setting?: number }) => older as Entry);
    expect([quota.small, quota.large].map((own) => refusals(replay(own, log)))).toEqual([16, 0]);
  });
});
