// `quorate/programs`: ordinary Node programs under the simulator.
import { tests } from "./tests.mjs";

const databases = "test/programs/databases.slow.test.ts";

export const programs = {
  "programs: verdicts": {
    works: "test/programs/verdicts.slow.test.ts",
    refuses: tests("test/programs/verdicts.slow.test.ts", "is violated by", "is undecided if"),
  },
  "programs: systems": {
    works: "src/programs/check-system.test.ts: accepts programs and clusters",
    refuses: "src/programs/check-system.test.ts: refuses",
  },
  "programs: the working folder and Node's options": {
    works: tests("test/programs/startup.slow.test.ts", "starts as on Node", "a host", "the code hash"),
    refuses: "test/programs/startup.slow.test.ts: refuses",
  },
  "programs: the cache of compiled files": {
    works: ["src/programs/modules/disk-cache.test.ts: keeps", "test/programs/startup.slow.test.ts: a second command"],
    refuses: "src/programs/modules/disk-cache.test.ts: never",
  },
  "programs: packages in the code hash": {
    works: "src/tools/user-files/package-sources.test.ts: ignores",
    refuses: "src/tools/user-files/package-sources.test.ts: changes with",
  },
  "programs: further workers beside long runs": {
    works: "src/tools/workers/more-workers.test.ts: keeps",
    refuses: "src/tools/workers/more-workers.test.ts: ends",
  },
  "programs: hosts, faults and the methods of sim": {
    works: "test/programs/simulator.slow.test.ts",
    refuses: "test/programs/simulator.slow.test.ts: is undecided after",
  },
  "programs: crashes, pauses and partitions": {
    works: [
      "test/programs/verdicts.slow.test.ts: never separates two hosts",
      "test/programs/examples/examples.slow.test.ts: the repaired shop holds",
    ],
    refuses: [
      "test/programs/verdicts.slow.test.ts: crashes a host",
      "test/programs/verdicts.slow.test.ts: pauses a host",
    ],
  },
  "programs: what happened in the runs": {
    works: "test/programs/what-happened.slow.test.ts: has only the outcomes",
    refuses: "test/programs/what-happened.slow.test.ts: names the wrong port",
  },
  "programs: bodies and closes in stories": {
    works: "src/programs/run/story.test.ts: gives a complete exchange one row",
    refuses: "src/programs/run/story.test.ts: shows each later piece",
  },
  "programs: Postgres": {
    works: tests(databases, "Postgres follows the virtual clock", "Postgres repeats", "init takes"),
    refuses: tests(databases, "finds a lost update", "finds the commit whose reply", "an asynchronous commit"),
  },
  "programs: Redis": {
    works: tests(databases, "Redis follows the virtual clock", "Redis repeats"),
    refuses: tests(databases, "finds a command that"),
  },
  "programs: database servers that fail or stay": {
    works: tests(databases, "nothing is left after", "a server can't reach"),
    refuses: tests(databases, "refuses", "is undecided if"),
  },
  "programs: statements in stories": {
    works: "src/programs/databases/dialogues.test.ts: pairs",
    refuses: tests(databases, "names the holder"),
  },
  "programs: stacks and source maps": {
    works: "test/programs/stack-traces.slow.test.ts: a violation names the source's line",
    refuses: "test/programs/what-happened.slow.test.ts: prints the stack of an exception",
  },
  "programs: the kernel's failures": {
    works: "test/programs/like-linux/simulated.slow.test.ts",
    refuses: "test/programs/network-faults.slow.test.ts: names the backlog as not tried",
  },
  "programs: races with timers": {
    works: "test/programs/network-faults.slow.test.ts: no delay that is aimed",
    refuses: "test/programs/network-faults.slow.test.ts: finds with random waits",
  },
  "programs: lost replies, and stories": {
    works: "test/programs/commands.slow.test.ts: --story draws a run that holds",
    refuses: "test/programs/examples/examples.slow.test.ts: finds the double charge",
  },
  "programs: disk faults": {
    works: [
      "src/programs/disk/file-system.test.ts",
      ...tests("test/programs/disk-faults.slow.test.ts", "doesn't lose a file", "survives all but damage"),
    ],
    refuses: "test/programs/disk-faults.slow.test.ts",
  },
  "programs: the same behaviour as on Node": {
    works: "test/programs/like-node.slow.test.ts",
    refuses: "test/programs/escapes.slow.test.ts: with the user's line",
  },
  "programs: escapes": {
    works: tests(
      "test/programs/escapes.slow.test.ts",
      "never contacts a real server",
      "never changes a real file",
      "from the next run",
      "keeps an implicit global",
      "loads JSON from the host's disk",
    ),
    refuses: "test/programs/escapes.slow.test.ts: refuses",
  },
  "programs: assertHolds and replay": {
    works: "test/programs/commands.slow.test.ts: assertHolds resolves",
    refuses: "test/programs/commands.slow.test.ts: assertHolds rejects",
  },
  "programs: shards and reports": {
    works: tests("test/programs/commands.slow.test.ts", "merges shards", "writes a JUnit report"),
    refuses: 'test/programs/commands.slow.test.ts: declines ["explore"',
  },
  "programs: the studio": {
    works: "test/programs/commands.slow.test.ts: gets the trace of a replay",
    refuses: "test/programs/commands.slow.test.ts: gets the counterexample of a file",
  },
};
