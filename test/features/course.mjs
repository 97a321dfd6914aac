// The course: textbook, lessons and graders.
import { tests } from "./tests.mjs";

const topic = (folder) => ({
  sources: [`src/course/textbook/${folder}/`],
  works: `src/course/textbook/${folder}/conformance.test.ts: holds in`,
  refuses: `src/course/textbook/${folder}/known-bugs.test.ts: mutants finds`,
});

/** One correct solution, and mistakes that between them cover each test and property that any mistake names. */
const grader = (exercise, folder, solution) => ({
  sources: [`src/course/textbook/${folder}/exercise/`, `test/exercises/${exercise}/`],
  works: [
    `test/exercises/all-cases.slow.test.ts: ${exercise} passes ${solution} in every stage`,
    "test/exercises/definitions.test.ts: has the stored points",
  ],
  refuses: [
    `test/exercises/all-cases.slow.test.ts: ${exercise} for each test and property`,
    `test/exercises/properties.test.ts: ${exercise}`,
  ],
});

/** These have a test for each scenario of the lab, with its id in the name. `npm run quick` runs those of a changed file. */
export const testsOfEachScenario = [
  "src/course/lab/catalog/refutations.slow.test.ts",
  "src/course/lab/long-delays.slow.test.ts",
  "src/studio/engine/scenario-views.slow.test.ts",
  "src/studio/engine/whole-lab.slow.test.ts",
  "test/conformance/named-is-drawn.slow.test.ts",
  "test/e2e/cli/processes-of-lab.slow.test.ts",
];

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
    sources: ["src/course/textbook/clocks/"],
    works: [
      "src/course/textbook/clocks/conformance.test.ts: holds in",
      "src/course/textbook/clocks/acceptance.slow.test.ts",
    ],
    refuses: "src/course/textbook/clocks/conformance.test.ts: breaks",
  },
  "textbook: fallacies": {
    sources: ["src/course/textbook/fallacies/"],
    works: "src/course/textbook/fallacies/conformance.test.ts: holds in",
    refuses: "src/course/textbook/fallacies/conformance.test.ts: breaks",
  },
  "textbook: system models": {
    sources: ["src/course/textbook/models/"],
    works: "src/course/textbook/models/conformance.test.ts: holds in",
    refuses: "src/course/textbook/models/conformance.test.ts: breaks",
  },
  "textbook: remote calls": {
    sources: ["src/course/textbook/rpc/"],
    works: "src/course/textbook/rpc/conformance.test.ts: holds in",
    refuses: "src/course/textbook/rpc/conformance.test.ts: breaks",
  },
  "textbook: consensus": {
    sources: ["src/course/textbook/consensus/"],
    works: "src/course/textbook/consensus/conformance.slow.test.ts: holds in",
    refuses: "src/course/textbook/consensus/conformance.slow.test.ts: breaks",
  },
  "textbook: replicated logs": {
    sources: ["src/course/textbook/consensus/log/"],
    works: tests(
      "src/course/textbook/consensus/log/log.slow.test.ts",
      "Multi-Paxos fills",
      "Viewstamped Replication restores",
      "Flexible Paxos holds",
    ),
    refuses: tests("src/course/textbook/consensus/log/log.slow.test.ts", "mutants finds", "Flexible Paxos refuses"),
  },
  "textbook: Raft of figure 2": {
    sources: ["src/course/textbook/consensus/raft/"],
    works: "src/course/textbook/consensus/raft/figure-2.test.ts",
    refuses: "src/course/textbook/consensus/raft/figure-2.test.ts: mutants finds",
  },
  "textbook: Byzantine protocols": {
    sources: ["src/course/textbook/byzantine/"],
    works: "src/course/textbook/byzantine/conformance.slow.test.ts: holds in",
    refuses: [
      "src/course/textbook/byzantine/conformance.slow.test.ts: breaks",
      "src/course/textbook/byzantine/hotstuff/hotstuff.test.ts: mutants finds",
    ],
  },
  "textbook: properties and settings": {
    sources: ["src/course/textbook/*properties.ts", "src/course/textbook/*.setup.ts", "src/course/textbook/peers.ts"],
    works: "src/course/lab/every-scenario.test.ts: each scenario has the stored",
    refuses: "test/course/textbook-properties.test.ts",
  },
  "the lab's lists": {
    sources: [
      "src/course/*scenario*.ts",
      "src/course/*.story.ts",
      "src/course/*/known-bugs.ts",
      "src/course/*/examples.ts",
      "src/course/*/README.md",
      "src/course/lab/",
    ],
    works: [
      "src/course/lab/catalog/bug-names.test.ts",
      "src/course/lab/catalog/commands.test.ts",
      "src/course/lab/labels.test.ts",
      "src/course/lab/readmes.test.ts",
      "src/course/lab/syllabus/course.test.ts",
      "src/course/lab/telling-runs.test.ts",
      "src/studio/engine/examples.slow.test.ts: is narrated, fits on a screen",
    ],
    refuses: ["src/course/lab/load-topic.test.ts", "src/course/lab/unknown-fields.test.ts"],
  },

  // Lessons
  "lessons: scripts and captions": {
    sources: [
      "src/course/textbook/*.lesson.ts",
      "src/course/textbook/*.picture.ts",
      "src/course/lab/syllabus/",
      "src/tools/lesson-engine/",
    ],
    works: "src/course/lab/syllabus/lessons.test.ts",
    refuses: "src/course/lab/syllabus/lesson-moves.test.ts: is violated once nothing can happen",
  },
  "lessons: every playground": {
    sources: ["src/course/textbook/*.playground.ts", "src/tools/lesson-engine/playground/"],
    works: "src/course/lab/syllabus/playgrounds.slow.test.ts: each solution reaches its goal",
    refuses: [
      "src/course/lab/syllabus/playgrounds.slow.test.ts: each solution and its near misses",
      "src/course/lab/syllabus/goal-attempts.slow.test.ts",
      "src/course/lab/syllabus/goal-settings.test.ts",
      "src/course/lab/syllabus/playground-rules.test.ts: an action that is not offered is refused",
    ],
  },
  "lessons: a lecturer's own": {
    sources: ["src/cli/commands/learn/studio/own-lessons", "src/entries/lesson.ts"],
    works: "test/released/course.slow.test.ts: a lecturer's file of lessons",
    refuses: "test/e2e/cli/studio.slow.test.ts: quorate studio --lessons",
  },

  // Graders
  "grader: echo": grader("echo", "links", "pending.ts"),
  "grader: vector-clocks": grader("vector-clocks", "clocks/logical", "counters.ts"),
  "grader: exactly-once-rpc": grader("exactly-once-rpc", "rpc", "call-log.ts"),
  "grader: reliable-broadcast": grader("reliable-broadcast", "broadcast/reliable", "eager.ts"),
  "grader: causal-broadcast": grader("causal-broadcast", "broadcast/ordered", "waiting.ts"),
  "grader: atomic-register": grader("atomic-register", "registers", "fast-reads.ts"),
  "grader: two-phase-commit": grader("two-phase-commit", "commit", "polling.ts"),
  "grader: paxos": grader("paxos", "consensus/paxos", "classic.ts"),
  "grader: raft": grader("raft", "consensus/raft", "figure-2.ts"),
  "grader: raft-snapshots": grader("raft-snapshots", "consensus/raft/snapshots", "own-raft.ts"),
  "grader: raft, the election alone": {
    sources: ["src/course/textbook/consensus/raft/exercise/elections.ts"],
    works: "test/exercises/raft/election.slow.test.ts",
    refuses: "test/exercises/properties.test.ts: raft leader-fails",
  },
  "grader: key-value": grader("key-value", "consensus/key-value", "one-server.ts"),
  "grader: sharded-store": grader("sharded-store", "sharding", "pull.ts"),
  "exercise start": {
    sources: ["src/cli/commands/learn/exercise/", "src/course/textbook/*exercise/texts.ts"],
    works: [
      ...tests(
        "test/exercises/command.slow.test.ts",
        "writes the starting file of",
        "writes a teacher's starting file",
        "lists the exercises",
      ),
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of exercise",
    ],
    refuses: tests(
      "test/exercises/command.slow.test.ts",
      "writes nothing if one of its files exists",
      "with a sentence",
    ),
  },
  "exercise check: a class": {
    sources: ["src/cli/commands/learn/exercise/", "src/course/hand-ins/"],
    works: tests(
      "test/exercises/command.slow.test.ts",
      "grades each file of a class alone",
      "begins the CSV file with a byte order mark",
      "grades a folder for each student",
      "draws three violated properties",
    ),
    refuses: [
      "test/exercises/all-cases.slow.test.ts: vector-clocks gives the starting file no points",
      ...tests(
        "test/exercises/false-passes.slow.test.ts",
        "says that a variable outside the state is reset",
        "imports a finished protocol",
        "shares a global",
        "shows a run of a loop that stops the timing",
        "exports its own scenario",
        "reads the real clock",
        "never responds",
        "if the time limit ends its grading",
        "sends without end",
        "loops in a handler",
        "ends its process with one allocation",
      ),
      ...tests("test/exercises/command.slow.test.ts", "exits with 1 for a folder", "exits with 130"),
      "test/exercises/endless-step.slow.test.ts",
    ],
  },
  "exercise check: a class as it arrives": {
    sources: ["src/cli/commands/learn/exercise/"],
    works: ["test/exercises/class-reports.slow.test.ts", "test/exercises/arriving-class.test.ts: takes the"],
    refuses: "test/exercises/arriving-class.test.ts: undecided, and says why",
  },
  "exercise check: hand-ins of several files": {
    sources: ["src/course/bundler/", "src/course/lab/exercises/"],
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
    sources: ["src/course/lab/exercises/", "src/entries/lab-raft.ts"],
    works: "test/exercises/imports.test.ts: runs a supplied stack",
    refuses: "test/exercises/imports.test.ts: keeps a hand-in from",
  },
  "exercise check: scores and replay": {
    sources: ["src/course/grading/"],
    works: [
      "test/exercises/scores.test.ts",
      "test/exercises/judge-tests.test.ts",
      "test/exercises/time-scales.slow.test.ts",
      ...tests(
        "test/exercises/other-commands.slow.test.ts",
        "replays the counterexample of a grade",
        "runs and explores",
      ),
      ...tests("test/exercises/wrong-grades.slow.test.ts", "whose fast tick", "an exception in an async function"),
    ],
    refuses: "test/exercises/scores.test.ts: counts no stage after one that failed",
  },
  "exercises: the failing run": {
    sources: [
      "src/tools/searches/runs-to-show",
      "src/tools/simulator/engine/endless-runs",
      "src/course/lab/exercises/printing",
    ],
    works: tests(
      "test/exercises/failing-runs.slow.test.ts",
      "the picture of elections without end",
      "shows the snapshot that lacks its replies",
      "console.log shows the values of its moment",
      "stands where a note would",
    ),
    refuses: "test/exercises/failing-runs.slow.test.ts: a leader and a follower refuse each other forever",
  },
  "exercises: going on by hand": {
    sources: ["src/studio/exercise/sandbox/pilot-run", "src/tools/lesson-engine/playground/take-over"],
    works: "test/exercises/continued-playground.slow.test.ts: raft begins with the states",
    refuses: "test/exercises/continued-playground.slow.test.ts: keeps a partition until the student ends it",
  },
  "exercises: a teacher's own": {
    sources: ["src/course/lab/exercises/", "src/course/textbook/exercise"],
    works: "test/exercises/command.slow.test.ts: replays a hand-in for a teacher's exercise",
    refuses: [
      "test/exercises/definitions.test.ts: refuses a teacher's definition",
      "test/exercises/wrong-grades.slow.test.ts: refuses a workload with a request",
      "test/exercises/command.slow.test.ts: if a teacher's code throws",
      "test/exercises/command.slow.test.ts: blames the module that threw",
    ],
  },

  // Commands
  "quorate demo, help and completion": {
    sources: [
      "src/cli/commands/learn/demo",
      "src/cli/commands/completion",
      "src/cli/commands/index",
      "src/cli/command-line",
      "src/cli/main",
      "src/cli/program",
    ],
    works: tests("test/e2e/cli/lab.slow.test.ts", "quorate demo", "help lists every command", "completion includes"),
    refuses: "test/e2e/cli/lab.slow.test.ts: help for an unknown command",
  },
  "quorate lab": {
    sources: ["src/cli/commands/learn/lab/", "src/course/search/"],
    works: [
      "test/e2e/cli/lab.slow.test.ts: quorate lab",
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of lab",
      "src/course/search/find-in-course.test.ts",
    ],
    refuses: "src/course/search/find-in-course.test.ts: finds nothing for query",
  },
  "quorate play": {
    sources: ["src/cli/commands/learn/play", "src/course/service-scenarios/raft/scripted/"],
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
    sources: ["src/cli/commands/learn/happened-before"],
    works: "test/e2e/cli/happened-before.test.ts",
    refuses: "test/e2e/cli/happened-before.test.ts: exits with 2 if deliveries are not linked",
  },
  "quorate models": {
    sources: ["src/cli/commands/learn/models/", "src/course/lab/catalog/minimum-models"],
    works: ["src/course/lab/catalog/minimum-models.test.ts", "test/course/result-tables.test.ts: the weakest model"],
    refuses: tests(
      "test/course/minimum-models.slow.test.ts",
      "reports no weakest model",
      "judges the register",
      "prints the command of each step",
    ),
  },
  "quorate bounds": {
    sources: ["src/cli/commands/learn/bounds/", "src/course/lab/catalog/bounds"],
    works: [
      "test/e2e/cli/bounds.slow.test.ts: hexagon argument",
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of bounds",
      "test/course/result-tables.test.ts: draws the bounds",
    ],
    refuses: ["test/e2e/cli/options.slow.test.ts: quorate bounds", "test/e2e/cli/bounds.slow.test.ts: the verdict of"],
  },
  "quorate measure": {
    sources: ["src/cli/commands/learn/measure/", "src/course/lab/measure/"],
    works: [
      "test/e2e/cli/measure.test.ts: plots a probability beside its label",
      "test/e2e/cli/transcripts.slow.test.ts: the transcript of measure",
    ],
    refuses: "test/e2e/cli/measure.test.ts",
  },
  "quorate swim": {
    sources: ["src/cli/commands/learn/swim/"],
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
