// One replica of three is down, and the other two are killed while they write.
import { type System, system } from "quorate/programs";
import { builds } from "./builds.ts";
import { clusterFile, founders, hostOf } from "./layout.ts";
import { Replicas } from "./replicas.ts";
import { below, drawOf, eventually, keepBusy } from "./steps.ts";
import { current } from "./store.system.ts";

const majorityUnder = (faults: System["faults"]): System =>
  system({
    hosts: current.hosts,
    faults: { hosts: founders.map(hostOf), durationMsMax: 500, ...faults },
    async test(sim) {
      const segmentBytes = drawOf(sim, [1 << 20, 1 << 14]);
      const replicas = new Replicas(sim, "current", { segmentBytes, snapshotEvery: 2_000, tears: true });
      for (const id of founders) await replicas.start(id);
      const kv = await builds.current.connect({ cluster: clusterFile, timeoutMs: 2_000 });
      await eventually("the first write fails", () => kv.put("first", "write"));
      await replicas.stop(drawOf(sim, founders));
      const put = () => sim.call("put", () => kv.put("key", "x".repeat(below(3_000))));
      await keepBusy([put], { forMs: 4_000, pauseMsMax: 20 });
      await sim.healed();
      await eventually("a running majority elects no leader", () => kv.put("last", "write"));
    },
  });

export const kills: System = majorityUnder({ crashes: 6 });

/** This must fail: after a power loss, a torn write makes the vote doubtful. */
export const powerLosses: System = majorityUnder({ powerLosses: 6 });
