import { expect, it } from "vitest";
import { TraceBuilder } from "../../../test/support/trace-builder.ts";
import { storyPath } from "../../model/index.ts";
import type { StoryFacts } from "../trace/view/story-facts.ts";
import { drawStory } from "./draw-story.ts";

/** Draws a call and twelve rounds in ten rows. */
const storyOf = (round: (build: TraceBuilder, at: number) => void): string => {
  const build = new TraceBuilder(["test", "api", "poller"]);
  build.add("call", 0, { path: storyPath, name: "get()" });
  for (let at = 0; at < 12; at++) round(build, at);
  return drawStory(build.trace(), [], { width: 80 }, 10);
};

const restarts = (name: string, data: StoryFacts) => (build: TraceBuilder) => {
  build.add("recover", 1, { path: storyPath, name: "starts" });
  build.add("crash", 1, { path: storyPath, name, data });
};

it("folds a crash loop after its first round, by the exit code and not by the text", () => {
  const story = storyOf(restarts("gives up", { exitCode: 1 }));
  expect(story.match(/gives up/g)).toHaveLength(1);
  expect(story).toContain("22 rows of further failed starts");
  expect(storyOf(restarts("exits with 1", {}))).not.toContain("failed starts");
});

it("keeps what a host does after its pause, and marks the gap that follows", () => {
  const build = new TraceBuilder(["test", "api"]);
  build.add("pause", 1, { at: 0, name: "pause begin", data: { until: 20 } });
  for (let at = 1; at < 80; at++) build.add("call", at < 20 ? 0 : 1, { at, path: storyPath, name: `step${at}()` });
  const story = drawStory(build.trace(), [], { width: 80 }, 30);
  expect(story).toMatch(/step4\(\)\n.*then 15 rows not shown\)\n.*step20\(\)/);
});

it("folds a poll and a heartbeat that hold the time, but no write with other parameters", () => {
  const shownOf = (statementAt: (at: number) => string, rest: (at: number) => string) =>
    storyOf((build, at) => {
      const told = { path: storyPath, name: statementAt(at) + rest(at), data: { statement: statementAt(at) } };
      build.add("deliver", 2, { ...told, peer: 1, cause: build.add("send", 1, { ...told, peer: 2 }) });
    }).match(/#1 /g)!.length;
  const update = () => "#1 UPDATE t SET n = $1";
  expect([
    shownOf(
      (at) => `#1 GET 08:00:${10 + at}`,
      () => " → nil",
    ),
    shownOf(update, (at) => ` [08:00:${10 + at}.5] → 1 row`),
    shownOf(update, (at) => ` [${at}] → 1 row`),
  ]).toEqual([1, 1, 10]);
});

it("keeps the calls and each row's first occurrence, before later repeats with output", () => {
  const build = new TraceBuilder(["test", "api", "db"]);
  const tell = (from: number, to: number, name: string) =>
    build.add("deliver", to, {
      path: storyPath,
      name,
      peer: from,
      cause: build.add("send", from, { path: storyPath, name, peer: to }),
    });
  for (let count = 0; count < 4; count++) build.add("call", 0, { path: storyPath, name: "book()" });
  tell(1, 2, "INSERT");
  for (let count = 0; count < 30; count++) {
    tell(1, 2, "SELECT");
    build.add("note", 1, { path: storyPath, name: `> no job is due at ${count}` });
    tell(0, 1, "ready?");
  }
  const story = drawStory(build.trace(), [], { width: 80 }, 10).split("Not shown")[0]!;
  expect(["book()", "INSERT", "SELECT", "no job"].map((text) => story.split(text).length - 1)).toEqual([4, 1, 1, 1]);
});

it("keeps the first reply before a long loop of equal calls", () => {
  const build = new TraceBuilder(["test", "api"]);
  for (let count = 0; count < 30; count++) {
    build.add("call", 0, { path: storyPath, name: "read()" });
    const reply = { path: storyPath, name: "404" };
    if (count < 5) build.add("deliver", 0, { ...reply, peer: 1, cause: build.add("send", 1, { ...reply, peer: 0 }) });
  }
  expect(drawStory(build.trace(), [], { width: 80 }, 10)).toContain("404");
});

it("a long row of a loss keeps its cause", () => {
  const story = storyOf((build) => {
    build.add("note", 1, { path: storyPath, data: { isClose: true }, name: `lost, reset: ${"long ".repeat(40)}` });
  });
  expect(story).toContain("lost, reset: long");
});

it("keeps the first of a repeated message, and a response that differs", () => {
  const story = storyOf((build, at) => {
    const told = { path: storyPath, name: `GET /health → ${at === 5 ? 500 : 200}`, data: { request: "GET /health" } };
    build.add("deliver", 2, { ...told, peer: 1, cause: build.add("send", 1, { ...told, peer: 2 }) });
  });
  expect(story.match(/→ \d+/g)).toEqual(["→ 200", "→ 500"]);
  expect(story).toContain("10 rows of GET /health");
});
