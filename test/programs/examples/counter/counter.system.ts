// A holder of a lock may be paused until its lease has expired. Unless its write is fenced, an increment is lost.
import assert from "node:assert";
import { type System, system } from "quorate/programs";

const increment = async (host: string): Promise<string> => {
  const response = await fetch(`http://${host}/increment`, { method: "POST" });
  if (!response.ok) throw new Error(await response.text());
  return response.text();
};

const counterWith = (env: { readonly [name: string]: string }): System =>
  system({
    hosts: { store: { cluster: 3 }, a: { run: "./counter.mjs", env }, b: { run: "./counter.mjs", env } },
    faults: { pauses: 3, hosts: ["a", "b"], durationMsMax: 5_000 },
    async test(sim) {
      const counts = new Set<string>();
      const client = async (host: string): Promise<void> => {
        for (let left = 2 + sim.draw(2); left > 0; left--) {
          const outcome = await sim.call("increment", host, () => increment(host));
          if (outcome.status === "rejected") continue;
          assert(!counts.has(outcome.value), `two increments return ${outcome.value}`);
          counts.add(outcome.value);
        }
      };
      await Promise.all([client("a"), client("b")]);
    },
  });

export const broken = counterWith({});
export const repaired = counterWith({ FENCED: "1" });
