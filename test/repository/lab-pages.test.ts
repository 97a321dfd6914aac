import { expect, it } from "vitest";
import { knownBugsSitePages } from "../../scripts/docs/known-bugs-page.ts";
import { isOfTheBook, lab, scenariosSitePages } from "../../scripts/docs/lab-pages.ts";
import { knownBugs } from "../../src/course/lab/catalog/bugs.ts";

const scenarios = lab();
const pages = new Map([...scenariosSitePages(scenarios), ...knownBugsSitePages()]);

it("the site has each scenario's properties and each known bug on the page of its topic", () => {
  const sectionOf = (folder: string, id: string): string | undefined =>
    pages
      .get(`docs/reference/${folder}/${id.split("/")[0]}.md`)
      ?.split("\n## ")
      .find((section) => section.startsWith(`${id}\n`));
  for (const { id, properties } of scenarios)
    for (const property of properties) expect(sectionOf("scenarios", id)).toContain(`| ${property.id} |`);
  for (const { scenario, name } of knownBugs()) expect(sectionOf("known-bugs", scenario)).toContain(`| \`${name}\` |`);
});

it("the site lists each non-textbook property id once", () => {
  const page = pages.get("docs/reference/scenarios.md")!;
  const listed = page
    .slice(page.indexOf("## Property ids"))
    .split("\n")
    .flatMap((line) => /^\| (\S+) \|/.exec(line)?.[1] ?? [])
    .filter((id) => id !== "id" && id !== "---");
  const used = new Set(scenarios.flatMap(({ properties }) => properties.map(({ id }) => id)));
  expect(listed.length).toBe(new Set(listed).size);
  expect([...used].filter((id) => isOfTheBook(id) === listed.includes(id))).toEqual([]);
  expect(listed.filter((id) => !used.has(id))).toEqual([]);
});

it("an id is from the textbook only up to the highest number that it has there", () => {
  expect(["PL2", "FPL4", "NBAC5"].map(isOfTheBook)).toEqual([true, true, true]);
  expect(["PL4", "RB0", "LIN", "AC1", "gap-free"].map(isOfTheBook)).toEqual([false, false, false, false, false]);
});
