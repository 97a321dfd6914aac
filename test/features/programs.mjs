// `quorate/programs`: ordinary Node programs under the simulator.
import { tests } from "./tests.mjs";

const databases = "test/programs/databases.slow.test.ts";

export const programs = {
  "programs: verdicts": {
    sources: ["src/programs/run/", "src/programs/process/", "src/programs/system-"],
    works: "test/programs/verdicts.slow.test.ts",
    refuses: tests("test/programs/verdicts.slow.test.ts", "is violated by", "is undecided if"),
  },
  "programs: systems": {
    sources: [
      "src/programs/check-system",
      "src/programs/is-system-file",
      "src/programs/load-system",
      "src/programs/system.ts",
      "src/programs/time-zone",
      "src/entries/programs.ts",
    ],
    works: "src/programs/check-system.test.ts: accepts programs and clusters",
    refuses: "src/programs/check-system.test.ts: refuses",
  },
  "programs: the working folder and Node's options": {
    sources: ["src/programs/node-options", "src/programs/modules/"],
    works: tests("test/programs/startup.slow.test.ts", "starts as on Node", "a host", "the code hash", "addon"),
    refuses: "test/programs/startup.slow.test.ts: refuses",
  },
  "programs: stand-ins": {
    sources: ["src/programs/stand-in-options", "src/programs/modules/stand-in", "src/programs/run/unused-stand-ins"],
    works: "test/programs/startup.slow.test.ts: stand-ins replace modules",
    refuses: tests("test/programs/startup.slow.test.ts", "refuses with the line", "refuses a top-level import"),
  },
  "programs: hooks into require, password hashes, pino and watchers": {
    sources: ["src/programs/modules/", "src/programs/node/fs/watchers", "src/programs/disk/watches"],
    works: [
      "test/programs/like-node.slow.test.ts: about packages",
      ...tests("test/programs/startup.slow.test.ts", "its own hooks", "the same hash from bcrypt"),
    ],
    refuses: "test/programs/escapes.slow.test.ts: refuses the event of",
  },
  "programs: the cache of compiled files": {
    sources: ["src/programs/cache-folder", "src/programs/modules/disk-cache"],
    works: ["src/programs/modules/disk-cache.test.ts: keeps", "test/programs/startup.slow.test.ts: a second command"],
    refuses: "src/programs/modules/disk-cache.test.ts: never",
  },
  "programs: packages in the code hash": {
    sources: ["src/tools/user-files/package-sources"],
    works: "src/tools/user-files/package-sources.test.ts: ignores",
    refuses: "src/tools/user-files/package-sources.test.ts: changes with",
  },
  "programs: further workers beside long runs": {
    sources: ["src/tools/workers/"],
    works: "src/tools/workers/more-workers.test.ts: keeps",
    refuses: "src/tools/workers/more-workers.test.ts: ends",
  },
  "programs: hosts, faults and the methods of sim": {
    sources: ["src/programs/run/"],
    works: "test/programs/simulator.slow.test.ts",
    refuses: "test/programs/simulator.slow.test.ts: is undecided after",
  },
  "programs: crashes, pauses and partitions": {
    sources: ["src/programs/run/fault"],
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
    sources: ["src/programs/run/calls", "src/tools/simulator/campaign/box-"],
    works: "test/programs/what-happened.slow.test.ts",
    refuses: "test/programs/what-happened.slow.test.ts: names the wrong port",
  },
  "programs: bodies and closes in stories": {
    sources: ["src/programs/run/story", "src/programs/run/join-", "src/programs/shortened"],
    works: "src/programs/run/story.test.ts: gives a complete exchange one row",
    refuses: "src/programs/run/story.test.ts: shows each later piece",
  },
  "programs: Postgres": {
    sources: ["src/programs/databases/"],
    works: tests(
      databases,
      "Postgres follows the virtual clock",
      "Postgres has the documented defaults",
      "a commit takes",
      "Postgres repeats",
      "init takes",
    ),
    refuses: tests(
      databases,
      "finds a race between single statements",
      "a replay string names",
      "stuck in init",
      "has failed if it throws",
      "tcp_keepalives",
      "finds a lost update",
      "finds the commit whose reply",
      "an asynchronous commit",
    ),
  },
  "programs: Redis": {
    sources: ["src/programs/databases/redis", "src/programs/databases/turns/"],
    works: tests(databases, "Redis follows the virtual clock", "Redis repeats", "Redis loses its data", "Redis is hit"),
    refuses: tests(databases, "finds a command that"),
  },
  "programs: database servers that fail or stay": {
    sources: ["src/programs/databases/supervisor", "src/programs/databases/tools", "src/programs/databases/turns/"],
    works: tests(
      databases,
      "nothing is left after",
      "a server can't reach",
      "the library replaces the waits",
      "Postgres starts for",
      "a server sees neither",
    ),
    refuses: tests(databases, "refuses", "is undecided if"),
  },
  "programs: statements in stories": {
    sources: ["src/programs/databases/*-dialogue.ts"],
    works: "src/programs/databases/dialogues.test.ts: pairs",
    refuses: tests(databases, "names the holder"),
  },
  "programs: stacks and source maps": {
    sources: ["src/programs/modules/stack-traces"],
    works: "test/programs/stack-traces.slow.test.ts",
    refuses: "test/programs/what-happened.slow.test.ts: prints the stack of an exception",
  },
  "programs: the kernel's failures": {
    sources: ["src/programs/network/"],
    works: "test/programs/like-linux/simulated.slow.test.ts",
    refuses: "test/programs/network-faults.slow.test.ts: names the backlog as not tried",
  },
  "programs: races with timers": {
    sources: ["src/programs/network/"],
    works: "test/programs/network-faults.slow.test.ts",
    refuses: "test/programs/network-faults.slow.test.ts: finds with random waits",
  },
  "programs: lost replies, and stories": {
    sources: ["src/programs/run/story", "src/programs/run/traffic"],
    works: "test/programs/commands.slow.test.ts: --story draws a run that holds",
    refuses: "test/programs/examples/examples.slow.test.ts: finds the double charge",
  },
  "programs: disk faults": {
    sources: ["src/programs/disk/", "src/programs/node/fs/"],
    works: [
      "src/programs/disk/file-system.test.ts",
      ...tests("test/programs/disk-faults.slow.test.ts", "doesn't lose a file", "survives all but damage"),
    ],
    refuses: "test/programs/disk-faults.slow.test.ts",
  },
  "programs: the same behaviour as on Node": {
    sources: ["src/programs/node/", "src/programs/modules/"],
    works: "test/programs/like-node.slow.test.ts",
    refuses: "test/programs/escapes.slow.test.ts: with the user's line",
  },
  "programs: escapes": {
    sources: ["src/programs/node/"],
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
    sources: ["src/entries/testing/assert-holds"],
    works: "test/programs/commands.slow.test.ts: assertHolds resolves",
    refuses: "test/programs/commands.slow.test.ts: assertHolds rejects",
  },
  "programs: shards and reports": {
    sources: ["src/programs/system-tasks"],
    works: tests("test/programs/commands.slow.test.ts", "merges shards", "writes a JUnit report"),
    refuses: "test/programs/commands.slow.test.ts: declines",
  },
  "programs: the studio": {
    sources: ["src/cli/commands/learn/studio/system-trace"],
    works: "test/programs/commands.slow.test.ts: gets the trace of a replay",
    refuses: "test/programs/commands.slow.test.ts: gets the counterexample of a file",
  },
};
