import { type Ban, type Deed, type Goal, type Playground, withSketch } from "../../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../../tools/simulator/index.ts";
import {
  clusterRole,
  clusterRun,
  firstElection,
  leadersOf,
  servers,
  timesOut,
  timingSettings,
  waitsForWinner,
} from "./cluster.playground.ts";
import { serverOf, votesView } from "./figure-2.views.ts";
import { preVoteScenario } from "./pre-vote.playground.ts";
import { electionEvent, electionMessage, rolesSketch } from "./raft-election.picture.ts";

const basic = "as in the paper";
const withPreVote = "with pre-vote";

/** Whether all running servers have voted in the latest term, for at least two candidates, none of which can win. */
const isSplit = (snapshot: Snapshot): boolean => {
  const all = [...servers.keys()].map((node) => ({ ...serverOf(node, snapshot), isUp: snapshot.isUp(node) }));
  const term = Math.max(...all.map(({ currentTerm }) => currentTerm));
  const votes = all.flatMap(({ currentTerm, votedFor }) => (currentTerm === term && votedFor !== null ? votedFor : []));
  const running = all.filter(({ isUp }) => isUp);
  return (
    2 * running.length > servers.length &&
    running.every(({ currentTerm, votedFor }) => currentTerm === term && votedFor !== null) &&
    votes.every((candidate) => 2 * votes.filter((one) => one === candidate).length < servers.length)
  );
};

const asks = (from: string, to: string): Deed => ({ kind: "deliver", message: "vote", from, to });
const answers = (to: string): Deed => ({ kind: "deliver", to, message: "yes", isForAll: true });

const rivals: readonly Deed[] = [
  { ...timesOut("s1"), says: "s1 and s5 time out at the same moment, so both are candidates in term 1." },
  timesOut("s5"),
  { ...asks("s1", "s2"), says: "s2 and s3 vote for s1, which wins." },
  asks("s1", "s3"),
  answers("s1"),
  { kind: "crash", at: "s3", says: "s3 crashes and restarts. Does it remember its vote?" },
  { kind: "restart", at: "s3" },
  { ...asks("s5", "s3"), says: "Now the requests of s5 reach s3 and s4." },
  asks("s5", "s4"),
  answers("s5"),
];

/** What became of s1, in a run in which another server leads. */
const recapFailover = (snapshot: Snapshot): string => {
  const hasCrashed = snapshot.events.some(({ kind, node }) => kind === "crash" && node === 0);
  if (hasCrashed) return "You crashed s1, and its heartbeats stopped.";
  return leadersOf(snapshot).includes(0)
    ? "s1 has not heard of the election, and still believes that it leads."
    : "s1 never crashed. It saw the higher term of a server that had missed its heartbeats, and stepped down.";
};

const onlyThird: readonly Ban[] = [
  { verbs: ["crash", "cut off"], at: ["s1", "s2", "s4", "s5"], reason: "For this goal, only s3 may have a fault." },
  { verbs: ["time out", "delay", "hold", "drop"], reason: "For this goal, leave the timers and messages alone." },
];

const isDeposed = (snapshot: Snapshot): boolean => serverOf(0, snapshot).currentTerm > 1;

const returns = (away: string, back: string): readonly Deed[] => [
  { kind: "cut off", at: "s3", says: away },
  { kind: "wait", until: 170 },
  { kind: "reconnect", at: "s3", says: back },
  { kind: "wait", until: 45 },
];

