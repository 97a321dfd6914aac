import assert from "node:assert";
import { type Simulator, type System, system } from "quorate/programs";

const test = async (sim: Simulator): Promise<void> => {
  await sim.start("shop", { env: { NODE_ENV: "production" } });
  await new Promise((resolve) => setTimeout(resolve, 500));
  for (let order = sim.draw(2); order >= 0; order--)
    await sim.call("buy", () => fetch(`http://shop/buy/tea-${order}`, { method: "POST" }));
  await sim.healed();
  assert(sim.faults().every(({ isOver }) => isOver));
  const charges = (await (await fetch("http://bank/charges")).json()) as string[];
  assert(new Set(charges).size === charges.length, `charged twice: ${charges}`);
  assert(charges.every((order) => sim.output("bank").includes(`charged ${order}`)) || sim.faults().length > 0);
  assert.deepStrictEqual(await sim.stop("shop"), { code: null, signal: "SIGTERM" });
};

const shopWith = (deduplicates: "yes" | "no"): System =>
  system({
    hosts: {
      bank: { run: "./bank.ts", args: ["/data/charges"], env: { DEDUPLICATES: deduplicates }, disk: "/data" },
      shop: { run: "./shop.ts", manual: true, restart: "never" },
    },
    faults: { resets: 1, crashes: 1, delays: 1, hosts: ["bank"], durationMsMax: 1_000 },
    timeoutMs: 60_000,
    test,
  });

export const naive: System = shopWith("no");
export const repaired: System = shopWith("yes");
