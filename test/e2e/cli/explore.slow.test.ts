import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { readTrace } from "../../../src/tools/trace/index.ts";
import { interruptedSearch, isOneSentence, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

/** The source of a scenario that counts forever. `handler` is inserted into its message handler. */
const endless = (handler: string): string => `
import { type Links, type Module, network, property, scenario, stack } from "quorate";

interface Counting {
  provides: { requests: { go: () => void }; indications: { counted: (value: number) => void } };
  uses: { links: Links<number> };
  state: { bounded: boolean; sum: number };
}
const counting: Module<Counting> = {
  name: "counting",
  source: "a test",
  init: () => ({ bounded: false, sum: 0 }),
  upon: {
    request: { go: (_s, io) => io.links.send(1, 1) },
    links: { deliver: (s, io, from, value) => { ${handler}; s.bounded = !s.bounded; s.sum += value; io.links.send(from, value); io.up.counted(s.sum % 2); } },
  },
};
export const counts = scenario({
  id: "my/counting",
  title: "Counting",
  model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
  parameters: {},
  setup: () => ({
    f: 0,
    processes: [1, 2].map((i) => ({ name: \`p\${i}\`, stack: stack(counting, { links: network() }) })),
    workload: () => [{ node: 0, calls: [{ request: "go", args: [] }] }],
    goals: [
      { id: "three", text: "process 2 counted to three", reached: (look) => look.state(1, "").sum === 3 },
      { id: "back", text: "process 1 is ahead by two", reached: (look) => look.state(0, "").sum - look.state(1, "").sum === 2 },
    ],
    properties: [property({
      id: "BIT", kind: "safety", text: "It is a bit.",
      init: () => ({}),
      on: (_s, { kind, args }, report) => {
        if (kind !== "indication") return;
        report.premise();
        if (args[0] > 1) report.violated("it is no bit");
      },
    })],
  }),
});
`;

const save = (name: string, text: string): string => {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
};

interface Explored {
  readonly scenario: string;
  readonly generated: number;
  readonly distinct: number;
  readonly orbits?: number;
  readonly depth: number;
  readonly complete: boolean;
  readonly cut?: string;
  readonly open?: number;
  readonly lastLevel?: { readonly states: number; readonly taken: number };
  readonly verdicts: readonly { readonly property: string; readonly verdict: string; readonly strength: object }[];
}

describe("quorate explore", () => {
  it("prints the published state counts of a model, with and without symmetry, and explains them", async () => {
    const { status, stdout, stderr } = await quorateHere(["explore", "reference/single-copy", "--verbose"]);
    expect([status, stderr]).toEqual([0, ""]);
    expect(stdout).toContain("93 distinct, 121 generated, depth 8; complete");
    expect(stdout).toContain("Visited: 47, one per orbit");
    expect(stdout).toMatch(/✔ Linearizability \(LIN\): holds in all 93 states/);
    for (const word of ["Distinct", "Generated", "Depth"]) expect(stdout).toContain(`${word}: `);
    for (const line of stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
  });

  it("explores several models in one command and prints JSON", async () => {
    const { status, stdout } = await quorateHere([
      ...[
        "explore",
        "reference/paxos",
        "reference/abd",
        "--set",
        "clients=2",
        "--json",
        "--no-symmetry",
        "--workers",
        "2",
      ],
    ]);
    expect(status).toBe(0);
    const { explorations } = JSON.parse(stdout) as { readonly explorations: readonly Explored[] };
    expect(explorations.map(({ scenario, distinct, complete }) => ({ scenario, distinct, complete }))).toEqual([
      { scenario: "reference/paxos", distinct: 16_668, complete: true },
      { scenario: "reference/abd", distinct: 544, complete: true },
    ]);
    for (const { verdicts, distinct, orbits, depth } of explorations) {
      expect(verdicts).toMatchObject([
        { property: "LIN", verdict: "holds", strength: { by: "exhaustive", states: distinct } },
      ]);
      expect(orbits).toBe(undefined);
      expect(depth).toBeGreaterThan(10);
    }
  });

  it("exits with 1 on a violation, draws the run and writes its trace", async () => {
    const trace = join(folder, "stale.jsonl");
    const { status, stdout } = await quorateHere([
      ...["explore", "reference/single-copy", "--set", "servers=2", "--trace", trace],
    ]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/✘ Linearizability \(LIN\): violated, minimal counterexample with 4 events/);
    expect(stdout).toMatch(/#\s+ms\s+server 1\s+server 2\s+client 1/);
    expect(stdout).toContain("getOk(request 4, value null)");
    const text = readFileSync(trace, "utf8");
    const { violation } = readTrace(text).header;
    expect([violation?.property, text.includes('"loop"')]).toEqual(["LIN", false]);
    const as040WroteIt = text.replace("]}}\n", '],"loop":{"#undefined":true}}}\n');
    expect([as040WroteIt === text, readTrace(as040WroteIt).header.violation]).toEqual([false, violation]);
  });

  it("reports an infinite state space as unknown, and names the options that help", async () => {
    const path = save("counting.ts", endless(""));
    const { status, stdout } = await quorateHere(["explore", path, "--memory-mb", "3", "--seconds", "20", "--json"]);
    expect(status).toBe(2);
    const { complete, verdicts, distinct, depth, cut, open, lastLevel } = JSON.parse(stdout) as Explored;
    expect(complete).toBe(false);
    // The result says how far the search got.
    expect(cut).toBe("memory");
    expect(open).toBe(1);
    expect(depth).toBeGreaterThan(10);
    expect(lastLevel).toEqual({ states: 1, taken: 1 });
    expect(verdicts).toMatchObject([
      { property: "BIT", verdict: "unknown", strength: { by: "budget", states: distinct } },
    ]);
    const text = (await quorateHere(["explore", path, "--memory-mb", "1"])).stdout;
    // The scenario has messages, but no timers, disks, crashes or parameters.
    expect(text.match(/^ {2}--\S+/gm)).toEqual(["  --carries", "  --memory-mb"]);
    expect(text).toContain("`bounds` in the setup");
  });

  it("holds within a bound on faults, says what it left out, and takes a few lines", async () => {
    const path = save("crashing.ts", endless("if (s.sum > 1) return").replace("f: 0", "f: 1"));
    const { status, stdout } = await quorateHere(["explore", path, "--crashes", "0"]);
    expect([status, stdout]).toEqual([0, expect.stringContaining("Not tried: crashes, which the given bounds")]);
    expect(stdout.split("\n").filter((one) => one !== "" && !one.includes("✔")).length).toBeLessThanOrEqual(6);
  });

  it("warns of a doubt under the tick, which only --strict makes undecided", async () => {
    const path = save("doubted.ts", endless("if (s.sum > 1) return").replace("args[0] > 1", "false"));
    const lenient = await quorateHere(["explore", path]);
    expect([lenient.status, lenient.stdout]).toEqual([
      0,
      expect.stringMatching(/✔.*\n {2}! Warning: BIT may be unable/),
    ]);
    const json = await quorateHere(["explore", path, "--json"]);
    expect(JSON.parse(json.stdout).warnings).toEqual([expect.stringContaining("BIT may be unable")]);
    const strict = await quorateHere(["explore", path, "--strict"]);
    expect([strict.status, strict.stdout.match(/may be unable/g)]).toEqual([2, ["may be unable"]]);
  });

  it("shows the run that reaches a goal, or how far the search got if the goal is not reached", async () => {
    const path = save("goals.ts", endless(""));
    const reached = await quorateHere(["explore", path, "--goal", "three"]);
    expect(reached.status).toBe(0);
    expect(reached.stdout).toContain("Reached by this run:");
    expect(reached.stdout.match(/●/g)).toHaveLength(5);
    const missed = await quorateHere(["explore", path, "--stages", "three", "--goal", "back", "--depth", "50"]);
    expect(missed.status).toBe(2);
    for (const words of ["Not reached", "Pruned:", "Initial states:", "p1 is up", "The last state visited:"])
      expect(missed.stdout).toContain(words);
  });

  it("reports a handler that loops forever as a protocol violation", async () => {
    const path = save("looping.ts", endless("for (;;) { }"));
    const { status, stdout } = await quorateHere(["explore", path, "--step-seconds", "1"]);
    expect(status).toBe(1);
    expect(stdout).toMatch(/A handler went wrong\.\nA step does not end/);
    expect(stdout).toMatch(/\? [^?]*BIT\): undecided/);
  });

  it("exits with 130 on Ctrl-C and prints the partial result", async () => {
    const { status, stdout, stderr } = await interruptedSearch(["explore", "consensus/paxos-safety", "--json"]);
    expect(status).toBe(130);
    expect(stderr).toContain("interrupted");
    const { complete, distinct } = JSON.parse(stdout) as Explored;
    expect(complete).toBe(false);
    expect(distinct).toBeGreaterThan(0);
  });

  it("names an interruption, and gives no advice on limits", async () => {
    const { stdout } = await interruptedSearch(["explore", "consensus/paxos-safety"]);
    expect(stdout).toContain("the search is incomplete: interrupted");
    expect(stdout).toContain("Interrupted (depth");
    expect(stdout).not.toMatch(/time limit|: time|--seconds/i);
  });

  it.each([
    [["explore", "reference/paxo"], /no reference model "reference\/paxo"\. Did you mean "reference\/paxos"\?/],
    [["explore", "reference/paxos", "--set", "managers=2"], /no parameter "managers"/],
    [["explore", "links/perfct"], /Did you mean "links\/perfect"\?/],
    [["explore", "links/perfect", "--carries", "doves"], /multiset, set, ordered/],
    [["explore", "links/perfect", "--memory-mb", "0"], /whole number from 1/],
    [["explore", "links/perfect", "links/fifo", "--trace", "x.jsonl"], /--trace needs a single scenario/],
    [["explore", "links/perfect", "links/fifo", "--goal", "x"], /--goal needs a single scenario/],
    [["explore", "links/perfect", "--mutant", "no/such"], /no known bug "no\/such"/],
    [["explore"], /missing required argument/],
  ])("%j exits with 64 and explains the error", async (args, sentence) => {
    const finished = await quorateHere(args);
    expect(finished.status).toBe(64);
    expect(finished.stdout).toBe("");
    expect(finished.stderr).toMatch(sentence);
    expect(finished.stderr).not.toMatch(/\n\s+at /);
  });

  it("finds known bugs by state search, and reports the median cost", async () => {
    const env = { XDG_CACHE_HOME: folder };
    const { status, stdout } = await quorateHere(
      ["mutants", "register/A3", "commit/nothing-presumed", "--search", "states", "--workers", "1", "--json"],
      { env },
    );
    expect(status).toBe(0);
    const { mutants, medianCost } = JSON.parse(stdout) as {
      readonly mutants: readonly { readonly cost: number; readonly byStates: object }[];
      readonly medianCost: object;
    };
    expect(mutants).toMatchObject([
      { id: "register/A3", found: true, property: "LIN", search: "states", byStates: { found: true, property: "LIN" } },
      { id: "commit/nothing-presumed", found: true, property: "AC4", search: "states", byStates: { found: true } },
    ]);
    expect(medianCost).toEqual({ seeds: null, states: Math.round((mutants[0]!.cost + mutants[1]!.cost) / 2) });
  });

  it("refuses a scenario that relies on time bounds, in one sentence", async () => {
    const finished = await quorateHere(["explore", "detectors/perfect"]);
    expect(finished.status).toBe(64);
    expect(isOneSentence(finished)).toBe(true);
    expect(finished.stderr).toContain("bounded delays");
  });
});
