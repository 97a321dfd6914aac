import { expect, it } from "vitest";
import { parseReplay } from "#tools";
import { idle, open, quorate, serve } from "./browser.ts";

it("the lab finds what the command finds, and keeps the search for the way back", async () => {
  const page = await open(`${await serve()}#lab`);
  await page.getByRole("searchbox").fill("the leader electoin problem");
  const links = page.getByRole("region", { name: "Scenarios" }).getByRole("link");
  const shown = async (): Promise<readonly (string | null)[]> => {
    await links.first().waitFor();
    return Promise.all((await links.all()).map((link) => link.getAttribute("href")));
  };
  const printed = quorate(["lab", "the leader electoin problem", "--json"]).stdout;
  const expected = (JSON.parse(printed) as { scenarios: { id: string }[] }).scenarios.map(({ id }) => `#${id}`);
  expect(JSON.parse(printed)).toMatchObject({ concepts: expect.any(Array), unknownWords: expect.any(Array) });
  expect(await shown()).toEqual(expected);
  await links.first().click();
  await page.locator("canvas").waitFor();
  await page.goBack();
  expect(await shown()).toEqual(expected);
  expect(await page.getByRole("searchbox").inputValue()).toBe("the leader electoin problem");
});

it("quorate studio ID --set opens a run with these parameters", async () => {
  const args = ["links/perfect", "--set", "n=4", "--set", "loss=0.3"];
  const page = await open(await serve(...args));
  await page.locator("canvas").waitFor();
  await idle(page);
  const command = await page.getByLabel("Command").inputValue();
  expect(parseReplay(command.split(" ")[3]!).parameters).toEqual({ n: 4, loss: 0.3 });
});

it("the search leads first to the lesson, which quorate studio lesson/ID opens too", async () => {
  const url = await serve("lesson/paxos");
  const page = await open(url.replace(/#.*/, "#lab"));
  await page.getByRole("searchbox").fill("Paxos protocol");
  await page.getByRole("region", { name: "Lessons" }).waitFor();
  const first = page.locator(".chapter a").first();
  expect(await first.getAttribute("href")).toBe(new URL(url).hash);
  await first.click();
  await page.getByRole("heading", { level: 1, name: "Paxos" }).waitFor();
});