const goals: readonly Goal[] = [
  {
    id: "failover",
    title: "Replace the leader",
    text: "s1 leads, and its heartbeats keep refilling the timers around the other servers. Get another server elected.",
    hint: "Touch s1 and crash it. Then press Play, and watch the timers.",
    moral:
      "A timer ran out, a new term began, and a majority voted in it. Raft never checks whether the old leader has really failed.",
    recap: recapFailover,
    opening: firstElection,
    bans: [{ verbs: ["time out"], reason: "For this goal, let a timer run out by itself." }],
    coach: (snapshot) =>
      [...servers.keys()].filter(snapshot.isUp).length < 3 ? "A winner needs three votes. Restart a server." : "",
    reached: (snapshot) => leadersOf(snapshot).some((node) => node !== 0),
    solution: {
      deeds: [
        { kind: "crash", at: "s1", says: "The leader crashes. Without heartbeats, the timers run down." },
        waitsForWinner,
      ],
    },
  },
  {
    id: "two-leaders",
    title: "Two leaders at once",
    text: "Make two running servers believe at the same time that they are the leader. Their terms may differ.",
    hint: "A leader steps down only when it sees a higher term. Keep that news away from s1.",
    moral:
      "Raft allows this, because the terms differ. A majority has moved on to the new term, so the old leader can't commit a new entry. It could still answer a read with an old value, so reads must ask a majority too.",
    opening: firstElection,
    coach: (snapshot) =>
      snapshot.isUp(0)
        ? ""
        : "A crashed server believes nothing, and restarts as a follower. Both leaders must be running.",
    reached: (snapshot) => leadersOf(snapshot).length > 1,
    solution: {
      deeds: [
        { kind: "cut off", at: "s1", says: "A partition cuts s1 off. It keeps sending heartbeats, but none arrives." },
        waitsForWinner,
      ],
    },
  },
  {
    id: "split-vote",
    title: "Split the vote",
    text: "Cause a split vote: at least three servers are running, all of them have voted in the same term, and no candidate has three votes.",
    hint: "Make two or three servers time out, and deliver their requests to different voters. Or take the randomness out of the timeouts.",
    moral:
      "The running servers have no vote left, so they can't elect a leader in this term. That costs time, but breaks nothing: the candidates time out again, and random timeouts make it likely that one of them is first.",
    unlocks: ["spread"],
    isPaused: true,
    coach: (snapshot) => (leadersOf(snapshot).length > 0 ? "This term has a leader. Start another one, or reset." : ""),
    reached: isSplit,
    solution: {
      deeds: [
        { ...timesOut("s1"), says: "Three servers time out together, and each votes for itself." },
        timesOut("s3"),
        timesOut("s5"),
        { ...asks("s1", "s2"), says: "The two other servers vote for different candidates." },
        asks("s5", "s4"),
      ],
    },
  },
  {
    id: "forgotten-vote",
    title: "A forgotten vote",
    text: "These servers keep their vote in memory only. Get two leaders elected in the same term.",
    hint: "Make two servers time out. Each needs two more votes, but there are only three voters, so one must vote twice. Crash it in between.",
    moral:
      "The two majorities share a server, and that server forgot its vote. This is why Raft writes the term and the vote to disk before it answers.",
    settings: { storesVote: false },
    coach: (snapshot) => {
      const states = [...servers.keys()].map((node) => serverOf(node, snapshot));
      const leader = states.find(({ role }) => role === "leader");
      if (leader === undefined) return "";
      const hasRival = states.some(
        ({ role, currentTerm }) => role === "candidate" && currentTerm === leader.currentTerm,
      );
      if (!hasRival && states.some(({ currentTerm }) => currentTerm < leader.currentTerm))
        return "One has won. A server that has not heard of its term can still become a rival in it.";
      return hasRival
        ? "One has won. Keep its heartbeats away from its rival."
        : "You need a second candidate in the leader's term. Undo, reset, or start a new term.";
    },
    isPaused: true,
    breaks: "ElectionSafety",
    solution: { deeds: rivals },
  },
  {
    id: "high-term",
    title: "Depose a healthy leader",
    text: "s1 leads, and stays in touch with s2, s4 and s5. Make it step down, although only the follower s3 may have a fault.",
    hint: "What does a running server do while it hears no heartbeat? And what does a leader do when it sees a higher term?",
    moral:
      "s3 missed the heartbeats, and each election that it started raised its term. That term alone deposed a leader that had a majority. Nothing unsafe has happened, but the cluster can't serve clients until it has a new leader.",
    recap: ({ events }) => {
      const terms = events.flatMap(({ kind, node, data }) =>
        kind === "deliver" && node === 0 ? Object(data).term : [],
      );
      return `s1 heard of term ${terms.find((term) => term > 1)}, and stepped down.`;
    },
    opening: firstElection,
    bans: onlyThird,
    coach: (snapshot) => {
      if (!snapshot.isUp(2)) return "A crashed server starts no election. Restart s3.";
      return serverOf(2, snapshot).currentTerm > 1 ? "s3 has a higher term than s1. Now s1 must hear of it." : "";
    },
    reached: isDeposed,
    solution: {
      deeds: returns("s3 is cut off, times out, and starts new terms.", "s3 returns, and s1 sees its term."),
    },
  },
  {
    id: "pre-vote",
    title: "Beat the pre-vote",
    text: "Now the servers use pre-vote. Again, make s1 step down, although only s3 may have a fault.",
    hint: "Cut s3 off, and watch its term.",
    moral:
      "s3 raises its term only if a majority would vote for it. While it is cut off, no server answers. When it returns, the others refuse, because they still hear from their leader.",
    settings: { elections: withPreVote },
    opening: firstElection,
    bans: onlyThird,
    reached: isDeposed,
    isImpossible: true,
    solution: {
      deeds: returns("s3 is cut off and times out, but stays in term 1.", "s3 returns, and follows s1 again."),
    },
  },
  {
    id: "same-term",
    title: "Beat real Raft",
    text: "Now all rules are on. Get two leaders elected in the same term, by any crashes, losses and duplicates you like.",
    hint: "Each leader needs three of the five votes. Count how many votes there are.",
    moral:
      "Two majorities of five servers always share a server, and that server votes once per term, even across a restart. So a term has at most one leader, whatever the network does.",
    coach: (snapshot) =>
      leadersOf(snapshot).length > 0
        ? "The leader has three of the five votes of its term. A rival in that term can get at most the other two."
        : "",
    isPaused: true,
    breaks: "ElectionSafety",
    isImpossible: true,
    solution: { deeds: rivals },
  },
];

