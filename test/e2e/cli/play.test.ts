import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { raftSituations } from "../../../src/course/service-scenarios/raft/scripted/index.ts";
import { readTrace } from "../../../src/tools/trace/index.ts";
import { isOneSentence, quorateHere, scratchFolder } from "./command.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

describe("quorate play", () => {
  it("lists the scripted scenarios in 80 columns and as JSON", async () => {
    const { status, stdout } = await quorateHere(["play"]);
    expect(status).toBe(0);
    for (const { name } of raftSituations) expect(stdout).toContain(`  raft/${name}\n`);
    for (const line of stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
    const { situations } = JSON.parse((await quorateHere(["play", "--json"])).stdout) as { situations: object[] };
    expect(situations.length).toBe(raftSituations.length);
  });

  it("quorate play runs a scripted scenario as text or as a diagram, and writes its trace", async () => {
    const file = join(folder, "prevote.jsonl");
    const { status, stdout } = await quorateHere(["play", "raft/prevote", "--trace", file]);
    expect(status).toBe(0);
    expect(stdout).toContain("then s3 follows s1 in term 1\n");
    for (const line of stdout.split("\n")) expect(line.length).toBeLessThanOrEqual(80);
    expect(readTrace(readFileSync(file, "utf8")).header.scenario).toBe("raft/prevote");
    expect((await quorateHere(["play", "prevote", "--diagram"])).stdout).toContain("├──────▸●");
    const { broken } = JSON.parse((await quorateHere(["play", "prevote", "--json"])).stdout) as { broken: string[] };
    expect(broken).toEqual([]);
  });

  it("prints the same name, title and steps as text and as JSON", async () => {
    const { name, title, like } = raftSituations.find((one) => one.name === "campaign")!;
    const golden = new URL("../../../src/course/service-scenarios/raft/scripted/golden/", import.meta.url);
    const text = readFileSync(new URL("campaign.golden.txt", golden), "utf8");
    const json = JSON.parse((await quorateHere(["play", name, "--json"])).stdout);
    expect(json).toEqual({ name, title, like, text, passed: true, broken: [] });
    const end = "All expectations of the script and Raft's safety properties hold.";
    const wordsOf = (all: string) => all.trim().split(/\s+/);
    expect(wordsOf((await quorateHere(["play", name])).stdout)).toEqual(
      wordsOf(`raft/${name} ${title} ${like} ${text} ${end}`),
    );
  });

  it("refuses an unknown name in one sentence, and suggests the closest", async () => {
    const finished = await quorateHere(["play", "prevot"]);
    expect(finished.status).toBe(64);
    expect(finished.stderr).toContain("Did you mean raft/prevote?");
    expect(isOneSentence(finished)).toBe(true);
  });
});
