import type { Cases } from "../cases.ts";

export const cases: Cases = {
  solutions: ["polling.ts", "pushing.ts", "presumed-abort.ts"],
  styles: [
    {
      name: "waits five seconds for the votes, and retransmits every 20 ms",
      of: "presumed-abort.ts",
      replaces: [
        ["deadlineMs = 400", "deadlineMs = 5000"],
        ["retryMs = 100", "retryMs = 20"],
      ],
    },
    {
      name: "waits five seconds for the votes",
      of: "pushing.ts",
      replaces: [
        ["set(300)", "set(5000)"],
        ["set(100)", "set(1000)"],
      ],
    },
  ],
  mistakes: [
    {
      name: "gives up on only one missing vote",
      of: "polling.ts",
      replaces: [["!isRefused && ", ""]],
      test: "all-faults",
      property: "AC5",
    },
    {
      name: "always aborts",
      of: "polling.ts",
      replaces: [['s.outcome = isRefused ? "abort" : "commit";', 'io.up.gaveUp(); s.outcome = "abort";']],
      test: "basic",
      property: "AC3",
    },
    {
      name: "commits with a majority of the votes",
      of: "pushing.ts",
      replaces: [["if (s.missing.length === 0) conclude", "if (s.missing.length <= 1) conclude"]],
      test: "basic",
      property: "AC2",
    },
    {
      name: "the coordinator does not log the outcome",
      of: "polling.ts",
      replaces: [["io.disk.log.append(s.outcome);", ""]],
      test: "restarts",
      property: "AC1",
    },
    {
      name: "a participant forgets its yes in a crash",
      of: "polling.ts",
      replaces: [["init: () => ({}),", "init: () => ({}), start: (_s, io) => io.disk.vote.set(null),"]],
      test: "restarts",
      property: "AC1",
    },
    {
      name: "a participant in doubt aborts after a timeout",
      of: "polling.ts",
      replaces: [["timer: { poll },", 'timer: { poll(_s, io) { io.up.gaveUp(); io.up.decide("abort"); } },']],
      test: "loss",
      property: "AC1",
    },
    {
      name: "the coordinator does not resend the outcome after a restart",
      of: "pushing.ts",
      replaces: [["if (io.disk.outcome.value !== null) askAll(s, io);", ""]],
      test: "restarts",
      property: "AC4",
    },
    {
      name: "the coordinator waits forever for a vote",
      of: "pushing.ts",
      replaces: [["io.timers.timeout.set(300);", ""]],
      test: "restarts",
      property: "AC5",
    },
    {
      name: "the coordinator waits three seconds, and does not log that it has given up",
      of: "presumed-abort.ts",
      replaces: [
        ["deadlineMs = 400", "deadlineMs = 3000"],
        ["if (io.incarnation > 0) s.outcome", "if (io.disk.committed.value) s.outcome"],
        ['for (const node of participantsOf(io.nodes)) io.links.send(node, { kind: "outcome", outcome });', ""],
      ],
      test: "all-faults",
      property: "AC1",
    },
  ],
};
