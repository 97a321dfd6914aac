import assert from "node:assert";
import axios from "axios";
import axiosRetry from "axios-retry";
import { system } from "quorate/programs";
import { textOf, underFaults } from "./workloads.mjs";

export const bug = system({
  hosts: { web: { run: "./web.mjs" } },
  async test(sim) {
    const client = axios.create();
    axiosRetry(client);
    await underFaults(sim, "charge", (order) => client.post(`http://web/charge/${order}`));
    const charges = JSON.parse(await textOf("http://web/charges"));
    assert.equal(new Set(charges).size, charges.length, "an order is charged twice");
  },
});
