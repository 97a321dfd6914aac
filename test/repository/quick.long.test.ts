import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const list = (...paths: string[]) =>
  spawnSync(process.execPath, ["scripts/quick.mjs", "--list", ...paths], {
    cwd: root,
    encoding: "utf8",
    env: { ...process.env, INIT_CWD: root },
  });

describe("npm run quick", () => {
  it.each([
    ["src/textbook/links", "src/textbook/links/conformance.test.ts"],
    ["src/consensus/raft/commitment.ts", "src/consensus/raft/invariants.test.ts"],
    ["src/client/coordination", "test/e2e/service/coordination.test.ts"],
    ["src/cli/commands/store/compact.ts", "test/e2e/service/coordination-commands.test.ts"],
    ["src/testing/assert-holds.ts", "test/e2e/testing/assert-holds.test.ts"],
  ])("for %s selects %s, and not the whole suite", (path, test) => {
    const tests = list(path).stdout.trim().split("\n");
    expect(tests).toContain(test);
    expect(tests.length).toBeLessThan(15);
  });

  it("selects for two paths the tests of both", () => {
    const [one, other] = ["src/check/formats/formats.test.ts", "src/store/kv/command-shape.ts"];
    expect(list(one, other).stdout).toBe(list(one).stdout + list(other).stdout);
  });

  it("fails for a folder that no test imports", () => {
    expect(list("src/studio/page")).toMatchObject({ status: 1, stderr: expect.stringContaining("no test imports") });
  });

  it("refuses a path that does not exist", () => {
    expect(list("src/nowhere")).toMatchObject({ status: 64, stderr: expect.stringContaining("src/nowhere") });
  });
});
