import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { leaseFromAnswer } from "../faulty-servers.ts";
import { type RaftChanges, raftMutants } from "../known-bugs.ts";
import { actions } from "./actions.ts";
import { raftLessons } from "./course/index.ts";
import { expectations } from "./expectations.ts";
import { raftSituations } from "./index.ts";
import { perform } from "./perform.ts";
import type { Situation } from "./situation.ts";

// The folder `golden` holds the expected transcript of each script. To update these files, run
// `npx vitest run src/course/service-scenarios/raft/scripted -u`.

describe("a scripted scenario of Raft", () => {
  const exercised = new Map<string, number>();

  for (const situation of raftSituations)
    it(`${situation.name}: ${situation.title}`, async () => {
      const played = perform(situation);
      expect(played.wrong).toEqual([]);
      expect(played.violations.map(({ property }) => property)).toEqual(situation.breaks ?? []);
      expect(played.passed).toBe(true);
      expect(played.passed).toBe(true);
      expect(played.claims).toBeGreaterThan(1);
      for (const line of played.text.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
      for (const [property, count] of played.exercised) exercised.set(property, (exercised.get(property) ?? 0) + count);
      await expect(played.text).toMatchFileSnapshot(`golden/${situation.name}.golden.txt`);
    });

  it("checks every safety property in at least one script", () => {
    expect([...exercised].filter(([, count]) => count === 0)).toEqual([]);
    expect([...exercised.keys()]).toContain("LeaderCompleteness");
  });

  it("script names are unique, and every golden file has a script", () => {
    const names = raftSituations.map(({ name }) => `${name}.golden.txt`).sort();
    expect(new Set(names).size).toBe(names.length);
    expect(readdirSync(new URL("golden", import.meta.url)).sort()).toEqual(names);
  });
});

describe("a script detects a known bug", () => {
  const seen: readonly (readonly [bug: string, play: string])[] = [
    ["raft/R1", "figure-8"],
    ["raft/R2", "campaign"],
    ["raft/R4", "forget-leader-prevote-checkquorum"],
    ["raft/R5", "probe-and-replicate"],
    ["raft/R7", "leader-counts-itself"],
    ["raft/R9", "prevote"],
    ["raft/R10", "prevote"],
    ["raft/R11", "late-pre-vote"],
    ["raft/R16", "async-storage-writes"],
    ["raft/R17", "commit-no-further-than-vouched"],
    ["raft/R23", "below-the-snapshot"],
    ["raft/R24", "leader-counts-itself"],
    ["raft/R25", "async-storage-writes"],
    ["raft/R29", "commits-in-pages"],
    ["raft/R31", "full-message"],
    ["raft/R32", "async-storage-writes-append-aba-race"],
    ["raft/R34", "probe-and-replicate"],
    ["raft/apply-at-append", "async-storage-writes"],
    ["raft/no-up-to-date-check", "probe-and-replicate"],
    ["raft/timer-reset-by-anything", "campaign"],
    ["raft/truncates-damage", "doubtful-vote"],
    ["raft/last-write-is-torn", "unreadable-last-write"],
    ["raft/trusts-match-index", "lost-acknowledged-entries"],
    ["reads/L1", "stale-read"],
    ["reads/L2", "read-of-a-new-leader"],
    ["reads/L4", "read-waits-for-its-state"],
    ["reads/any-answer-confirms", "late-answer-to-a-read-round"],
    ["reads/lease-after-transfer", "lease-ends-with-the-hand-over"],
  ];

  /**
   * Runs a script on servers with an injected bug. Returns true if the script notices the bug: an assertion fails, a
   * safety property is violated, or one of its actions becomes impossible.
   */
  const isDetected = (situation: Situation, { fault, ...rules }: Partial<RaftChanges>): boolean => {
    try {
      const options = { ...situation.options, rules: { ...situation.options?.rules, ...rules } };
      return !perform({ ...situation, options, ...(fault === undefined ? {} : { fault }) }).passed;
    } catch {
      return true;
    }
  };

  it.each(seen)("%s in %s", (bug, play) => {
    const situation = raftSituations.find(({ name }) => name === play)!;
    expect(isDetected(situation, raftMutants.find(({ id }) => id === bug)!.rules)).toBe(true);
  });

  it("detects a lease that wrongly starts when the replies arrive instead of when the heartbeat is sent", () => {
    const situation = raftSituations.find(({ name }) => name === "lease-counts-from-the-question")!;
    expect(isDetected(situation, { fault: leaseFromAnswer })).toBe(true);
  });

  it("a retry from below the match index is harmless unless a disk loses writes, and then fails an assertion", () => {
    const { rules } = raftMutants.find(({ id }) => id === "raft/next-below-match")!;
    const detecting = raftSituations.filter((one) => isDetected(one, rules));
    expect(detecting.map(({ name }) => name)).toEqual(["lost-acknowledged-entries"]);
    expect(() => perform({ ...detecting[0]!, options: { ...detecting[0]!.options, rules } })).toThrow(
      "a leader sends nothing that ends below the match index",
    );
  });
});

describe("README.md", () => {
  const page = readFileSync(new URL("README.md", import.meta.url), "utf8");

  it("the reference page lists every script, every lesson and the syntax of every script command", () => {
    const rows = [
      ...raftSituations.map(({ name, title, like }) => `| \`${name}\` | ${title} | ${like} |`),
      ...raftLessons.map(({ name, title }) => `| \`raft/course/${name}\` | ${title} |`),
      ...[...actions, ...expectations].map(({ form }) => `- \`${form}\``),
    ];
    expect(rows.filter((row) => !page.includes(`${row}\n`))).toEqual([]);
    expect(page.match(/^(\| `|- `)/gm)).toHaveLength(rows.length);
  });
});

describe("perform", () => {
  const three: Situation = { name: "test", title: "", like: "", servers: 3, play: "" };
  const played = (play: string, more: Partial<Situation> = {}) => perform({ ...three, ...more, play });

  it("reports the actual state for a failed expectation", () => {
    const { wrong, text } = played("(s1 starts an election; settle)\nthen s2 leads in term 1");
    expect(wrong).toEqual(['"s2 leads in term 1", but s2 follows s1 in term 1']);
    expect(text).toContain("!! failed: s2 follows s1 in term 1");
  });

  it.each([
    ["s1 sings", 'at "s1 sings": "s1 sings" is not a valid line'],
    ["then s1 sings", 'at "then s1 sings": "s1 sings" is not a valid line'],
    ["deliver to s2", "no such message is in transit"],
    ["s1 sends heartbeats", "the heartbeat timer of s1 is not running"],
    ["s9 starts an election", "s9 is down or does not exist"],
    ["s1 recovers", "s1 is up"],
    ["s1 loses its last 1 writes", "s1 is up"],
    ["(s1 crashes; s1 has a torn write)", "needs the option `repairs`"],
    ["s1 is elected by s2", "s1 is not elected"],
  ])("throws for the line %j", (line, why) => {
    expect(() => played(line, { servers: line.includes("elected") ? 5 : 3 })).toThrow(why);
  });

  it("reports a violated property: in figure 8, a leader commits an entry of an earlier term", () => {
    const figure8 = raftSituations.find(({ name }) => name === "figure-8")!;
    const rules = { ...figure8.options!.rules, mayCommit: () => true };
    const { violations } = perform({ ...figure8, options: { ...figure8.options, rules } });
    expect(violations.map(({ property }) => property)).toContain("LeaderCompleteness");
  });

  it("records a trace in the common format", () => {
    const { trace } = played("(s1 starts an election; settle)");
    const kinds = new Set(trace.events.map(({ kind }) => kind));
    for (const kind of ["boot", "timer", "send", "deliver", "answer"]) expect(kinds).toContain(kind);
  });
});
