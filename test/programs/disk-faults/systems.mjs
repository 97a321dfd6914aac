import assert from "node:assert";
import { readFileSync, statSync } from "node:fs";
import { system } from "quorate/programs";

const ask = async (method, version = "") => {
  const response = await fetch(`http://saver/${version}`, { method });
  return { isOk: response.ok, text: await response.text() };
};

/** After the faults, the document must be whole, and no older than the last acknowledged version. */
const saving = (how, faults, check = () => undefined) =>
  system({
    hosts: { saver: { run: "./saver.mjs", env: { HOW: how }, disk: "/data" } },
    faults: { ...faults, durationMsMax: 500 },
    async test(sim) {
      let saved = 0;
      for (let version = 1; version <= 4; version++) {
        const { value } = await sim.call("save", () => ask("PUT", version));
        if (value?.isOk) saved = version;
        else if (value !== undefined) check(sim, value.text);
      }
      await sim.healed();
      const { value } = await sim.call("read", () => ask("GET"));
      if (saved === 0 || value === undefined) return;
      const isWhole = value.text === `${value.text[0]}\n`.repeat(5_000);
      assert(isWhole && Number(value.text[0]) >= saved, "the document is lost");
    },
  });

const reportCode = (_, code) => assert.fail(`saving fails with ${code}`);
const reportPart = (sim, code) => {
  const { size } = sim.onDisk("saver", () => statSync("/data/document.next"));
  assert(size === 0, `saving fails with ${code} after ${size} bytes`);
};

export const inPlaceCrashes = saving("inPlace", { crashes: 2 });
export const renamingCrashes = saving("renaming", { crashes: 2 });
export const renamingPowerLosses = saving("renaming", { powerLosses: 2 });
export const syncing = saving("syncing", { crashes: 2, powerLosses: 2, fullDisks: 1, descriptorLimits: 1 });
export const fullDisks = saving("syncing", { fullDisks: 1 }, reportPart);
export const damagedDisks = saving("syncing", { damagedDisks: 1 });
export const descriptorLimits = saving("syncing", { descriptorLimits: 1 }, reportCode);

const appending = (how, faults, check) =>
  system({
    hosts: { appender: { run: "./appender.mjs", args: [how], manual: true, restart: "never", disk: "/data" } },
    faults,
    async test(sim) {
      await sim.call("append", () => sim.start("appender").then(() => sim.exited("appender")));
      check(sim.onDisk("appender", () => readFileSync("/data/log", { encoding: "latin1", flag: "a+" })));
    },
  });

const checkUnmixed = (log) => assert.doesNotMatch(log, /ab|ba/, "the records are mixed");

export const largeAppends = appending("promises", {}, checkUnmixed);
export const largeSingleWrites = appending("callbacks", {}, checkUnmixed);
export const cutWrites = appending("callbacks", { crashes: 1 }, (log) => assert(/^$|\n$/.test(log), "a record is cut"));
