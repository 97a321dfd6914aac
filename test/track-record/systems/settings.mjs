// For packages that keep settings in files. Each program serves /save/ROUND and /load.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { recovers, textOf, underFaults } from "./workloads.mjs";

export const hostsWith = (run) => ({ app: { run, disk: "/data" } });

const checkSettings = async () => {
  const loaded = await (await fetch("http://app/load")).text();
  assert.match(loaded, /^\d$/, `the settings are lost (${loaded})`);
};

/** Later saves may be lost, but one of the saves must always be there. */
export const keepsSettings = async (sim) => {
  await textOf("http://app/save/0", "POST");
  // After this time, the first save is durable even without a sync.
  await sleep(31_000);
  await underFaults(sim, "save", async (round) => {
    await checkSettings();
    await textOf(`http://app/save/${round}`, "POST");
  });
  await recovers(sim, "load", checkSettings);
};
