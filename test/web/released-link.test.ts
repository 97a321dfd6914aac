import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { releasedFile, releasedLines } from "../released/release.ts";
import { open, serve } from "./browser.ts";
import { settled } from "./playground-controls.ts";

it.each(["0.2.0", "0.5.0"] as const)("a compressed link of %s shows its violation", async (release) => {
  const link = readFileSync(releasedFile(release, "link.txt"), "utf8").trim();
  const page = await open(`${await serve()}#${link}`);
  expect(await page.locator(".violation").textContent()).toContain("Agreement");
});

it("the progress that 0.4.0 has stored shows on the first page, and in a question", async () => {
  const page = await open(await serve());
  const stored = readFileSync(releasedFile("0.4.0", "local-storage.json"), "utf8");
  await page.evaluate(`Object.assign(localStorage, ${stored})`);
  await page.reload();
  expect(await page.locator(".main-action").getAttribute("href")).toBe("#lesson/paxos/5");
  expect(await page.locator("[data-state=finished]").getAttribute("href")).toBe("#lesson/two-generals");
  expect(await page.locator('a[href="#lesson/quorums/play"] .stars').getAttribute("aria-label")).toMatch(/^1 of/);
  await page.evaluate('location.hash = "#lesson/paxos/4"');
  expect(await page.locator(".question > button").nth(1).getAttribute("aria-pressed")).toBe("true");
});

it("a playground link of 0.4.0 to a lecturer's lesson shows its violation", async () => {
  const line = releasedLines("0.4.0", "payments-links.txt").find((one) => one.includes("/play?retry~"))!;
  const url = await serve(releasedFile("0.4.0", "payments.lesson.ts"));
  const page = await open(url.replace(/#.*/, "") + line.split(" ")[0]!);
  await settled(page);
  expect(await page.locator(".verdicts [data-outcome=violated]").textContent()).toContain("No order is charged twice");
});

it("the work, the progress and the dark switch that 0.5.0 has stored show in the page", async () => {
  const page = await open(await serve());
  const stored = readFileSync(releasedFile("0.5.0", "local-storage.json"), "utf8");
  await page.evaluate(`Object.assign(localStorage, ${stored})`);
  await page.reload();
  expect(await page.locator(".main-action").getAttribute("href")).toBe("#lesson/raft-safety/committed");
  expect(await page.locator("[data-state=finished]").getAttribute("href")).toBe("#lesson/two-generals");
  expect(await page.locator("html").getAttribute("class")).toBe("dark");
  await page.evaluate('location.hash = "#exercise/reliable-broadcast"');
  await page.locator(".cm-line", { hasText: 'import { keyOf } from "./key.ts";' }).waitFor();
  await page.locator(".file-tabs").getByRole("button", { name: "key.ts", exact: true }).click();
  await page.locator(".cm-line", { hasText: "// Schlüssel" }).waitFor();
});
