// After a partition, liferaft 1.0.0 can commit different commands at the same index.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { system } from "quorate/programs";

const nodes = ["a", "b", "c"];

const ask = async (node: string, path: string, body: unknown = null): Promise<unknown> =>
  (await fetch(`http://${node}/${path}`, { method: "POST", body: JSON.stringify(body) })).json();

export const broken = system({
  hosts: Object.fromEntries(nodes.map((name) => [name, { run: "./node.cjs", args: nodes }])),
  faults: { partitions: 3, durationMsMax: 1_500 },
  async test(sim) {
    const calls = [];
    for (let round = 1; round <= 4; round++) {
      for (const node of nodes) calls.push(sim.call("propose", node + round, () => ask(node, "propose", node + round)));
      await sleep(300);
    }
    await Promise.all([...calls, sim.healed()]);
    const commands = new Map<number, string>();
    for (const node of nodes)
      for (const { index, command } of (await ask(node, "committed")) as { index: number; command: string }[]) {
        const first = commands.get(index) ?? command;
        assert.equal(command, first, `index ${index} is committed as ${first} and as ${command}`);
        commands.set(index, first);
      }
  },
});
