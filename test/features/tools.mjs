// The testing tools: simulator, explorer, checkers and traces.
import { tests } from "./tests.mjs";

export const tools = {
  // Simulator
  "simulator: searches and shrinking": {
    sources: ["src/tools/simulator/", "src/model/"],
    works: ["src/tools/simulator/campaign/campaign.test.ts", "src/course/lab/catalog/bugs.slow.test.ts"],
    refuses: [
      "src/tools/simulator/campaign/campaign.test.ts: finds a reordering",
      "src/course/lab/shrinking.slow.test.ts",
      "src/tools/reports/explained-bugs.slow.test.ts",
    ],
  },
  "simulator: what happened in the runs": {
    sources: ["src/tools/simulator/occurrences/", "src/tools/reports/audit/"],
    works: [
      "src/tools/reports/audit/slips.test.ts: the first ten lines reveal",
      "test/e2e/cli/user-file.slow.test.ts: say what happened",
    ],
    refuses: "src/tools/reports/audit/slips.test.ts: whose name is nearly right",
  },
  "simulator: faults and traitors": {
    sources: ["src/tools/simulator/faults/", "src/tools/simulator/network/"],
    works: [
      "src/tools/simulator/faults/fault-injector.test.ts",
      "src/tools/simulator/faults/traitors/traitors.test.ts",
    ],
    refuses: "src/course/lab/lies-outside-claims.slow.test.ts",
  },
  "simulator: harsh runs": {
    sources: ["src/tools/simulator/harsh/"],
    works: "src/tools/simulator/harsh/harsh-runs.slow.test.ts",
    refuses: "src/tools/simulator/harsh/harsh-runs.slow.test.ts: which plain runs miss",
  },
  "simulator: shaped runs": {
    sources: ["src/tools/simulator/harsh/shapes/"],
    works: "src/tools/simulator/harsh/shapes/shapes.test.ts",
    refuses: "test/attacks/deep-bugs.slow.test.ts: is found within 5,000 runs",
  },
  "simulator: copies of what init returns": {
    sources: ["src/model/plain/copy-initial"],
    works: [
      "src/tools/checkers/properties/own-property.test.ts: gives each process its own state",
      "src/course/service-scenarios/replication/copied-values.test.ts: don't share a constant",
    ],
    refuses: "src/model/runtime/instance-tree.test.ts: only a simulation copies",
  },
  "simulator: faults per round": {
    sources: ["src/tools/simulator/faults/rounds/"],
    works: "src/tools/simulator/faults/rounds/rounds.slow.test.ts",
    refuses: "test/attacks/attacks.slow.test.ts: breaks in its known run",
  },
  "simulator: saved steps": {
    sources: ["src/tools/simulator/replay/", "src/tools/simulator/pinned/"],
    works: ["src/tools/simulator/replay/saved-run.test.ts", "test/e2e/cli/user-file.slow.test.ts: --save-test"],
    refuses: "src/tools/simulator/pinned/pinned-run.test.ts: refuses a step of a process that does not exist",
  },
  "simulator: determinism": {
    sources: ["src/tools/simulator/engine/", "src/tools/simulator/replay/"],
    works: [
      "test/released/saved-runs.test.ts",
      "test/attacks/attacks.slow.test.ts: has the hash that it had",
      "test/attacks/deep-bugs.slow.test.ts: have the hash that they had",
      "test/e2e/cli/run.slow.test.ts: gives the same hash for the same seed",
    ],
    refuses: "src/tools/simulator/replay/replay-string.test.ts: is rejected if any one character is wrong",
  },
  "quorate run": {
    sources: [
      "src/cli/commands/verify/run",
      "src/cli/options/",
      "src/cli/search/",
      "src/cli/terminal/",
      "src/cli/workers/",
      "src/tools/searches/",
      "src/tools/workers/",
    ],
    works: tests(
      "test/e2e/cli/run.slow.test.ts",
      "exits with 0 if all properties hold",
      "prints the documented JSON fields",
      "writes the shrunk violation",
      "starts no further run",
      "warns if --set",
      "says when",
      "prints a violation in a pipe",
    ),
    refuses: tests(
      "test/e2e/cli/run.slow.test.ts",
      "exits with 1 on a violation",
      "reports an unfinished exhaustive search",
      "exits with 130 on Ctrl-C",
      "bad input",
    ),
  },
  "quorate run --bug and --story": {
    sources: ["src/cli/commands/verify/list-bugs", "src/tools/reports/examples/"],
    works: tests(
      "test/e2e/cli/bugs.slow.test.ts",
      "shows the changed line as a diff",
      "lists the known bugs",
      "prints the example run with --story",
    ),
    refuses: tests(
      "test/e2e/cli/bugs.slow.test.ts",
      "a bug that no run reproduces is undecided",
      "and suggests an alternative",
    ),
  },
  "quorate run FILE": {
    sources: ["src/tools/user-files/"],
    works: [
      ...tests(
        "test/e2e/cli/user-file.slow.test.ts",
        "can import from quorate",
        "may load for longer",
        "gets an exact verdict from --exhaustive",
        "quorate lab describes a scenario file",
      ),
      ...tests(
        "test/e2e/cli/user-project.slow.test.ts",
        "a project loads as with tsx",
        "names the line of the imported",
      ),
      "test/e2e/cli/module-instances.slow.test.ts: share one instance of CommonJS and JSON",
    ],
    refuses: tests(
      "test/e2e/cli/user-file.slow.test.ts",
      "if the property was never checked",
      "if a declared fault was never injected",
      "in a handler is reported as a protocol violation",
      "reports a handler that loops forever as a violation",
      "needs #NAME",
      "mutating a sent message is reported",
      "was found before a handler looped",
    ),
  },
  "quorate run --processes": {
    sources: ["src/tools/real-processes/"],
    works: tests(
      "test/e2e/cli/processes.slow.test.ts",
      "a protocol for reliable links completes",
      "a restart is a new process",
    ),
    refuses: "test/e2e/cli/processes.slow.test.ts: a known bug is caught",
  },
  "quorate run --upgrade-from": {
    sources: ["src/course/service-scenarios/replication/upgrade/"],
    works: "src/course/service-scenarios/replication/upgrade/upgrade.slow.test.ts: the upgrade check passes",
    refuses: tests(
      "src/course/service-scenarios/replication/upgrade/upgrade.slow.test.ts",
      "if the new version answers a command differently",
      "if old snapshots are not converted",
      "a lower version is refused",
    ),
  },
  "quorate replay": {
    sources: ["src/cli/commands/verify/replay"],
    works: "test/e2e/cli/run.slow.test.ts: quorate replay reproduces",
    refuses: [
      "test/e2e/cli/run.slow.test.ts: quorate replay refuses",
      "test/e2e/cli/options.slow.test.ts: quorate replay refuses",
      "test/e2e/cli/user-file.slow.test.ts: a run replays only while its file is unchanged",
    ],
  },
  "quorate matrix": {
    sources: ["src/cli/commands/verify/matrix/"],
    works: [
      ...tests(
        "test/e2e/cli/lab.slow.test.ts",
        "quorate matrix passes the claimed model",
        "quorate matrix prints a Markdown table",
      ),
      "test/e2e/cli/options.slow.test.ts: quorate matrix",
    ],
    refuses: "test/e2e/cli/lab.slow.test.ts: quorate matrix reports cells that it had no time for",
  },
  "quorate mutants": {
    sources: ["src/cli/commands/verify/mutants/"],
    works: [
      "test/e2e/cli/lab.slow.test.ts: quorate mutants finds a known bug",
      "test/e2e/cli/options.slow.test.ts: quorate mutants",
    ],
    refuses: "test/e2e/cli/lab.slow.test.ts: quorate mutants exits with 2",
  },
  "quorate merge": {
    sources: ["src/cli/commands/verify/merge", "src/tools/reports/shards/"],
    works: tests(
      "test/e2e/cli/shards.slow.test.ts",
      "the shards together run each seed once",
      "escapes markup from a history in JUnit",
      "merges the shards of",
    ),
    refuses: tests(
      "test/e2e/cli/shards.slow.test.ts",
      "reports a violation with a string",
      "undecided while a shard is missing",
      "merge refuses invalid input",
    ),
  },
  "the text, JSON and JUnit of reports": {
    sources: ["src/tools/reports/"],
    works: ["src/cli/commands/verify/presentations.slow.test.ts", "test/e2e/cli/transcripts.slow.test.ts"],
    refuses: "test/e2e/cli/transcripts.slow.test.ts: the transcript of check",
  },
  assertHolds: {
    sources: ["src/entries/testing/assert-holds"],
    works: "test/e2e/testing/assert-holds.test.ts",
    refuses: "test/e2e/testing/assert-holds.test.ts: throws an error with the diagram",
  },

  // Explorer
  "explorer: states": {
    sources: ["src/tools/explorer/"],
    works: ["src/tools/explorer/explore.test.ts", "src/tools/explorer/reference/published-counts.test.ts"],
    refuses: "src/tools/explorer/explore.test.ts: reports an exception in a handler",
  },
  "explorer: the same verdicts as the simulator": {
    sources: ["src/tools/explorer/faults/", "src/tools/explorer/steps/"],
    works: "src/tools/explorer/agrees-with-runs.slow.test.ts: random runs keep",
    refuses: "src/tools/explorer/agrees-with-runs.slow.test.ts: confirms each counterexample",
  },
  "explorer: symmetry and reduction": {
    sources: ["src/tools/explorer/reductions/"],
    works: [
      "src/tools/explorer/reductions/symmetry.test.ts",
      "src/tools/explorer/reductions/reduction.slow.test.ts: two-phase commit: leaves less than a quarter",
    ],
    refuses: "src/tools/explorer/reductions/reduction.slow.test.ts: finds a bug in two-phase commit",
  },
  "explorer: unsynced writes": {
    sources: ["src/tools/explorer/steps/unsynced-frames", "src/tools/explorer/steps/eager-sync"],
    works: "src/tools/explorer/steps/unsynced-frames.slow.test.ts",
    refuses: "src/tools/explorer/steps/unsynced-frames.test.ts",
  },
  "explorer: shared objects": {
    sources: ["src/tools/explorer/states/sharing"],
    works: "src/tools/explorer/states/sharing.test.ts: stay one object in a search",
    refuses: "src/tools/explorer/states/sharing.test.ts: are one object for an invariant",
  },
  "explorer: liveness": {
    sources: ["src/tools/explorer/liveness/"],
    works: "src/tools/explorer/liveness/liveness.test.ts",
    refuses: "src/tools/explorer/liveness/liveness.test.ts: can livelock in lockstep",
  },
  "explorer: goals": {
    sources: ["src/tools/explorer/search/"],
    works: "src/tools/explorer/reach.slow.test.ts: finds a Paxos run",
    refuses: tests(
      "src/tools/explorer/reach.slow.test.ts",
      "reports an unreachable goal",
      "reports unknown if it hits a limit",
    ),
  },
  "explorer: the FLP adversary": {
    sources: ["src/tools/explorer/valency/"],
    works: [
      "src/tools/explorer/valency/valency.test.ts",
      "test/e2e/cli/adversary.slow.test.ts: run against Paxos replays",
    ],
    refuses: "src/tools/explorer/valency/valency.test.ts: a schedule is rejected if a process decides",
  },
  "quorate explore": {
    sources: ["src/cli/commands/verify/explore/"],
    works: [
      ...tests(
        "test/e2e/cli/explore.slow.test.ts",
        "prints the published state counts",
        "shows the run that reaches a goal",
      ),
      "test/e2e/cli/options.slow.test.ts: quorate explore",
    ],
    refuses: [
      ...tests(
        "test/e2e/cli/explore.slow.test.ts",
        "exits with 1 on a violation",
        "refuses a scenario that relies on time bounds",
      ),
      "test/e2e/cli/bugs.slow.test.ts: finds the bug exhaustively",
    ],
  },
  "stacks: renumbered": {
    sources: ["src/model/runtime/"],
    works: "src/model/runtime/group.test.ts: translates",
    refuses: "src/model/runtime/group.test.ts: refuses processes outside its group",
  },

  // Checkers
  "checkers: properties of runs": {
    sources: ["src/tools/checkers/"],
    works: ["src/tools/checkers/properties/own-property.test.ts"],
    refuses: [
      "src/tools/checkers/properties/invariant.test.ts: a violated invariant quotes its text",
      "src/tools/simulator/engine/invariant-checks.test.ts",
      "src/tools/explorer/states/initial-states.test.ts",
      "src/model/runtime/refuse-promise.test.ts",
    ],
  },
  "checkers: linearizability": {
    sources: ["src/tools/checkers/linearizability/", "src/tools/checkers/models/"],
    works: [
      "src/tools/checkers/linearizability/linearizability.test.ts",
      ...tests(
        "src/tools/checkers/linearizability/zones.slow.test.ts",
        "the zone algorithm agrees",
        "a counterexample shows where its values come from",
        "the checker falls back",
      ),
    ],
    refuses: [
      "src/tools/checkers/linearizability/linearizability.test.ts: a stale read violates",
      "src/tools/checkers/linearizability/monitors/monitors.slow.test.ts: monitors agree with brute force",
    ],
  },
  "checkers: weaker consistency": {
    sources: ["src/tools/checkers/consistency/"],
    works: [
      "src/tools/checkers/consistency/consistency-table.test.ts",
      "src/tools/checkers/consistency/pram-consistency.test.ts",
      "src/tools/checkers/consistency/session-guarantees.test.ts",
    ],
    refuses: [
      "src/tools/checkers/consistency/causal-consistency.test.ts: are both violations",
      "src/tools/checkers/consistency/sequential-consistency.test.ts: are a violation",
    ],
  },
  "checkers: sets and counters": {
    sources: ["src/tools/checkers/consistency/"],
    works: "src/tools/checkers/consistency/intervals.test.ts",
    refuses: "src/tools/checkers/consistency/final-reads.slow.test.ts",
  },
  "checkers: logs and queues": {
    sources: ["src/tools/checkers/recorded/log-", "src/tools/checkers/consistency/queue"],
    works: [
      "src/tools/checkers/recorded/log-consumers.test.ts",
      "src/tools/checkers/consistency/queue-delivery.test.ts",
    ],
    refuses: "src/tools/checkers/recorded/log-oracle.slow.test.ts",
  },
  "checkers: transactions": {
    sources: ["src/tools/checkers/transactions/"],
    works: [
      "src/tools/checkers/transactions/consistency-models.test.ts",
      "src/tools/checkers/transactions/register-differential.slow.test.ts: checkRegisters agrees with brute force",
    ],
    refuses: "src/tools/checkers/transactions/anomalies.test.ts",
  },
  "checkers: watches, leases and locks": {
    sources: ["src/tools/checkers/coordination/"],
    works: "src/tools/checkers/coordination/check-coordination.test.ts",
    refuses: "test/e2e/cli/check-coordination.test.ts: checking lock records in UTF-16",
  },
  "checkers: formats": {
    sources: ["src/tools/checkers/formats/"],
    works: [
      "src/tools/checkers/formats/formats.test.ts",
      "src/cli/commands/verify/check/read-table.test.ts",
      "src/tools/checkers/recorded/differential.slow.test.ts: every format gives the same verdict",
    ],
    refuses: [
      "src/tools/checkers/formats/answers.test.ts: two different answers are refused",
      "src/tools/checkers/recorded/unread-fields.test.ts: refuses an unknown name",
    ],
  },
  "quorate replay --inspect": {
    sources: ["src/cli/commands/verify/replay"],
    works: tests(
      "test/e2e/cli/inspect.slow.test.ts",
      "stops once at each breakpoint",
      "for longer than a step may take",
      "waits on port 9229",
    ),
    refuses: "test/e2e/cli/inspect.slow.test.ts: refuses a port that is in use",
  },
  "counterexamples of histories": {
    sources: ["src/tools/checkers/recorded/"],
    works: ["src/tools/checkers/recorded/evidence.test.ts", "src/cli/commands/verify/check/explanations.test.ts"],
    refuses: "src/cli/commands/verify/check/counterexamples.slow.test.ts",
  },
  "quorate check": {
    sources: ["src/cli/commands/verify/check/"],
    works: ["test/e2e/cli/check.test.ts", "test/e2e/cli/options.slow.test.ts: quorate check"],
    refuses: "test/e2e/cli/check.test.ts: reports invalid input in one sentence",
  },
  "quorate maelstrom": {
    sources: ["src/cli/commands/verify/maelstrom/", "src/tools/maelstrom/"],
    works: [
      ...tests("test/e2e/maelstrom/workloads.slow.test.ts", "a correct node passes", "a killed node starts again"),
      "test/e2e/maelstrom/bad-programs.slow.test.ts: --test-count",
    ],
    refuses: [
      "test/e2e/maelstrom/workloads.slow.test.ts: a broken node fails",
      "test/e2e/maelstrom/bad-programs.slow.test.ts: refuses",
    ],
  },

  // Traces
  "traces: files and diagrams": {
    sources: ["src/tools/trace/"],
    works: ["src/tools/trace/file/trace-file.test.ts", "src/tools/trace/text/diagram.test.ts"],
    refuses: "src/tools/trace/file/trace-file.test.ts: the error for malformed file",
  },
  "quorate export": {
    sources: [
      "src/cli/commands/verify/export",
      ...["export", "svg", "diagram", "scene"].map((name) => `src/tools/trace/${name}/`),
    ],
    works: [
      "src/tools/trace/export/export-svg.test.ts",
      "test/e2e/cli/lab.slow.test.ts: quorate export writes",
      "src/tools/trace/export/export-mermaid.slow.test.ts",
      "test/e2e/cli/options.slow.test.ts: unless --all is given",
    ],
    refuses: "test/e2e/cli/lab.slow.test.ts: quorate export refuses",
  },
};
