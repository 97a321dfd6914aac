import { beforeAll, expect, it } from "vitest";
import { seriousFindings } from "./accessibility.ts";
import { click, open, serve } from "./browser.ts";

let url: string;
beforeAll(async () => {
  url = (await serve()).replace(/#.*/, "");
});

it("a wrong stamp gets its reason, a right one appears in the diagram, and a new diagram starts again", async () => {
  const page = await open(`${url}#lesson/lamport-clocks/practice`);
  const answer = async (stamp: string, reply: RegExp): Promise<void> => {
    await page.getByLabel("Stamp", { exact: true }).fill(stamp);
    await page.keyboard.press("Enter");
    await page.getByText(reply).waitFor();
  };
  await answer("2", /^Not 2\..*0 \+ 1 = 1/);
  await answer("1", /^Right\./);
  expect(await page.locator('[data-id="event 0"]').textContent()).toBe("1");
  expect(await seriousFindings(page)).toEqual([]);
  await click(page, "New diagram");
  await page.getByText("(1 of 8)").waitFor();
});

it("two events are picked by touch or by keyboard", async () => {
  const page = await open(`${url}#lesson/happens-before/practice`);
  for (const id of ["event 0", "event 1"]) await page.locator(`[data-id="${id}"]`).click();
  await page.getByText("Find concurrent pairs: 1 of").waitFor();
  for (const name of ["A1", "A2"]) await page.getByRole("button", { name, exact: true }).press("Enter");
  await page.getByText("Not concurrent. A1 happened before A2, along the path A1 → A2.").waitFor();
});
