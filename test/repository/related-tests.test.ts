import { describe, expect, it } from "vitest";
import { featuresOf, matchesSource, relatedTests } from "../../scripts/test/related-tests.mjs";
import { filesIn } from "../../scripts/test/test-files.mjs";
import { features } from "../features.mjs";

type Pick = { file: string; pattern?: string };

const filesOf = (picks: Pick[]): string[] => picks.map(({ file }) => file);

describe("the table of features", () => {
  const files: string[] = [...filesIn("src"), ...["docs", "scripts", "test", "deploy"].flatMap(filesIn)];

  it("has every source, or `npm run quick` would have no test for it", () => {
    const isSource = (file: string) => /^src.*\.(tsx?|c|h|css|html)$/.test(file) && !/\.test|test-support/.test(file);
    expect(files.filter(isSource).filter((file) => featuresOf(file).length === 0)).toEqual([]);
  });

  it("names only sources that exist", () => {
    const sources = Object.values(features).flatMap((feature) => feature.sources);
    const inFolders = sources.filter((source) => /^(src|docs|scripts|test|deploy)\//.test(source));
    expect(inFolders.filter((source) => !files.some((file) => matchesSource(source, file)))).toEqual([]);
  });
});

describe("the tests that `npm run quick` selects", () => {
  it.each([
    ["src/course/textbook/links", "src/course/textbook/links/conformance.test.ts"],
    ["src/course/textbook/election/bully.ts", "src/course/textbook/election/known-bugs.test.ts"],
    ["src/service/consensus/raft/commitment.ts", "src/service/consensus/raft/raft.test.ts"],
    ["src/service/store/kv/transaction.ts", "src/service/store/kv/transaction.test.ts"],
    ["src/cli/commands/store/compact.ts", "test/e2e/service/coordination-commands.slow.test.ts"],
    ["src/tools/trace/diagram/draw-events.ts", "src/tools/trace/export/export-svg.test.ts"],
    ["test/determinism/print-hashes.mjs", "test/determinism/determinism.slow.test.ts"],
  ])("for %s include %s", (path, test) => {
    const { picks, untested } = relatedTests([path]);
    expect(filesOf(picks)).toContain(test);
    expect(filesOf(picks).filter((file) => file.includes("explorer"))).toEqual([]);
    expect(untested).toEqual([]);
  });

  it.each([
    ["links/fifo-link.scenario.ts", "links/fifo", "links/fifo-2"],
    ["election", "election/bully", "links/fifo"],
    ["commit/two-phase-commit.scenario.ts", "commit/two-phase", "commit/three-phase"],
    ["convergence/sessions/session.scenario.ts", "convergence/read-your-writes", "links/fifo"],
  ])("for %s run or name the lab's tests of %s, but not of %s", (path, own, other) => {
    const { picks, leftOut } = relatedTests([`src/course/textbook/${path}`]);
    const selects = (id: string) =>
      [...picks, ...leftOut].some(({ file, pattern }) => file.includes("whole-lab") && new RegExp(pattern).test(id));
    expect([own, other].map(selects)).toEqual([true, false]);
  });

  it("for a large folder leave out the dear tests, unless one is named", () => {
    const gossip = "src/course/lab/measure/gossip.slow.test.ts";
    const { picks, leftOut } = relatedTests(["src/course/lab"]);
    expect(filesOf(picks)).toContain("src/course/lab/load-topic.test.ts");
    expect(filesOf(picks)).not.toContain(gossip);
    expect(filesOf(leftOut)).toContain(gossip);
    expect(relatedTests([gossip]).picks).toEqual([{ file: gossip }]);
  });

  it("for Raft leave its slow files to --all, whole, also those of its scenarios", () => {
    expect(relatedTests(["src/service/consensus/raft"]).leftOut).toEqual(
      expect.arrayContaining([
        { file: "src/course/service-scenarios/raft/scenarios/conformance.slow.test.ts" },
        { file: "src/course/service-scenarios/raft/scripted/course/course.slow.test.ts" },
      ]),
    );
  });

  it("name a file that belongs to no feature", () => {
    expect(relatedTests(["src/studio/tsconfig.json"])).toMatchObject({
      picks: [],
      untested: ["src/studio/tsconfig.json"],
    });
  });
});
