import { describe, expect, it } from "vitest";
import { manualHost } from "../../../../test/support/manual-host.ts";
import { type AnyBound, encode, network, stack } from "../../../model/index.ts";
import { deltaReplication } from "./delta-replication.ts";
import { observedRemoveMap } from "./maps.ts";
import { merkleAntiEntropy } from "./merkle-anti-entropy.ts";
import { stateBasedReplication } from "./state-based-replication.ts";

/** Two replicas share 300 keys. Returns the messages of an exchange without a change, and of one after a single change. */
const traffic = (replica: AnyBound): { readonly idle: readonly unknown[]; readonly changed: readonly unknown[] } => {
  const hosts = [0, 1].map((self) => manualHost(replica, { self, nodes: [0, 1] }));
  for (const { machine } of hosts) machine.boot();
  const first = hosts[0]!;
  const exchange = (): readonly unknown[] => {
    first.machine.fire(first.armed.pop()!);
    const sent = first.messages.splice(0);
    for (const message of sent) {
      hosts[message.to]!.machine.deliver(message);
      sent.push(...hosts[message.to]!.messages.splice(0));
      expect(sent.length).toBeLessThan(10_000);
    }
    return sent.map(({ body }) => body);
  };
  for (let at = 0; at < 300; at++) first.machine.request("update", [{ key: `key ${at}`, value: "old" }]);
  exchange();
  const idle = exchange();
  first.machine.request("update", [{ key: "key 7", value: "new" }]);
  const changed = exchange();
  expect(hosts[1]!.answers.at(-1)!.args).toEqual(first.answers.at(-1)!.args);
  return { idle, changed };
};

describe("one of 300 keys changes", () => {
  it("Merkle trees find one changed key of 300 with depth + 3 messages, and confirm equality with one message", () => {
    const { idle, changed } = traffic(stack(merkleAntiEntropy({ depth: 8 }), { links: network() }));
    expect([idle.length, changed.length]).toEqual([1, 11]);
  });

  it("the delta for one changed key of 300 is under a twentieth of the state, and idle replicas send nothing", () => {
    const type = observedRemoveMap<string>();
    const deltas = traffic(stack(deltaReplication({ type }), { links: network() }));
    const states = traffic(stack(stateBasedReplication({ type }), { links: network() }));
    expect(deltas.idle).toEqual([]);
    expect(encode(deltas.changed).length).toBeLessThan(encode(states.changed).length / 20);
  });
});
