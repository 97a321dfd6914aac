import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    name: "judges",
    include: ["test/judges/*.test.ts"],
    server: { deps: { external: [/[\\/]dist[\\/]/] } },
    // These limits only end a test that hangs. The first use of a judge installs or builds it.
    testTimeout: 1_800_000 + 1_000 * Number(process.env["QUORATE_JUDGE_SECONDS"] ?? 0),
    hookTimeout: 1_800_000,
    expect: { poll: { timeout: 120_000 } },
    // Judges have timeouts of their own, which the load of another judge could exceed.
    maxWorkers: 1,
  },
});
