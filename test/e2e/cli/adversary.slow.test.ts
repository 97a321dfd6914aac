import { describe, expect, it } from "vitest";
import { quorateHere } from "./command.ts";

interface Report {
  readonly hash: string;
  readonly adversary?: { readonly text: string; readonly replay: string; readonly hash: string };
  readonly verdicts: readonly {
    readonly property: string;
    readonly verdict: string;
    readonly adversaryIn?: string;
    readonly replay?: string;
    readonly hash?: string;
  }[];
}

const report = async (...args: readonly string[]): Promise<Report> =>
  JSON.parse((await quorateHere([...args, "--json"])).stdout) as Report;

/** Extracts the diagram from a command's output. */
const diagramIn = (text: string): string => /\n( +# +ms[\s\S]+?)\n\n/.exec(text)?.[1] ?? "";

describe("an adversary that keeps Paxos undecided", () => {
  it("the adversary's run against Paxos replays with the same schedule and hash", async () => {
    const { stdout, status } = await quorateHere(["run", "consensus/flp", "--runs", "5"]);
    expect(status).toBe(1);
    expect(stdout).toContain("Termination (C1): violated by an adversary's schedule, in none of 5");
    const [, hash, replay] = /Replay it, hash (\w+):\nnpx quorate replay (\S+)/.exec(stdout)!;
    const again = await quorateHere(["replay", replay!]);
    expect(again.status).toBe(1);
    expect(again.stdout).toContain(`hash ${hash}\n`);
    expect(diagramIn(again.stdout)).toContain("from here on the run repeats forever");
    expect(diagramIn(again.stdout)).toBe(diagramIn(stdout));
  });

  it("the adversary cannot prevent a decision with a failure detector, and that run replays too", async () => {
    const { adversary, verdicts } = await report("run", "consensus/flp", "--set", "wayOut=detector", "--runs", "5");
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds", "holds", "holds"]);
    expect(adversary!.text).toMatch(/^The adversary loses\..* p0, p1 and p2 decide 0 within \d+ steps\.$/);
    expect((await report("replay", adversary!.replay)).hash).toBe(adversary!.hash);
  });

  it.each(["consensus/paxos", "consensus/paxos-led", "consensus/raft-figure-2", "commit/total-order"])(
    "the verdicts of %s mention the adversary only under asynchronous timing",
    async (id) => {
      const named = async (timing: string): Promise<readonly unknown[]> =>
        (await report("run", id, "--timing", timing, "--runs", "40")).verdicts.flatMap(
          ({ adversaryIn }) => adversaryIn ?? [],
        );
      expect(new Set(await named("asynchronous"))).toEqual(new Set(["consensus/flp"]));
      expect(await named("eventually-synchronous")).toEqual([]);
    },
  );

  it("the matrix for Paxos notes that an adversary can prevent consensus", async () => {
    const { stdout } = await quorateHere(["matrix", "consensus/paxos", "--seconds", "200", "--markdown", "--no-cache"]);
    expect(stdout).toMatch(
      /asynchronous: not refuted \([\d,]+ seeds?\)\. Theory expects a violation\..*`npx quorate run consensus\/flp`/,
    );
  });
});
