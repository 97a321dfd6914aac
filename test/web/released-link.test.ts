import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { releasedFile } from "../released/release.ts";
import { open, serve } from "./browser.ts";

it("a compressed link of 0.2.0 shows its violation", async () => {
  const link = readFileSync(releasedFile("0.2.0", "link.txt"), "utf8").trim();
  const page = await open(`${await serve()}#${link}`);
  expect(await page.locator(".violation").textContent()).toContain("Agreement");
});
