// The shop retries a charge whose reply was lost. Unless the bank recognizes the order, the customer pays twice.
import assert from "node:assert";
import { type System, system } from "quorate/programs";

const shopWith = (env: { readonly [name: string]: string }): System =>
  system({
    hosts: { bank: { run: "./bank.mjs", env }, shop: { run: "./shop.mjs" } },
    faults: { crashes: 1, resets: 2 },
    async test(sim) {
      for (const order of ["a", "b", "c"].slice(0, 1 + sim.draw(3)))
        await sim.call("buy", order, () => fetch(`http://shop/buy/${order}`, { method: "POST" }));
      await sim.healed();
      const charges = (await (await fetch("http://bank/charges")).json()) as string[];
      assert.equal(new Set(charges).size, charges.length, `charged twice: ${charges}`);
    },
  });

export const broken = shopWith({});
export const repaired = shopWith({ IDEMPOTENT: "1" });
