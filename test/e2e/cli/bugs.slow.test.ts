import { describe, expect, it } from "vitest";
import { quorate, quorateHere } from "./command.ts";

const causal = "broadcast/causal-waiting";

describe("quorate run --bug", () => {
  it("shows the changed line as a diff with its location, and the minimal counterexample", () => {
    const { status, stdout } = quorate(["run", causal, "--bug", "no-wait"]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/^ {2}src\/course\/textbook\/broadcast\/ordered\/waiting-causal-broadcast\.ts:\d+$/m);
    expect(stdout).toMatch(/^ {2}- mayDeliver: \(past, delivered\) => .+\n {2}\+ mayDeliver: \(\) => true$/m);
    expect(stdout).toContain("Causal delivery (CRB5) is violated.");
    const replay = /npx quorate (replay) (q1:\S+)/.exec(stdout)!;
    expect(quorate(replay.slice(1)).stdout).toContain("With a known bug: no-wait");
  });

  it("includes the bug in the JSON output", () => {
    const { bug } = JSON.parse(quorate(["run", causal, "--bug", "no-wait", "--json"]).stdout) as { bug: object };
    expect(bug).toMatchObject({
      id: "broadcast/causal-without-wait",
      name: "no-wait",
      changes: [{ wrong: "mayDeliver: () => true" }],
    });
  });

  it("a bug that no run reproduces is undecided, and no property is said to hold", async () => {
    const args = ["run", "broadcast/eager-reliable", "--bug", "no-relay", "--runs", "12"];
    const { status, stdout } = await quorateHere(args);
    expect([status, stdout]).toEqual([2, expect.stringContaining("The bug was not reproduced")]);
    expect(stdout).not.toContain("no violation in");
    expect(JSON.parse((await quorateHere([...args, "--json"])).stdout)).toMatchObject({ wasBugMissed: true });
  });

  it("lists the known bugs if no name is given", async () => {
    const { status, stdout } = await quorateHere(["run", causal, "--bug"]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/ {2}no-wait\n[\s\S]* {2}stamped-after-increment\n/);
  });

  it.each([
    ["no-wiat", /has no known bug "no-wiat"\. Did you mean "no-wait"\? It has: no-wait, stamped-after-increment/],
    ["figure-8", /bug of another scenario: run `quorate run consensus\/raft-safety --bug figure-8`/],
  ])("refuses %s and suggests an alternative", async (name, sentence) => {
    const { status, stderr } = await quorateHere(["run", causal, "--bug", name]);
    expect(status).toBe(64);
    expect(stderr).toMatch(sentence);
  });
});

describe("quorate explore --bug", () => {
  it("finds the bug exhaustively and shows the changed line", () => {
    const { status, stdout } = quorate(["explore", causal, "--bug", "no-wait"]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/With a known bug: no-wait[\s\S]*\+ mayDeliver: \(\) => true[\s\S]*CRB5.* is violated/);
  });

  it("a bug that the bounds hide is undecided", async () => {
    const line = "explore consensus/paxos-safety --bug own-value --set proposers=1 --set n=2 --timeouts 1";
    const { status, stdout } = await quorateHere(line.split(" "));
    expect([status, stdout]).toEqual([2, expect.stringContaining("The bug was not reproduced")]);
  });

  it.each([
    [["--bug", "no-wiat"], /has no known bug "no-wiat"\. Did you mean "no-wait"/],
    [["--bug", "no-wait", "--mutant", "broadcast/causal-without-wait"], /--bug and --mutant exclude each other/],
  ])("refuses %j", async (flags, sentence) => {
    const { status, stderr } = await quorateHere(["explore", causal, ...flags]);
    expect(status).toBe(64);
    expect(stderr).toMatch(sentence);
  });
});

describe("quorate run --story", () => {
  it("prints the example run with --story, but not by default in a pipe", () => {
    const args = ["run", "generals/two", "--runs", "20"];
    expect(quorate([...args, "--story"]).stdout).toMatch(/The acknowledgement is lost\n {2}1 +General 1 sends/);
    expect(quorate(args).stdout).not.toContain("The acknowledgement is lost");
  });

  it("prints the studio's timed example with its captions", () => {
    const { stdout } = quorate(["run", "registers/abd-of-four", "--runs", "20", "--story"]);
    expect(stdout).toMatch(
      /What this run shows\n {2}1\S+ +A majority of four[\s\S]*readReturn\("a"\)[\s\S]*Not drawn: /,
    );
  });

  it("states the settings, the lie and the violation of a story", () => {
    const { stdout } = quorate(["run", "byzantine/oral-messages", "--runs", "20", "--story"]);
    expect(stdout).toMatch(/lie: [\s\S]*own settings: n=3[\s\S]*It violates Validity/);
  });
});

describe("quorate mutants ID", () => {
  it("prints the counterexample, the changed line and a replay string", () => {
    const { status, stdout } = quorate(["mutants", "broadcast/causal-without-wait", "--search", "seeds", "--no-cache"]);
    expect(status).toBe(0);
    expect(stdout).toMatch(/1 of 1 bug found[\s\S]*\+ mayDeliver: \(\) => true[\s\S]*npx quorate replay q1:/);
  });
});
