import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { checkPage } from "./doc-blocks.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const pagesIn = (folder: string): string[] =>
  readdirSync(`${root}${folder}`).flatMap((file) => (file.endsWith(".md") ? [`${folder}${file}`] : []));
const pages = [
  ...pagesIn(""),
  ...pagesIn("docs/"),
  ...["learn", "verify", "store", "reference"].flatMap((name) => pagesIn(`docs/${name}/`)),
  ...["scripts/mutate/", "test/chaos/", "src/course/service-scenarios/raft/scripted/"].flatMap(pagesIn),
];

describe("the code blocks of the documentation", () => {
  it.each(pages)("%s has code that compiles, and links that work", (page) => {
    expect(checkPage(page, { runsPrograms: false })).toEqual([]);
  });

  it.each(pages.filter((page) => readFileSync(`${root}${page}`, "utf8").includes("```")))(
    "%s has programs and commands that do what it says",
    (page) => expect(checkPage(page)).toEqual([]),
  );

  it("the check passes correct blocks", () => {
    expect(checkPage("test/repository/gates/docs/right-blocks.md")).toEqual([]);
  });

  it("the check reports compile errors and broken links without running anything", () => {
    expect(checkPage("test/repository/gates/docs/wrong-blocks.md", { runsPrograms: false })).toEqual([
      expect.stringContaining("does not compile"),
      expect.stringContaining("links to no-such-page.md"),
    ]);
  });

  it("the check reports each incorrect block", () => {
    const page = "test/repository/gates/docs/wrong-blocks.md";
    const findings = checkPage(page);
    expect(findings).toHaveLength(11);
    expect(findings[0]).toMatch(/does not compile[\s\S]*TS2322/);
    expect(findings[1]).toMatch(/:7 ended with 1[\s\S]*compiles, but fails/);
    expect(findings[2]).toContain(":11 `npm run no-such-script` is not a command");
    expect(findings[3]).toContain(":11 `make all` is not a command");
    expect(findings[4]).toContain(":16 is not valid JSON");
    expect(findings[5]).toContain(':20 has the language ""');
    expect(findings[6]).toContain(":28 is not what the commands before it print: quorate: there is no scenario");
    expect(findings[7]).toContain("`npm run no-such-script-in-a-list` is not a command");
    expect(findings[8]).toContain("removes lines that block1.ts does not have exactly once");
    expect(findings[9]).toContain("needs a name");
    expect(findings[10]).toContain("links to no-such-page.md");
  });
});
