// A replica misses the entry that adds a member, and that member leads when it returns.
import { setTimeout as sleep } from "node:timers/promises";
import { type System, system } from "quorate/programs";
import { builds } from "./builds.ts";
import { checkReplicas } from "./exercise-store.ts";
import { clusterFile, founders, hostOf, ports, spare } from "./layout.ts";
import { Replicas } from "./replicas.ts";
import { eventually } from "./steps.ts";
import { current } from "./store.system.ts";

export const absentMember: System = system({
  hosts: current.hosts,
  faults: {},
  async test(sim) {
    const replicas = new Replicas(sim, "current", { segmentBytes: 1 << 20, snapshotEvery: 2_000 });
    for (const id of founders) await replicas.start(id);
    const kv = await builds.current.connect({ cluster: clusterFile });
    await sim.call("put", () => kv.put("first", "write"));
    await replicas.stop(2);
    await replicas.start(spare);
    const [peer, client] = [ports.peer, ports.client].map((port) => `${hostOf(spare)}:${port}`);
    await eventually("the member can't be added", () =>
      kv.connection.setAddress(spare, { peer: peer!, client: client! }),
    );
    await eventually("it can't learn", () => kv.connection.changeMembers({ learners: [spare] }));
    await eventually("it can't vote", () => kv.connection.changeMembers({ voters: [spare] }));
    await eventually("it can't lead", () => kv.connection.transferLeadership(spare));
    await sleep(1_000);
    await replicas.start(2);
    await eventually("a replica stays behind", () => checkReplicas(kv, replicas));
  },
});
