import { defineConfig } from "vitest/config";

export default defineConfig({
  test: {
    name: "web",
    include: ["test/web/**/*.test.ts"],
    exclude: process.env["QUORATE_CAMPAIGN"] === "1" ? [] : ["**/*.long.test.ts"],
    // These limits only end a test that hangs.
    testTimeout: 900_000,
    hookTimeout: 900_000,
    // One browser keeps about one and a half cores busy.
    maxWorkers: 2,
  },
});
