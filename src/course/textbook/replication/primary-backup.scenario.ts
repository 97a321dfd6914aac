import { type AnyScenario, integer, scenario, toggle } from "../../../tools/simulator/index.ts";
import { idsFrom, processesOf } from "../roles.setup.ts";
import { deposedPrimary } from "./deposed-primary.story.ts";
import { primaryBackupLabels } from "./labels.setup.ts";
import { appendsAndReads, linearizableList, listTermination } from "./list-workload.setup.ts";
import { backupFirst, onePrimaryPerView, terminationWithState } from "./primary-backup.properties.ts";
import { primaryBackup } from "./primary-backup.ts";
import type { PrimaryBackupOptions, View } from "./view-service.ts";

const firstView: View = { number: 1, primary: 1, backup: 2 };

export const primaryBackupScenario: AnyScenario = scenario({
  id: "replication/primary-backup",
  title: "Primary-backup: a deposed primary must not answer",
  about:
    "A view service names the primary and the backup, and promotes the backup if the primary stops sending pings. The old primary may only be cut off, and clients may still reach it. So it forwards every request, reads too, and the backup refuses requests of an old view. The view service does not crash.",
  model: { network: "fair-loss", nodes: "crash-stop", timing: "eventually-synchronous" },
  labels: primaryBackupLabels,
  parameters: {
    n: integer("servers", 3, 2, 9),
    clients: integer("clients", 3, 1, 9),
    operations: integer("operations of each client", 12, 1, 50),
    readPercent: integer("share of reads, in percent", 50, 0, 100),
    f: integer("servers that may crash", 1, 0, 8),
    pingMs: integer("milliseconds between two pings of a server", 30, 5, 10_000),
    cutOff: toggle("the link between the first primary and the view service is down for 500 ms", false),
    anyCrash: toggle("ask also for what is not claimed: termination if the only server with the state crashes", false),
  },
  setup: (values, _model, { bug }: Pick<PrimaryBackupOptions, "bug">) => {
    const { n, clients, pingMs } = values;
    const servers = idsFrom(1, n);
    const roles = primaryBackup({ viewService: 0, firstView, pingMs, bug });
    return {
      processes: [
        { name: "view service", stack: roles.viewService },
        ...processesOf("server", n, roles.server),
        ...processesOf("client", clients, roles.client),
      ],
      workload: appendsAndReads(idsFrom(n + 1, clients), values.operations, values.readPercent, 150),
      properties: [
        linearizableList,
        onePrimaryPerView(servers),
        backupFirst(firstView),
        values.anyCrash ? listTermination : terminationWithState(firstView),
      ],
      f: values.f,
      faults: { candidates: servers, partitions: 2 },
      plan: values.cutOff ? [{ kind: "partition", at: 0, until: 500, form: "full", left: [0], right: [1] }] : [],
      windowMs: 700,
      patienceMs: 20 * pingMs * (values.operations + 2),
      dials: { gstMs: 400, chaosDelayMsMax: 100 },
    };
  },
  tellingRun: deposedPrimary,
  counterexamples: [
    {
      change: "the primary crashes before a new backup has its state: no server can take over",
      parameters: { anyCrash: true },
      violates: "LIST1",
    },
  ],
});
