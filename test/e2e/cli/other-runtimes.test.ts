import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { releasedFile } from "../../released/release.ts";
import { command } from "./command.ts";

it.each(["Bun", "Deno"])("under %s, loading a user's file asks for Node", (runtime) => {
  const pose = `data:text/javascript,process.versions.${runtime.toLowerCase()}="1"`;
  const args = ["--import", pose, command, "studio", releasedFile("0.3.0", "crash.lesson.ts"), "--port", "0"];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect([status, stderr]).toEqual([69, expect.stringMatching(`${runtime} cannot load .* with Node`)]);
});