export const raftElectionPlayground: Playground = {
  caption:
    "Five real Raft servers. The ring around a server is its election timer. Crash servers, cut them off and drop messages. Or make the delay longer than the timeout, and see whether any election ends.",
  isLive: true,
  settings: [
    ...timingSettings,
    { kind: "rule", name: "votesOnce", text: "One vote per term", bug: "votes-twice" },
    { kind: "rule", name: "storesVote", text: "The vote is stored on disk", bug: "forgets-vote" },
    { kind: "choice", name: "elections", text: "Elections", options: [basic, withPreVote] },
  ],
  run: (values) => ({
    ...clusterRun(values),
    ...(values["elections"] === withPreVote && {
      scenario: preVoteScenario(servers, Number(values["timeoutMs"]), {
        votesOnce: values["votesOnce"] === true,
        storesVote: values["storesVote"] === true,
      }),
      // The service's Raft splits the timeout: it waits for the shortest one, and then for a random rest.
      timers: ["log.election", "log.silence"].map((name) => ({ name, text: "Time out now" })),
    }),
    picture: withSketch(
      {
        legend:
          "Each term has a colour, and the dots in a candidate are its votes. Heartbeats go out every 25 ms. Answers that accept them are not drawn.",
        place: () => ({ as: "server" }),
        message: electionMessage,
        event: electionEvent,
        role: clusterRole,
        views: (snapshot) => (values["elections"] === withPreVote ? [] : votesView(snapshot, 1)),
      },
      rolesSketch,
    ),
  }),
  goals,
};
