// Compares the figures in the manual's prose with the constants that cause them. Most are times and sizes that no
// test can afford to reach. This shows that page and constant agree, not that the code obeys the constant.
// limits.test.ts does the same for the tables of limits.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { constantIn } from "./constant-in.ts";

/** Times are in milliseconds. */
const units = {
  ms: 1,
  s: 1_000,
  second: 1_000,
  seconds: 1_000,
  minutes: 60_000,
  days: 86_400_000,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  MB: 2 ** 20,
  GiB: 2 ** 30,
  "%": 0.01,
};
const numbers: Readonly<Record<string, number>> = { a: 1, three: 3, four: 4, five: 5, seven: 7, ten: 10 };

const constantOf = (file: string, name: string): number => constantIn(readFileSync(`src/${file}`, "utf8"), name)!;

/** A quotation with its figure in braces, and the constant in `src`. The figure is `scale` times the constant. */
type Figure = readonly [quotation: string, file: string, constant: string, scale?: number];

const figures: Readonly<Record<string, readonly Figure[]>> = {
  "reference/log.md": [
    ["for at least {a second}, it was suspended", "service/server/log/cluster-log.ts", "pauseMsMin"],
    [
      "no connection for {5 s}",
      "service/server/log/cluster-log.ts",
      "outageTicks",
      constantOf("service/server/log/cluster-log.ts", "tickMs"),
    ],
    ["a request took {500 ms} or more", "service/server/log/request-log.ts", "slowMsMin"],
    ["The pause doubles up to {10 minutes}", "service/host/transport/repeat-summary.ts", "pauseMsMax"],
    ["The first {5} are written at once", "service/host/transport/transport.ts", "reportsMax"],
    ["to about {2,000} characters", "service/server/log/safe-text.ts", "lineLengthMax"],
    ["and a name to {100}", "service/server/log/safe-text.ts", "nameLengthMax"],
  ],
  "reference/members.md": [
    ["waits up to {ten seconds} for it to catch up", "service/consensus/raft/raft-options.ts", "catchUpMs"],
    ["doesn't answer within {15 s}", "cli/commands/operate/member/check-addresses.ts", "startMsMax"],
    ["learn of these changes within {ten seconds}", "service/client/connection/connected-cluster.ts", "refreshMs"],
    ["Certificates last {365 days}", "service/host/tls/issue-certificates.ts", "daysByDefault", units.days],
  ],
  "reference/deployment.md": [
    ["a replica has {10 seconds} to stop cleanly", "cli/process/stop-request.ts", "cleanStopMs"],
    [
      "renews certificates that expire within {30 days}",
      "service/server/local-cluster/renew-certificates.ts",
      "renewalMs",
    ],
    ["idle connections are closed after {a second}", "service/server/frontends/etcd/json/http1-server.ts", "caller"],
    ["get {3 seconds} to finish", "service/server/frontends/front-ends.ts", "drainMsMax"],
    [
      "has applied {10,000} commands since its last checkpoint",
      "service/replication/replica/snapshots.ts",
      "commandsBeforeStopMin",
    ],
    ["This takes at most {2.5 seconds}", "service/server/replica/replica-node.ts", "prepareStopMsMax"],
  ],
  "reference/configuration.md": [
    ["{2 GiB} by default. Writes that", "service/server/config/replica-configuration.ts", "quotaBytesDefault"],
    ["{1,000} by default. Raise it", "service/server/replica/raft-stack.ts", "electionTimeoutMsDefault"],
    ["By default at least {40,000}", "service/replication/replicated-service.ts", "snapshotEvery"],
    [
      "quiet watches: {5,000} by default",
      "service/server/frontends/etcd/listener/etcd-endpoint.ts",
      "progressMsDefault",
    ],
    ["by default, at least {100}", "service/server/config/etcd-configuration.ts", "progressMsMin"],
    ["the changes of the last {ten minutes}", "service/store/history/retention.ts", "ms"],
    ["ten minutes, up to {1 GiB}", "service/store/history/retention.ts", "bytes"],
    ["in segments of {64 MiB}", "service/host/host-defaults.ts", "segmentBytes"],
    ["filled with {32}-byte keys", "service/server/replica/quota-memory.ts", "keyBytes"],
    ["That is up to {256 MiB}", "service/consensus/raft/log-retention.ts", "absentBytesMax"],
  ],
  "reference/failures.md": [
    ["there again only after {five seconds}", "service/replication/client/client-options.ts", "resendMs"],
    ["is closed after {6} to 8 seconds", "service/host/host-defaults.ts", "silenceMsMax", 1 / units.s],
    ["at least every {1,024} entries", "service/replication/replicated-service.ts", "hashEvery"],
  ],
  "reference/etcd-differences.md": [
    ["retries it for {7 seconds}", "service/server/frontends/etcd/backend/local-reads.ts", "requestMsMax"],
    [
      "has waited {2 seconds} for a leader",
      "service/server/frontends/etcd/backend/local-replica.ts",
      "leaderlessMsMax",
    ],
    [
      "pause for up to {50 ms} between responses",
      "service/server/frontends/etcd/services/watch/event-pacer.ts",
      "pauseMsMax",
    ],
    ["has reached {99 %} of its quota", "service/server/frontends/etcd/services/alarms.ts", "fullShare"],
  ],
  "reference/command-line.md": [
    ["but at least {5 s}", "tools/workers/worker-pool.ts", "loadMsMin"],
    ["at most {64} keys at a time", "cli/commands/operate/snapshot/from-etcd/etcd-pages.ts", "pageKeysMax"],
    ["and {5 s} later sends SIGKILL", "tools/child-processes/process-tree.ts", "graceMs"],
    ["quorate first waits {0.5 s}", "cli/commands/store/lock/run-guarded.ts", "signalDelayMsMax"],
  ],
  "reference/limits.md": [
    ["at most {200} nodes", "cli/commands/verify/maelstrom/test-flags.ts", "nodesMax"],
    ["and {10,000} clients", "cli/commands/verify/maelstrom/test-settings.ts", "clientsMax"],
    ["more than {10 s} to answer", "tools/maelstrom/cluster.ts", "initTimeoutMs"],
    ["{500} levels of nesting", "tools/maelstrom/envelope.ts", "depthMax"],
    ["{128 MB} of messages are in flight", "tools/maelstrom/network.ts", "delayedLengthMax"],
    ["services hold {128 MB}", "tools/maelstrom/services.ts", "storedLengthMax"],
    ["history has {64 MB}", "tools/maelstrom/recorder.ts", "historyLengthMax"],
    ["the first {300,000} events", "tools/maelstrom/journal.ts", "journalEventsMax"],
    ["events or {64 MB}", "tools/maelstrom/journal.ts", "journalLengthMax"],
    ["its first {4 MB}", "tools/maelstrom/node-log.ts", "partLengthMax"],
    ["does {256 KiB} of work for one connection", "service/replication/apply/work.ts", "sliceWork"],
    ["After every {1 MiB} of work", "service/replication/replica/answering.ts", "stepWorkMax"],
    ["more than {four} pending reads", "service/server/frontends/etcd/backend/backend.ts", "sharedReadsMax"],
    ["more than {8 KiB} of work", "service/replication/sessions/throttle.ts", "freeWork"],
    ["gets {16} times the normal rate", "service/replication/sessions/throttle.ts", "boostFactor"],
    [
      "has more than {32} conditions and operations",
      "service/server/frontends/etcd/backend/command-kind.ts",
      "plainPartsMax",
    ],
    ["recently committed in {100 ms}", "service/server/frontends/admission/write-budget.ts", "delayMsMax"],
    ["but at least {2 MiB}", "service/server/frontends/admission/write-budget.ts", "budgetBytesMin"],
    ["stops counting after {2 s}", "service/server/frontends/admission/write-budget.ts", "holdMsMax"],
    ["Writes of up to {64 KiB} overtake", "service/server/frontends/admission/fair-queue.ts", "smallCostMax"],
    ["the first {4 KiB} that a", "service/server/frontends/admission/write-budget.ts", "reservedBytes"],
    ["and {10 s} for HTTP", "service/server/frontends/http/http-gateway.ts", "writeMsMax"],
    ["A request of more than {256 KiB}", "service/server/frontends/admission/admission.ts", "freeUploadBytes"],
    ["but for at most {0.5 s}", "service/server/frontends/admission/admission.ts", "uploadMsMax"],
    ["has {5 seconds} for its TLS handshake", "service/server/frontends/socket-server.ts", "handshakeTimeout"],
    [
      "at most {1,024} frames in one iteration",
      "service/server/frontends/etcd/http2/http2-server.ts",
      "framesPerIterationMax",
    ],
    ["waits up to {50 ms} for other output", "service/server/frontends/etcd/http2/http2-server.ts", "pingDelayMsMax"],
    [
      "each pool holds {1,111} clients",
      "service/server/frontends/in-process/client-pool.ts",
      "sessionsPerPoolKind",
      1 / 3,
    ],
    ["up to {1,024} requests wait for one", "service/server/frontends/in-process/client-pool.ts", "waitersMax"],
    ["wait for one, for at most {10 s}", "service/server/frontends/in-process/client-pool.ts", "waitMsMax"],
    ["after {five} idle minutes", "service/server/frontends/in-process/client-pool.ts", "idleMsMax", 1 / units.minutes],
    ["{64} for a connection from a client", "service/host/descriptors.ts", "client"],
    ["{56} for a connection of an internal client", "service/host/descriptors.ts", "relay"],
    ["{48} for health checks and metrics", "service/host/descriptors.ts", "operator"],
    ["{24} for a connection with another replica", "service/host/descriptors.ts", "peer"],
    ["uses {seven} spare descriptors", "service/host/descriptors.ts", "sparesMax"],
  ],
  "store/disks.md": [
    [
      "{15 %} of `files/`",
      "service/replication/replica/reclaiming.ts",
      "cleaningShare",
      constantOf("service/host/files/node-disk-space.ts", "marginFactor"),
    ],

    ["may be about {200 ms} out of date", "service/host/repair/superblock.ts", "syncAfterMs"],
    ["The note takes {32} bytes", "service/host/repair/superblock-format.ts", "syncedBytes"],
    ["waits up to {ten seconds} for the repair", "service/server/replica/replica-node.ts", "rewriteMsMax"],
    ["scans its directory at {2.5 MiB} a second", "service/host/repair/disk-scan.ts", "scanBytesPerSecond"],
    ["rests {ten seconds} between passes", "service/host/repair/disk-scan.ts", "restMs"],
    ["the replicas notice within about {a second}", "service/host/files/node-disk-space.ts", "checkMs"],
    ["has more than {256 MiB} free", "service/host/files/node-disk-space.ts", "ampleFactor", 8 * units.MiB],
    [
      "Every {15 seconds}, whether it is busy or idle",
      "service/replication/replica/reclaiming.ts",
      "checksPerDecision",
      units.s,
    ],
    ["which count {four} times", "service/replication/replica/reclaiming.ts", "unusedWorth"],
    [
      "or after {three seconds}, in which case",
      "service/server/frontends/etcd/services/maintenance.ts",
      "defragmentMsMax",
    ],
  ],
  "store/access.md": [
    ["expires five to {ten minutes} after its last use", "service/store/auth/access-types.ts", "tokenTtlMs"],
    ["stop accepting it within {a second}", "service/server/frontends/etcd/tokens.ts", "knownMs"],
  ],
  "store/coordination.md": [
    ["buffers about {4 MiB} of events", "service/client/coordination/watch.ts", "bufferBytesMax"],
    ["for each {2,000} watches of the client", "service/replication/replica/feeds.ts", "queriesPerRepeat"],
    ["confirms once {a second}", "service/replication/replica/service-replica.ts", "holdMs"],
    [
      "no confirmation arrives for {three seconds}",
      "service/replication/client/feeds.ts",
      "silentIntervalsMax",
      units.s,
    ],
    ["can create {1,024} revisions at once", "service/replication/replica/replica-state.ts", "entryCommandsMax"],
    ["renews the lease {four} times per", "service/store/coordinator/claims.ts", "renewalsPerTtl"],
    ["the default is {10 s}", "service/client/coordination/lease.ts", "ttlMs"],
    ["plus up to {10 %} of its time to live", "service/replication/replica/service-time.ts", "lostShareMax"],
    ["`timeoutMs`, {10 s} by default", "service/client/connection/service-connection.ts", "timeoutMs"],
  ],
  "verify/databases.md": [
    ["takes {30} real seconds for one step", "programs/databases/database-process.ts", "secondsMax"],
    ["at most {1,024} connections", "programs/databases/supervisor.ts", "connectionsMax"],
    ["at most {256 MiB} at once", "programs/databases/supervisor.ts", "sentBytesMax"],
    ["the {ten} virtual seconds", "programs/databases/offline-server.ts", "leadUs", 1e-6],
    ["the {ten} virtual minutes", "programs/databases/init-program.ts", "leadMs", 1 / 60_000],
    ["hangs for {ten} real seconds", "programs/databases/offline-server.ts", "startSecondsMax"],
  ],
  "verify/programs.md": [
    ["about {128 MiB} at most", "programs/modules/cached-compiler.ts", "cacheBytesMax"],
    ["the default is {10,000}", "programs/run/fault-plan.ts", "durationMsMaxDefault"],
    ["more than {4 KiB} may be cut", "programs/disk/file-contents.ts", "pageBytes"],
    ["has waited {12.6} seconds", "programs/network/connection-timer.ts", "briefBackOffUsMax", 1e-6],
  ],
  "verify/counterexamples.md": [
    ["has room for {400} steps", "tools/reports/draw-violation.ts", "rowsShownOfOne"],
    ["A run of more than {12} steps", "tools/reports/explain/run-inputs.ts", "shortMax"],
    ["The last {500} strings", "cli/terminal/replay-names.ts", "replayNamesMax"],
  ],
  "verify/histories.md": [["guesses up to {four}", "cli/commands/verify/check/find-initial.ts", "candidatesMax"]],
  "verify/faults.md": [["about {20,000} events", "tools/simulator/harsh/measure-timescale.ts", "windowEventsMax"]],
  "verify/long-searches.md": [["makes {5,000} runs", "cli/commands/verify/run.ts", "runsDefault"]],
  "verify/byzantine.md": [
    ["about {500} lies", "tools/simulator/faults/traitors/fabricator.ts", "liesMax"],
    ["up to {24} altered copies", "tools/simulator/faults/traitors/fabricator.ts", "nearMissesOfMessageMax"],
  ],
  "reference/errors.md": [
    ["runs for more than {5 seconds}", "cli/options/scenario-argument.ts", "stepSecondsOfFile", units.s],
  ],
};

const amountIn = (quotation: string): number => {
  const [, number, unit] = /\{(\S+?)(?: (\S+))?\}/.exec(quotation)!;
  const count = numbers[number!] ?? Number(number!.replaceAll(",", ""));
  return unit === undefined ? count : count * units[unit as keyof typeof units];
};

describe.each(Object.entries(figures))("docs/%s", (page, rows) => {
  const text = readFileSync(`docs/${page}`, "utf8").replace(/\s+/g, " ");

  it.for(rows)("says: %s", ([quotation, file, constant, scale = 1]) => {
    expect(text.includes(quotation.replace(/[{}]/g, "")), "the page has these words").toBe(true);
    expect(scale * constantOf(file, constant)).toBeCloseTo(amountIn(quotation), 6);
  });
});
