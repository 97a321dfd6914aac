import type { TellingRun } from "../../../../tools/simulator/index.ts";
import { calls, receives, type Step, timesOut } from "../../scene-steps.setup.ts";
import type { SessionGuarantee } from "./session-guarantees.ts";

const atFirstServer = (ms: number, client: string, request: string, ...args: readonly string[]): readonly Step[] => [
  calls(ms, client, request, 0, ...args),
  receives(ms + 1, "s0", client),
  receives(ms + 2, client, "s0"),
];

const movesOn = (otherwise: string, request: string, ...args: readonly string[]): TellingRun["scenes"] => [
  {
    caption: `c1 moves to s1, which lags and holds the ${request} back. Otherwise ${otherwise}.`,
    steps: [calls(10, "c1", request, 1, ...args), receives(11, "s1", "c1")],
  },
  {
    caption: "The missing write arrives, and s1 answers.",
    steps: [timesOut(30, "s0", "propagate", 1), receives(31, "s1", "s0"), receives(32, "c1", "s1")],
  },
];

const readsQuestion = {
  caption: "c2 posts a question at s0, and c1 reads it there.",
  steps: [...atFirstServer(0, "c2", "write", "post", "Lunch?"), ...atFirstServer(5, "c1", "read", "post")],
};

/** For each guarantee, a run in which a server has to wait. */
export const sessionStories: { readonly [G in SessionGuarantee]: TellingRun } = {
  "read-your-writes": {
    title: "A new password works at the next server",
    scenes: [
      { caption: "c1 sets its password at s0.", steps: atFirstServer(0, "c1", "write", "password", "new") },
      ...movesOn("the login would fail", "read", "password"),
    ],
  },
  "monotonic-reads": {
    title: "A post is still there after a reload",
    scenes: [readsQuestion, ...movesOn("the post would vanish", "read", "post")],
  },
  "monotonic-writes": {
    title: "The final text replaces the draft",
    scenes: [
      { caption: "c1 saves a draft at s0.", steps: atFirstServer(0, "c1", "write", "text", "draft") },
      ...movesOn("the draft might win", "write", "text", "final"),
    ],
  },
  "writes-follow-reads": {
    title: "A reply waits for its question",
    scenes: [readsQuestion, ...movesOn("s1 would show a reply without its question", "write", "reply", "Yes")],
  },
};
