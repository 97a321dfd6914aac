// The course: textbook, lessons and graders.
import { tests } from "./tests.mjs";

const topic = (folder) => ({
  works: `src/course/textbook/${folder}/conformance.test.ts: holds in`,
  refuses: `src/course/textbook/${folder}/known-bugs.test.ts: mutants finds`,
});

/** One correct solution, and mistakes that between them cover each test and property that any mistake names. */
const grader = (exercise, solution) => ({
  works: [
    `test/exercises/all-cases.slow.test.ts: ${exercise} passes ${solution} in every stage`,
    "test/exercises/definitions.test.ts: has the stored points",
  ],
  refuses: [
    `test/exercises/all-cases.slow.test.ts: ${exercise} for each test and property`,
    `test/exercises/properties.test.ts: ${exercise}`,
  ],
});

export const course = {
  // Textbook
  "textbook: broadcast": topic("broadcast"),
  "textbook: commit": topic("commit"),
  "textbook: convergence": topic("convergence"),
  "textbook: detectors": topic("detectors"),
  "textbook: election": topic("election"),
  "textbook: generals": topic("generals"),
  "textbook: links": topic("links"),
  "textbook: membership": topic("membership"),
  "textbook: mutex": topic("mutex"),
  "textbook: registers": topic("registers"),
  "textbook: replication": topic("replication"),
  "textbook: sharding": topic("sharding"),
  "textbook: snapshots": topic("snapshots"),
  "textbook: transactions": topic("transactions"),
  "textbook: clocks": {
    works: [
      "src/course/textbook/clocks/conformance.test.ts: holds in",
      "src/course/textbook/clocks/acceptance.slow.test.ts",
    ],
    refuses: "src/course/textbook/clocks/conformance.test.ts: breaks",
  },
  "textbook: fallacies": {
    works: "src/course/textbook/fallacies/conformance.test.ts: holds in",
    refuses: "src/course/textbook/fallacies/conformance.test.ts: breaks",
  },
  "textbook: system models": {
    works: "src/course/textbook/models/conformance.test.ts: holds in",
    refuses: "src/course/textbook/models/conformance.test.ts: breaks",
  },
  "textbook: remote calls": {
    works: "src/course/textbook/rpc/conformance.test.ts: holds in",
    refuses: "src/course/textbook/rpc/conformance.test.ts: breaks",
  },
  "textbook: consensus": {
    works: "src/course/textbook/consensus/conformance.slow.test.ts: holds in",
    refuses: "src/course/textbook/consensus/conformance.slow.test.ts: breaks",
  },
  "textbook: replicated logs": {
    works: tests(
      "src/course/textbook/consensus/log/log.slow.test.ts",
      "Multi-Paxos fills",
      "Viewstamped Replication restores",
      "Flexible Paxos holds",
    ),
    refuses: tests("src/course/textbook/consensus/log/log.slow.test.ts", "mutants finds", "Flexible Paxos refuses"),
  },
  "textbook: Raft of figure 2": {
    works: "src/course/textbook/consensus/raft/figure-2.test.ts",
    refuses: "src/course/textbook/consensus/raft/figure-2.test.ts: mutants finds",
  },
  "textbook: Byzantine protocols": {
    works: "src/course/textbook/byzantine/conformance.slow.test.ts: holds in",
    refuses: [
      "src/course/textbook/byzantine/conformance.slow.test.ts: breaks",
      "src/course/textbook/byzantine/hotstuff/hotstuff.test.ts: mutants finds",
    ],
  },
  "textbook: properties and settings": {
    works: "src/course/lab/every-scenario.test.ts: each scenario has the stored",
    refuses: "test/course/textbook-properties.test.ts",
  },

  // Lessons
  "lessons: scripts and captions": {
    works: "src/course/lab/syllabus/lessons.test.ts",
    refuses: "src/course/lab/syllabus/lesson-moves.test.ts: is violated once nothing can happen",
  },
  "lessons: every playground": {
    works: "src/course/lab/syllabus/playgrounds.slow.test.ts: each solution reaches its goal",
    refuses: [
      "src/course/lab/syllabus/playgrounds.slow.test.ts: each solution and its near misses",
      "src/course/lab/syllabus/goal-attempts.slow.test.ts",
      "src/course/lab/syllabus/goal-settings.test.ts",
      "src/course/lab/syllabus/playground-rules.test.ts: an action that is not offered is refused",
    ],
  },
  "lessons: a lecturer's own": {
    works: "test/released/course.slow.test.ts: a lecturer's file of lessons",
    refuses: "test/e2e/cli/studio.slow.test.ts: quorate studio --lessons",
  },

  // Graders
  "grader: vector-clocks": grader("vector-clocks", "counters.ts"),
  "grader: exactly-once-rpc": grader("exactly-once-rpc", "call-log.ts"),
  "grader: reliable-broadcast": grader("reliable-broadcast", "eager.ts"),
  "grader: causal-broadcast": grader("causal-broadcast", "waiting.ts"),
  "grader: atomic-register": grader("atomic-register", "fast-reads.ts"),
  "grader: two-phase-commit": grader("two-phase-commit", "polling.ts"),
  "grader: paxos": grader("paxos", "classic.ts"),
  "grader: raft": grader("raft", "figure-2.ts"),
  "grader: key-value": grader("key-value", "one-server.ts"),
  "grader: sharded-store": grader("sharded-store", "pull.ts"),
  "exercise start": {
    works: [
      ...tests("test/exercises/command.slow.test.ts", "writes the starting file of", "lists the exercises"),
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of exercise",
    ],
    refuses: tests(
      "test/exercises/command.slow.test.ts",
      "writes nothing if one of its files exists",
      "with a sentence",
    ),
  },
  "exercise check: a class": {
    works: tests(
      "test/exercises/command.slow.test.ts",
      "grades each file of a class alone",
      "begins the CSV file with a byte order mark",
      "grades a folder for each student",
    ),
    refuses: [
      "test/exercises/all-cases.slow.test.ts: vector-clocks gives the starting file no points",
      ...tests(
        "test/exercises/false-passes.slow.test.ts",
        "says that a variable outside the state is reset",
        "imports a finished protocol",
        "shares a global",
        "exports its own scenario",
        "reads the real clock",
        "never responds",
        "if the time limit ends its grading",
      ),
      "test/exercises/endless-step.slow.test.ts",
    ],
  },
  "exercise check: hand-ins of several files": {
    works: [
      "test/exercises/imports.test.ts: compiles",
      "test/exercises/several-files.slow.test.ts: says in each report",
    ],
    refuses: [
      "test/exercises/imports.test.ts: refuses",
      "test/exercises/several-files.slow.test.ts: names the file that throws",
    ],
  },
  "exercises: supplied stacks": {
    works: "test/exercises/imports.test.ts: runs a supplied stack",
    refuses: "test/exercises/imports.test.ts: keeps a hand-in from",
  },
  "exercise check: scores and replay": {
    works: [
      "test/exercises/scores.test.ts",
      "test/exercises/other-commands.slow.test.ts: replays the counterexample of a grade",
    ],
    refuses: "test/exercises/scores.test.ts: counts no stage after one that failed",
  },
  "exercises: a teacher's own": {
    works: "test/exercises/command.slow.test.ts: replays a hand-in for a teacher's exercise",
    refuses: [
      "test/exercises/definitions.test.ts: refuses a teacher's definition",
      "test/exercises/wrong-grades.slow.test.ts: refuses a workload with a request",
    ],
  },

  // Commands
  "quorate demo, help and completion": {
    works: tests("test/e2e/cli/lab.slow.test.ts", "quorate demo", "help lists every command", "completion includes"),
    refuses: "test/e2e/cli/lab.slow.test.ts: help for an unknown command",
  },
  "quorate lab": {
    works: [
      "test/e2e/cli/lab.slow.test.ts: quorate lab",
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of lab",
      "src/course/lab/syllabus/find-in-course.test.ts",
    ],
    refuses: "test/repository/lab-pages.test.ts: the check detects a missing scenario",
  },
  "quorate play": {
    works: ["test/e2e/cli/play.test.ts", "src/course/service-scenarios/raft/scripted/situations.test.ts"],
    refuses: [
      "test/e2e/cli/play.test.ts: refuses an unknown name",
      ...tests(
        "src/course/service-scenarios/raft/scripted/course/course.slow.test.ts",
        "a false property is reported as violated",
      ),
    ],
  },
  "quorate happened-before": {
    works: "test/e2e/cli/happened-before.test.ts",
    refuses: "test/e2e/cli/happened-before.test.ts: exits with 2 if deliveries are not linked",
  },
  "quorate models": {
    works: ["src/course/lab/catalog/minimum-models.test.ts", "test/course/result-tables.test.ts: the weakest model"],
    refuses: tests(
      "test/course/minimum-models.slow.test.ts",
      "reports no weakest model",
      "judges the register",
      "prints the command of each step",
    ),
  },
  "quorate bounds": {
    works: [
      "test/e2e/cli/bounds.slow.test.ts: hexagon argument",
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of bounds",
      "test/course/result-tables.test.ts: draws the bounds",
    ],
    refuses: ["test/e2e/cli/options.slow.test.ts: quorate bounds", "test/e2e/cli/bounds.slow.test.ts: the verdict of"],
  },
  "quorate measure": {
    works: [
      "test/e2e/cli/measure.test.ts: plots a probability beside its label",
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of measure",
    ],
    refuses: "test/e2e/cli/measure.test.ts",
  },
  "quorate swim": {
    works: tests(
      "test/e2e/cli/swim.slow.test.ts",
      "a member is listed as alive",
      "follows a real process",
      "join with the options",
      "draws who believes",
      "tells the stages",
    ),
    refuses: "test/e2e/cli/swim.slow.test.ts: ignores the datagram",
  },
};
