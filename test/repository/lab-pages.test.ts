import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { knownBugsPage, knownBugsSitePages } from "../../scripts/docs/known-bugs-page.ts";
import { idsHeading, isOfTheBook, lab, scenariosPage, scenariosSitePages } from "../../scripts/docs/lab-pages.ts";
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";

// If these tests report a stale page, regenerate it with `npm run renew`.

const root = fileURLToPath(new URL("../..", import.meta.url));
const page = readFileSync(join(root, "docs", "reference", "scenarios.md"), "utf8");
const scenarios = lab();

it("docs/reference/known-bugs.md is not stale", () => {
  expect(readFileSync(join(root, "docs", "reference", "known-bugs.md"), "utf8")).toBe(knownBugsPage());
});

it("the site has each scenario's properties and each known bug on the page of its topic", () => {
  const pages = new Map([...scenariosSitePages(scenarios), ...knownBugsSitePages()]);
  const sectionOf = (folder: string, id: string): string | undefined =>
    pages
      .get(`docs/reference/${folder}/${id.split("/")[0]}.md`)
      ?.split("\n## ")
      .find((section) => section.startsWith(`${id}\n`));
  for (const { id, properties } of scenarios)
    for (const property of properties) expect(sectionOf("scenarios", id)).toContain(`| ${property.id} |`);
  for (const { scenario, name } of knownBugs()) expect(sectionOf("known-bugs", scenario)).toContain(`| \`${name}\` |`);
});

describe("docs/reference/scenarios.md", () => {
  it("docs/reference/scenarios.md is not stale", () => {
    expect(page).toBe(scenariosPage(scenarios));
  });

  it("scenarios.md lists each non-textbook property id once", () => {
    const listed = page
      .slice(page.indexOf(idsHeading))
      .split("\n")
      .flatMap((line) => /^\| (\S+) \|/.exec(line)?.[1] ?? [])
      .filter((id) => id !== "id" && id !== "---");
    const used = new Set(scenarios.flatMap(({ properties }) => properties.map(({ id }) => id)));
    expect(listed.length).toBe(new Set(listed).size);
    expect([...used].filter((id) => isOfTheBook(id) === listed.includes(id))).toEqual([]);
    expect(listed.filter((id) => !used.has(id))).toEqual([]);
  });

  it("the check detects a missing scenario and an id that is not from the textbook", () => {
    expect(scenariosPage(scenarios.slice(1))).not.toBe(scenariosPage(scenarios));
    expect(["PL2", "FPL4", "NBAC5"].map(isOfTheBook)).toEqual([true, true, true]);
    expect(["PL4", "RB0", "LIN", "AC1", "gap-free"].map(isOfTheBook)).toEqual([false, false, false, false, false]);
  });
});
