import type { Page } from "playwright-core";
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
  expect(await page.locator(".glow").count()).toBe(1);
});

it("a vector can be typed with its commas", async () => {
  const page = await open(`${url}#lesson/vector-clocks/practice`);
  await page.getByRole("textbox", { name: "Alice" }).pressSequentially("[1, 0,0]");
  await page.keyboard.press("Enter");
  await page.getByText(/^Right\./).waitFor();
});

it("touching an event shows its past", async () => {
  const page = await open(`${url}#lesson/happens-before/past-and-future`);
  await page.locator('[data-id="event 0"]').click();
  await page.getByText("Past of A1: none").waitFor();
  expect(await seriousFindings(page)).toEqual([]);
});

const dotOf = (page: Page, name: string) => page.getByRole("slider", { name });
const misfitsOn = (page: Page) => page.locator('.operation[data-fits="false"] b').allTextContents();

/** The middle of a slider's box, and a point at a share of its width. */
const pathOf = async (page: Page, name: string, share: number) => {
  const { x, y, width, height } = (await dotOf(page, name).boundingBox())!;
  return [0.5, share].map((along) => ({ x: x + along * width, y: y + height / 2 }));
};

it("a linearization point is dragged with the mouse or the keys, and a read is judged during the drag", async () => {
  const page = await open(`${url}#lesson/linearizability/9`);
  const [from, to] = await pathOf(page, "Bob reads park", 0);
  expect(await misfitsOn(page)).toEqual(["Carol reads cafe ✘", "Bob reads park ✘"]);
  await page.mouse.move(from!.x, from!.y);
  await page.mouse.down();
  await page.mouse.move(to!.x, to!.y, { steps: 4 });
  expect(await misfitsOn(page)).toEqual(["Carol reads cafe ✘"]);
  await page.mouse.up();
  expect(await seriousFindings(page)).toEqual([]);
  for (const key of ["End", "ArrowLeft"]) await dotOf(page, "Carol reads cafe").press(key);
  expect(await page.locator(".game.is-won [role=status]").textContent()).toMatch(/^You win.*is linearizable/);
});

it("a linearization point follows a finger, and only the last run has no points that fit", async () => {
  const page = await open(`${url}#lesson/linearizability/9`, { viewport: { width: 390, height: 844 }, hasTouch: true });
  const [from, to] = await pathOf(page, "Carol reads cafe", 1);
  const screen = await page.context().newCDPSession(page);
  await screen.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [from!] });
  await screen.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [to!] });
  await screen.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await page.getByText("Carol reads cafe ✔").waitFor();
  expect(await page.locator(".interval", { hasText: "writes" }).textContent()).toBe("Alice writes cafe");
  await click(page, "Another run");
  await dotOf(page, "Alice writes zoo").waitFor();
  await click(page, "It can't be done");
  await page.getByText("It can be done: keep trying.").waitFor();
  await click(page, "Show me");
  expect([await misfitsOn(page), await page.locator(".is-won").count()]).toEqual([[], 0]);
  await click(page, "Another run");
  await dotOf(page, "Alice writes zoo").waitFor({ state: "detached" });
  await click(page, "It can't be done");
  expect(await page.locator(".game.is-won [role=status]").textContent()).toContain("not linearizable");
});
