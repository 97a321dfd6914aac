// The replicated service: its protocols under the simulator, and real replicas.
import { tests } from "./tests.mjs";

const transcript = (...names) =>
  tests("test/e2e/service/command-transcripts.slow.test.ts", ...names.map((name) => `the transcript of ${name}`));
const serializableReads = "test/e2e/service/command-transcripts.slow.test.ts: only --serializable reads";
const etcdTranscripts = "test/e2e/service/etcd/transcripts.slow.test.ts";

export const service = {
  // Under the simulator
  Raft: {
    sources: ["src/service/consensus/raft/", "src/course/service-scenarios/raft/"],
    works: [
      "src/service/consensus/raft/raft.test.ts",
      ...tests(
        "src/course/service-scenarios/raft/scenarios/conformance.slow.test.ts",
        "consensus/raft holds in",
        "consensus/raft-members holds in",
        "consensus/raft-lease holds in",
        "consensus/raft-damage holds in",
      ),
    ],
    refuses: "src/course/service-scenarios/raft/known-bugs.slow.test.ts: mutants finds",
  },
  PBFT: {
    sources: ["src/service/consensus/pbft/", "src/course/service-scenarios/pbft/"],
    works: [
      "src/service/consensus/pbft/one-liar.test.ts",
      ...tests("src/service/consensus/pbft/pbft.slow.test.ts", "holds in", "makes progress", "doubles its timeout"),
    ],
    refuses: "src/service/consensus/pbft/pbft.slow.test.ts: mutants finds",
  },
  "replication and sessions": {
    sources: ["src/service/replication/", "src/course/service-scenarios/replication/"],
    works: [
      "src/service/replication/sessions/client-sessions.test.ts",
      "src/course/service-scenarios/store/conformance.slow.test.ts: service/counter holds in",
      "src/course/service-scenarios/store/conformance.slow.test.ts: service/requests holds in",
      "src/course/service-scenarios/replication/replicate.slow.test.ts: satisfies all service properties",
    ],
    refuses: [
      "src/course/service-scenarios/replication/known-bugs.slow.test.ts: mutants finds",
      "src/course/service-scenarios/replication/replicate.slow.test.ts: reports divergence",
    ],
  },
  "the store's state machine": {
    sources: ["src/service/store/", "src/course/service-scenarios/store/"],
    works: [
      "src/service/store/kv/key-value-machine.test.ts",
      "src/course/service-scenarios/store/coordination-model.slow.test.ts",
      "src/course/service-scenarios/store/coordination/conformance.slow.test.ts: holds in",
    ],
    refuses: [
      "src/course/service-scenarios/store/known-bugs.slow.test.ts: mutants finds",
      "src/course/service-scenarios/store/all-commands/properties.slow.test.ts",
    ],
  },
  "the store's files": {
    sources: [
      "src/service/store/backend/",
      "src/service/store/history/",
      "src/service/store/snapshots/",
      "src/model/files/",
    ],
    works: [
      "src/course/service-scenarios/store/engine.slow.test.ts",
      ...tests(
        "test/e2e/service/store-files.slow.test.ts",
        "a short absence is made up from the log",
        "takes a checkpoint first",
      ),
    ],
    refuses: "test/e2e/service/store-files.slow.test.ts: a flipped bit in a file of the store",
  },

  // Using the store
  "store: keys": {
    sources: [
      "src/service/client/kv/",
      "src/cli/commands/store/kv/",
      "src/cli/commands/store/with-client",
      "src/cli/commands/store/quoted-bytes",
      "src/service/server/frontends/native/",
    ],
    works: [
      "test/e2e/service/key-value.test.ts",
      "test/e2e/service/range-stream.test.ts",
      "test/e2e/service/key-commands.slow.test.ts",
      ...transcript("kv"),
      serializableReads,
      "test/e2e/service/delete-limit.test.ts",
    ],
    refuses: ["test/e2e/service/wrong-arguments.test.ts", "test/e2e/cli/cluster.test.ts"],
  },
  "store: the client's connection": {
    sources: ["src/service/client/", "src/service/wire/", "src/service/host/transport/", "src/service/host/bare/"],
    works: [
      "test/e2e/service/closing-client.test.ts",
      "test/e2e/service/cut-client.test.ts",
      "src/service/client/connection/leader-request.test.ts",
    ],
    refuses: ["test/e2e/service/outages.test.ts", "src/service/client/service-errors.test.ts"],
  },
  "store: transactions": {
    sources: ["src/service/store/kv/transaction", "src/cli/commands/store/kv/"],
    works: [
      "src/service/store/kv/transaction.test.ts",
      "test/e2e/service/coordination-commands.slow.test.ts: a transaction read from a UTF-16 file",
      ...transcript("txn"),
      "test/e2e/service/key-value.test.ts: each kind of condition",
      "test/e2e/service/coordination.test.ts: transactions",
    ],
    refuses: [
      "test/e2e/service/coordination-commands.slow.test.ts: an invalid transaction changes nothing",
      "test/e2e/service/store-work.slow.test.ts: a command that reads too many keys is refused",
    ],
  },
  "store: history, watches and leases": {
    sources: [
      "src/service/client/coordination/",
      "src/cli/commands/store/compact",
      "src/cli/commands/store/lease",
      "src/cli/commands/store/until-stopped",
    ],
    works: [
      "test/e2e/service/pushed-watches.test.ts",
      ...tests("test/e2e/service/store-history.slow.test.ts", "reads at old revisions", "thousands of leases"),
      "test/e2e/service/coordination-commands.slow.test.ts: the history of a leased key",
      ...transcript("history"),
      "test/e2e/service/command-transcripts.slow.test.ts: lease show counts",
      "test/e2e/service/coordination.test.ts",
    ],
    refuses: [
      "src/service/store/history/retention.test.ts: refuses new keys",
      "test/e2e/service/coordination-commands.slow.test.ts: refuses the empty prefix",
    ],
  },
  "store: locks and elections": {
    sources: [
      "src/service/client/coordination/",
      "src/service/store/coordinator/",
      "src/cli/commands/store/lock/",
      "src/tools/child-processes/",
    ],
    works: [
      "test/e2e/service/coordination.test.ts",
      "test/e2e/service/lock-queue.test.ts",
      ...tests("test/e2e/service/coordination-commands.slow.test.ts", "quorate lock runs a command", "quorate elect"),
      ...tests(
        "test/e2e/service/lock-command.slow.test.ts",
        "passes the standard streams",
        "prints the lock",
        "background processes keep running",
      ),
    ],
    refuses: [
      "test/e2e/service/coordination-commands.slow.test.ts: when the lock is lost",
      ...tests(
        "test/e2e/service/lock-command.slow.test.ts",
        "a command without --",
        "before the lock is released, on SIGTERM",
        "the process group of quorate is killed",
      ),
    ],
  },
  "store: HTTP": {
    sources: ["src/service/server/frontends/http/", "src/service/server/frontends/in-process/"],
    works: ["test/e2e/service/http.test.ts", "test/e2e/service/http-semantics.test.ts", serializableReads],
    refuses: "test/e2e/service/http.test.ts: is refused with 413",
  },
  "store: custom state machines": {
    sources: [
      "src/cli/commands/operate/load-machine",
      "src/service/server/replica/watched-machine",
      "src/service/replication/files/",
    ],
    works: [
      "test/e2e/service/readme.slow.test.ts",
      "test/e2e/service/machine-files.slow.test.ts: a lagging replica receives the files",
    ],
    refuses: ["test/e2e/service/alarm.test.ts", "test/e2e/service/user-errors.test.ts"],
  },
  "store: logs from another compiler": {
    sources: [
      "src/tools/user-files/compare-compilers",
      "src/tools/user-files/hidden-loads",
      "src/service/host/directory/last-starter",
    ],
    works: tests("test/e2e/cli/older-logs.slow.test.ts", "runs as in the simulator", "is compared only until"),
    refuses: "test/e2e/cli/older-logs.slow.test.ts: names an edit that keeps the old behaviour",
  },
  "store: bugs in a custom state machine": {
    sources: [
      "src/service/replication/apply/",
      "src/service/server/log/state-alarm.ts",
      "src/course/service-scenarios/replication/checked-machine.ts",
    ],
    works: tests("test/e2e/service/machine-faults.slow.test.ts", "a state that can't be saved", "timers that fail"),
    refuses: [
      "test/e2e/service/machine-faults.slow.test.ts: faults that stop a replica",
      "src/course/service-scenarios/replication/checked-machine.slow.test.ts: is a violation (0)",
    ],
  },
  "custom state machines: transactions": {
    sources: ["src/service/replication/transactions/", "src/service/server/replica/promise-guard.ts"],
    works: "src/course/service-scenarios/replication/transactions.slow.test.ts",
    refuses: "test/e2e/service/machine-faults.slow.test.ts: with transactions",
  },
  "host names": {
    sources: ["src/service/host/names/"],
    works: "test/e2e/service/names.slow.test.ts: names resolve as the system resolves them",
    refuses: "test/e2e/service/names.slow.test.ts: dead, slow and moved names",
  },
  "store: replicas inside an application": {
    sources: ["docs/store/embedding.md", "src/service/server/serve.ts"],
    works: "test/e2e/service/embedding.slow.test.ts",
    // The page's simulated test holds, and then finds the mistake that the page makes.
    refuses: "test/repository/docs.slow.test.ts: embedding.md has programs and commands",
  },
  "store: a cluster in a test": {
    sources: ["src/entries/testing/"],
    works: "test/e2e/testing/test-cluster.test.ts",
    refuses: "test/e2e/testing/test-cluster.test.ts: fails the test in which replicas diverged",
  },

  // etcd's API
  "etcd: keys, leases and locks": {
    sources: ["src/service/server/frontends/", "src/service/store/etcd/"],
    works: [
      "test/e2e/service/etcd/kv.test.ts",
      "test/e2e/service/etcd/coordination.test.ts",
      "test/e2e/service/etcd/operations.test.ts",
      etcdTranscripts,
      "src/service/store/etcd/dialect.test.ts",
      "src/service/server/frontends/etcd/services/maintenance.test.ts",
    ],
    refuses: [
      "test/e2e/service/etcd/bad-input.slow.test.ts: bad input over gRPC refuses",
      "src/service/server/frontends/etcd/statuses.test.ts",
    ],
  },
  "etcd: watches": {
    sources: ["src/service/server/frontends/etcd/services/watch/", "src/service/server/frontends/etcd/backend/"],
    works: [
      ...tests(
        "test/e2e/service/etcd/watch.slow.test.ts",
        "begins after every write",
        "answers its requests in their order",
        "waits for a future revision",
        "keeps a large revision",
        "a quiet watch gets progress notifications",
      ),
      `${etcdTranscripts}: etcd's keys`,
    ],
    refuses: tests("test/e2e/service/etcd/watch.slow.test.ts", "if its start is compacted", "with hasleader ends"),
  },
  "etcd: the JSON gateway": {
    sources: ["src/service/server/frontends/etcd/json/"],
    works: tests(
      "test/e2e/service/etcd/json-gateway.slow.test.ts",
      "answers in etcd's JSON",
      "streams a watch",
      "serves the version",
    ),
    refuses: "test/e2e/service/etcd/json-gateway.slow.test.ts: refuses",
  },
  "etcd: HTTP/2 and admission": {
    sources: ["src/service/server/frontends/etcd/http2/", "src/service/server/frontends/admission/"],
    works: ["test/http2/node-client.test.ts", "src/service/server/frontends/admission/fair-queue.test.ts"],
    refuses: [
      "src/service/server/frontends/etcd/http2/limits.test.ts: ends a flood of",
      ...tests(
        "test/e2e/service/etcd/fairness.slow.test.ts",
        "ends a call at its grpc-timeout",
        "before a throttled backlog",
      ),
    ],
  },
  "etcd: what grpc-go tolerates": {
    sources: ["src/service/server/frontends/etcd/grpc/", "src/service/server/frontends/etcd/http2/"],
    works: "test/e2e/service/etcd/tolerance.test.ts: runs a unary call once",
    refuses: "test/e2e/service/etcd/tolerance.test.ts: refuses the preflight request",
  },
  "etcd: moving in": {
    sources: ["src/cli/commands/operate/etcd-flags/", "src/cli/commands/operate/snapshot/from-etcd/"],
    works: [
      "test/e2e/cli/etcd-flags.test.ts",
      "test/e2e/etcd/from-etcd.test.ts",
      ...tests(
        "test/e2e/etcd/from-etcd-users.slow.test.ts",
        "a copy keeps users",
        "a copy names the passwords",
        "a copy without any password",
      ),
    ],
    refuses: "test/e2e/etcd/from-etcd.test.ts: refuses a value that could not be written again",
  },

  // Access
  "access control": {
    sources: ["src/service/store/auth/", "src/service/server/requests/"],
    works: [
      "test/e2e/access/access.slow.test.ts: serves a client with a password",
      ...tests("test/e2e/access/table.slow.test.ts", "has a row for each method", "a sample of the table"),
      `${etcdTranscripts}: etcd's auth`,
      "src/service/store/auth/permits.test.ts",
      "test/e2e/access/new-passwords.test.ts",
      "src/service/store/auth/store-access.test.ts",
      "src/service/server/frontends/etcd/tokens.test.ts",
      "src/service/server/requests/logins.test.ts",
    ],
    refuses: [
      "test/e2e/access/restart.slow.test.ts: serves nothing by the rights in its snapshot",
      ...tests(
        "test/e2e/access/access.slow.test.ts",
        "ends quiet watches",
        "lets no client name its own principal",
        "refuses forged tokens",
        "lets no empty password",
        "until the password changes",
        "asks for a password on a listener without TLS",
      ),
    ],
  },
  "quorate auth": {
    sources: ["src/cli/commands/operate/auth/"],
    works: ["test/e2e/access/command.slow.test.ts", ...transcript("auth")],
    refuses: "test/e2e/access/undoing-commands.slow.test.ts",
  },
  "TLS and quorate certs": {
    sources: ["src/service/host/tls/", "src/cli/commands/operate/certs"],
    works: [
      "test/e2e/cli/options.slow.test.ts: quorate certs",
      "test/e2e/service/renew-certificates.test.ts",
      "test/e2e/cli/certs.slow.test.ts",
      ...transcript("certs"),
    ],
    refuses: [
      "test/e2e/cli/certs.slow.test.ts: another cluster is refused",
      "src/service/host/tls/security.test.ts: expired certificates are refused",
      "test/e2e/service/client-certificates.test.ts: from another CA is refused",
    ],
  },

  // Operating a cluster
  "quorate up, serve and status": {
    sources: [
      "src/cli/commands/operate/up",
      "src/cli/commands/operate/serve",
      "src/cli/commands/operate/sta",
      "src/cli/commands/operate/replica-",
      "src/cli/commands/operate/ask-replica",
      "src/service/server/",
    ],
    works: [
      "test/e2e/service/readme.slow.test.ts",
      "test/e2e/processes/up-etcd.slow.test.ts",
      ...transcript("up"),
      "test/e2e/service/status-command.slow.test.ts",
      "test/e2e/service/serve.test.ts",
      "src/service/server/config/replica-configuration.test.ts",
      "src/service/server/replica/event-text.test.ts",
    ],
    refuses: ["test/e2e/cli/start-refusals.test.ts", "test/e2e/cli/cluster.test.ts"],
  },
  "quorate setup and the runbook": {
    sources: ["src/cli/commands/operate/setup/", "docs/store/operations.md", "deploy/"],
    works: ["test/e2e/cli/setup.slow.test.ts", "test/deploy/runbook.slow.test.ts: through every procedure"],
    refuses: "test/e2e/cli/setup.slow.test.ts: before it writes anything",
  },
  "the log of a replica": {
    sources: ["src/service/server/log/"],
    works: "test/e2e/service/log.slow.test.ts",
    refuses: "src/service/server/log/replica-log.test.ts: a client's text can't begin a line",
  },
  "quorate member": {
    sources: ["src/cli/commands/operate/member/", "src/service/server/replica/member-"],
    works: [
      "test/e2e/service/member-replace.slow.test.ts: a replacement at the old addresses",
      "test/e2e/processes/members.slow.test.ts",
      "test/e2e/service/moving-members.slow.test.ts: moved members are found",
      ...transcript("member"),
    ],
    refuses: [
      "src/service/consensus/raft/membership.test.ts",
      "test/e2e/service/member-replace.slow.test.ts: a wrong id or address",
      ...tests(
        "test/e2e/service/moving-members.slow.test.ts",
        "restarted from an older copy",
        "reuses its id with a new disk",
      ),
      "test/e2e/service/leadership-transfer.test.ts: fails, and is not repeated",
    ],
  },
  "founding and quorate recover": {
    sources: ["src/service/host/founding/", "src/cli/commands/operate/recover"],
    works: [
      "test/e2e/service/founding.test.ts",
      "test/e2e/service/restore.slow.test.ts: recover ends a lock",
      ...transcript("recover"),
    ],
    refuses: [
      "test/e2e/service/founding.test.ts: replicas that lost their disks stop",
      "test/e2e/service/member-replace.slow.test.ts: a recovery is refused",
    ],
  },
  "PBFT clusters": {
    sources: ["src/service/*/pbft/"],
    works: ["test/e2e/service/pbft-adapter.test.ts", "test/e2e/processes/pbft.slow.test.ts"],
    refuses: "test/e2e/processes/pbft.slow.test.ts: with a Byzantine primary",
  },
  "metrics and probes": {
    sources: ["src/service/server/admin/"],
    works: [
      "test/e2e/service/store-metrics.test.ts",
      "test/e2e/service/etcd/probes.test.ts",
      "test/e2e/service/etcd/metrics.slow.test.ts: a replica serves what etcd's alerts",
      "src/service/server/admin/metrics.test.ts",
      "src/service/server/admin/replica-pages.test.ts",
      "src/service/server/frontends/etcd/json/health.test.ts",
      "src/service/server/requests/request-metrics.test.ts",
    ],
    refuses: "src/service/server/admin/admin-listener.test.ts: the admin pages refuse cross-site requests",
  },

  // Disks and backups
  "the write-ahead log": {
    sources: ["src/service/host/"],
    works: [
      "src/service/host/wal/write-ahead-log.test.ts",
      "test/e2e/hosts/killed-host.slow.test.ts: recovers every acknowledged value",
    ],
    refuses: "src/service/host/wal/write-ahead-log.test.ts: refuses to start without a segment",
  },
  "full disks": {
    sources: ["src/service/host/files/", "src/service/replication/replica/space"],
    works: [
      "test/e2e/service/disk-space.test.ts",
      ...tests(
        "test/e2e/service/full-disks.slow.test.ts",
        "a follower that is full alone",
        "the space of deleted values returns",
      ),
    ],
    refuses: tests("test/e2e/service/full-disks.slow.test.ts", "with both followers full", "without a reserve"),
  },
  "repair and quorate directory": {
    sources: [
      "src/service/host/repair/",
      "src/service/server/replica/repair",
      "src/cli/commands/operate/*directory.ts",
      "src/cli/commands/operate/log-dump",
    ],
    works: [
      "test/e2e/damage/operator.slow.test.ts: show damage, and then its repair",
      ...tests(
        "test/e2e/damage/findings.slow.test.ts",
        "a quiet replica replaces a damaged entry",
        "finishes first",
        "is reported once, with its name",
      ),
      "test/e2e/damage/directory.slow.test.ts",
      ...tests(
        "test/e2e/damage/repair.slow.test.ts",
        "the scan finds a damaged value",
        "heal from one that lags",
        "writes its log and its small files again",
        "frees the damaged files",
        "a cluster of 3 restarts by itself",
      ),
      ...transcript("directory"),
    ],
    refuses: [
      "test/e2e/damage/operator.slow.test.ts: exits with 74",
      ...tests(
        "test/e2e/damage/repair.slow.test.ts",
        "two damaged logs elect no leader",
        "without one file of its superblock",
      ),
    ],
  },
  "scheduled backups": {
    sources: ["src/cli/commands/operate/snapshot/"],
    works: "test/e2e/service/scheduled-backups.slow.test.ts",
    refuses: "test/e2e/service/scheduled-backups.slow.test.ts: but no other file",
  },
  "a kill, or a power loss": {
    sources: ["src/service/host/repair/"],
    works: [
      "test/e2e/damage/kill.slow.test.ts: two replicas of three elect a leader",
      "test/programs/store/brief.slow.test.ts",
      "test/programs/store/kills.slow.test.ts: if only processes were killed",
    ],
    refuses: "test/e2e/damage/kill.slow.test.ts: an unreadable last write makes the vote doubtful",
  },
  "quorate snapshot": {
    sources: [
      "src/cli/commands/operate/snapshot/",
      "src/service/client/backup/",
      "src/service/server/replica/restored-",
    ],
    works: [
      ...tests(
        "test/e2e/service/snapshot.slow.test.ts",
        "comes back after all disks are lost",
        "is restored into another directory",
        "is saved while the first member hangs",
      ),
      ...transcript("snapshot"),
      serializableReads,
    ],
    refuses: tests(
      "test/e2e/service/snapshot.slow.test.ts",
      "a damaged file leaves a directory that does not start",
      "restored from another file",
      "is restored as a checkpoint",
    ),
  },
  "quorate kv export and import": {
    sources: ["src/service/client/backup/", "src/cli/commands/store/kv/*port"],
    works: [
      "test/e2e/service/restore-revision.test.ts",
      "test/e2e/service/restore.slow.test.ts: kv import ends locks and watches",
      ...transcript("export"),
      serializableReads,
      "src/cli/commands/store/kv/import-target.test.ts",
    ],
    refuses: "test/e2e/service/backup.test.ts: a backup is refused on opening",
  },
  "quorate mark-restored": {
    sources: ["src/*/mark-restored"],
    works: ["test/e2e/service/restore.slow.test.ts: each restore with mark-restored", ...transcript("mark-restored")],
    refuses: "test/e2e/service/restore.slow.test.ts: mark-restored refuses a directory",
  },
};
