import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import * as exported from "eventsource";
import { system } from "quorate/programs";
import { ignore, underFaults } from "./workloads.mjs";

export const bug = system({
  hosts: { web: { run: "./web.mjs" } },
  async test(sim) {
    const EventSource = exported.EventSource ?? exported.default;
    const events = [];
    const source = new EventSource("http://web/events");
    source.onmessage = ({ data }) => events.push(data);
    source.onerror = ignore;
    await underFaults(sim, "listen", () => sleep(1_000));
    await sleep(15_000);
    events.length = 0;
    await sleep(5_000);
    assert(events.length <= 11, "each event arrives twice");
  },
});
