import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import { playgroundOf } from "../../src/course/lab/syllabus/show-lesson.ts";
import type { Venue } from "../../src/tools/lesson-engine/playground/arena.ts";
import type { Action, Clip, Session } from "../../src/tools/lesson-engine/playground/clip.ts";
import { demonstrate } from "../../src/tools/lesson-engine/playground/demonstrate.ts";
import { playClip } from "../../src/tools/lesson-engine/playground/play-clip.ts";
import { isMessageVerb } from "../../src/tools/lesson-engine/playground/players.ts";
import type { Goal } from "../../src/tools/lesson-engine/playground/playground.ts";
import { sessionText } from "../../src/tools/lesson-engine/playground/session-link.ts";
import { seriousFindings } from "./accessibility.ts";
import { newPage, open, serve } from "./browser.ts";
import {
  buttonOf,
  choose,
  type Device,
  finger,
  follow,
  hurry,
  keepWorker,
  keyboard,
  listed,
  mouse,
  playFast,
  press,
  settled,
  spot,
  standing,
  tabTo,
} from "./playground-controls.ts";

const desktop = { viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" } as const;
const phone = { ...desktop, viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: "dark" } as const;
let url: string;

beforeAll(async () => {
  url = (await serve()).replace(/#.*/, "");
});

/** Needs no free place on the screen, and is faster than the Tab key. */
const enter: Device = (control) => control.press("Enter");

const setValues = async (page: Page, { playground }: Venue, values: Session["values"]): Promise<void> => {
  for (const { name, kind, text } of playground.settings!.filter((one) => one.name in values)) {
    const control = page.locator(".knobs label", { hasText: text }).locator("input, select").first();
    if (kind === "slider") await control.fill(`${values[name]}`);
    else if (kind === "choice") await control.selectOption(`${values[name]}`);
    else if ((await control.isChecked()) !== values[name]) await control.click();
    await settled(page);
  }
};

const make = async (page: Page, { verb, target, option }: Action, { beats, board, flights }: Clip): Promise<void> => {
  const { lanes, messages } = beats[0]!;
  const message = isMessageVerb(verb) ? messages.find(({ id }) => id === target) : undefined;
  const { text } = (message ?? lanes[target]!).offers.find((one) => one.verb === verb && one.option === option)!;
  if (message === undefined) return choose(spot(page, board.lanes[target]!), enter, text);
  const row = page.locator(".transit button").nth(messages.indexOf(message));
  const { from, to } = flights.find(({ id }) => id === target)!;
  const name = `“${message.text}” from ${board.lanes[from]} to ${board.lanes[to]}`;
  return choose((await row.count()) === 1 ? row : spot(page, name), enter, text);
};

const ended = ".goal:not([data-standing=open]), .narration.is-problem";
const turnsMax = 10;

/** Playing pauses at each turn of a traitor. */
const playToEnd = async (page: Page): Promise<void> => {
  for (let turns = 0; turns < turnsMax; turns++) {
    await playFast(page);
    await page.locator(`${ended}, .narration:has-text("Your turn")`).first().waitFor();
    if ((await page.locator(ended).count()) > 0) return;
  }
};

/**
 * A link sets up the solution as far as its last needed move. That move is made with the page's controls, and the run
 * then plays to the win.
 */
const solve = async (page: Page, venue: Venue, goal: Goal): Promise<void> => {
  const { session } = demonstrate(venue, goal.id);
  const before = (at: number): Session => ({ ...session, actions: session.actions.slice(0, at) });
  const clipAt = (at: number): Clip => playClip(venue, before(at), session.actions[at]!.atUs, true);
  const last = session.actions.findLastIndex((_, at) => !clipAt(at).judgement.isReached);
  const action = session.actions[last];
  const start = action
    ? { session: before(last), atUs: action.atUs }
    : { session: { ...before(0), values: {} }, atUs: 0 };
  await follow(page, `${url}#lesson/${venue.lesson.id}/play?${sessionText(start)}`);
  expect(await page.locator(".goal[data-standing=open]").textContent()).toContain(goal.text);
  if (action !== undefined) await make(page, action, clipAt(last));
  else if (Object.keys(session.values).length > 0) await setValues(page, venue, session.values);
  if (goal.isImpossible) await enter(buttonOf(page, "It can't be done"));
  else await playToEnd(page);
  await page.locator(ended).first().waitFor();
  expect(await page.locator(".goal").getAttribute("data-standing"), goal.id).toBe(
    goal.isImpossible ? "seen through" : "won",
  );
  expect(await page.locator(".goal").textContent()).toContain(goal.moral);
};

describe.each([
  { name: "desktop", options: desktop },
  { name: "phone", options: phone },
])("on a $name", ({ options }) => {
  let shared: Awaited<ReturnType<typeof newPage>>;
  beforeAll(async () => {
    shared = await newPage(options);
    await hurry(shared.page);
    await keepWorker(shared.page);
  });
  afterAll(() => shared.page.close());

  it.each(lessons)("every goal of $id that has a solution is won", async (lesson) => {
    const [{ page, errors }, venue] = [shared, playgroundOf(lesson)!];
    const goals = venue.playground.goals.filter(({ solution }) => solution !== undefined);
    if (goals.length === 0) await follow(page, `${url}#lesson/${lesson.id}/play`);
    for (const goal of goals) await solve(page, venue, goal);
    expect(await page.locator(".goal-tabs .is-won").count()).toBe(goals.length);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(options.viewport.width);
    expect(await seriousFindings(page)).toEqual([]);
    expect(errors.splice(0)).toEqual([]);
  });
});

const quorums = async (options: typeof desktop | typeof phone = desktop): Promise<Page> => {
  const page = await open("about:blank", options);
  await hurry(page);
  await follow(page, `${url}#lesson/quorums/play`);
  return page;
};

const playToRest = async (page: Page, device: Device): Promise<void> => {
  await press(page, device, "Play");
  await page.locator(".transit", { hasText: "nothing" }).waitFor();
  await press(page, device, "Pause");
};

const starsOf = async (page: Page): Promise<string | null> => {
  await page.goto(`${url}#lessons`);
  await page.reload();
  return page.locator('.lesson-path a[href^="#lesson/quorums"] .stars').getAttribute("aria-label");
};

it("the mouse alone wins a goal, and the front page shows the stored win", async () => {
  const page = await quorums();
  await page.getByRole("slider", { name: "Read quorum r" }).click({ position: { x: 2, y: 8 } });
  await settled(page);
  await press(page, mouse, "Alice writes");
  await choose(spot(page, /from Alice to replica 3/), mouse, "Drop");
  await playToRest(page, mouse);
  expect(await page.locator(".verdicts").textContent()).toContain(": no violation so far.");
  await press(page, mouse, "Bob reads");
  await choose(spot(page, /from Bob to replica 3/), mouse, "Deliver now");
  await choose(spot(page, /from replica 3 to Bob/), mouse, "Deliver now");
  await standing(page, "won");
  expect(await page.locator(".verdicts [data-outcome=violated]").count()).toBe(1);
  expect(await page.locator(".verdicts [data-outcome=violated]").textContent()).toContain(": violated.");
  expect(await starsOf(page)).toMatch(/^1 of/);
});

it("touch alone wins a goal", async () => {
  const page = await quorums(phone);
  await press(page, finger, /^4/);
  await press(page, finger, "Alice writes");
  for (const replica of [2, 3])
    await choose(spot(page, new RegExp(`from Alice to replica ${replica}`)), finger, "Drop");
  await playToRest(page, finger);
  for (const replica of [3, 1]) {
    await press(page, finger, "Bob reads");
    await choose(spot(page, new RegExp(`from Bob to replica ${replica}`)), finger, "Drop");
    if (replica === 3) await playToRest(page, finger);
  }
  await press(page, finger, "Play");
  await standing(page, "won");
});

it("the keyboard alone wins a goal", async () => {
  const page = await quorums();
  await press(page, keyboard, /Survive two crashes/);
  for (const [slider, key] of [
    ["Read quorum r", "ArrowRight"],
    ["Write quorum w", "ArrowLeft"],
  ] as const) {
    await tabTo(page.getByRole("slider", { name: slider }));
    for (const _ of [1, 2]) await page.keyboard.press(key).then(() => settled(page));
  }
  for (const replica of ["replica 2", "replica 4"]) await choose(spot(page, replica), keyboard, "Crash");
  await press(page, keyboard, "Alice writes");
  await choose(listed(page, /to replica 1/), keyboard, "Deliver now");
  await press(page, keyboard, "Bob reads");
  await page.keyboard.press("k");
  await standing(page, "won");
});

it("“Show me” reaches the goal, but is not a win, even through Undo", async () => {
  const page = await quorums();
  await page.getByLabel("Speed").selectOption("8");
  await press(page, mouse, "Show me");
  await standing(page, "shown");
  await press(page, mouse, "Now you try");
  await press(page, mouse, "Undo");
  await standing(page, "shown");
  expect(await starsOf(page)).toMatch(/^0 of/);
});

it("a goal can't be called impossible before a move, and a reset is no move", async () => {
  const page = await quorums();
  const [goal] = playgroundOf(lessons.find(({ id }) => id === "quorums")!)!.playground.goals;
  await press(page, mouse, "Hint");
  expect(await page.locator(".goal .hint").textContent()).toBe(goal!.hint);
  await press(page, mouse, "Reset");
  await press(page, mouse, "It can't be done");
  expect(await page.locator(".goal").textContent()).toContain("Try it first.");
  await press(page, mouse, "Alice writes");
  await press(page, mouse, "It can't be done");
  expect(await page.locator(".goal[data-standing=open]").textContent()).toContain("It can be done.");
  await press(page, mouse, /With r = w = 2/);
  await press(page, mouse, "Alice writes");
  await press(page, mouse, "It can't be done");
  expect(await page.locator(".goal").getAttribute("data-standing")).toBe("seen through");
});

it("a goal that is reached has its recap, and then its moral", async () => {
  const venue = playgroundOf(lessons.find(({ id }) => id === "latency")!)!;
  const { session, untilUs: atUs } = demonstrate(venue, "bandwidth");
  const page = await open("about:blank", desktop);
  await follow(page, `${url}#lesson/latency/play?${sessionText({ session, atUs })}`);
  await standing(page, "shown");
  expect(await page.locator(".goal").textContent()).toContain(
    `60 ms instead of 240. ${venue.playground.goals[0]!.moral}`,
  );
});

it("a move that follows at once does not overtake the one before it", async () => {
  const page = await open(`${url}#lesson/links/play`);
  await press(page, mouse, "Free play");
  await press(page, mouse, "Ann pays");
  await enter(listed(page, /pay/));
  await enter(buttonOf(page, "Deliver now"));
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await choose(spot(page, "bank"), enter, "Crash");
  await page.locator(".narration", { hasText: "crashes" }).waitFor();
  expect(await page.locator(".stage").textContent()).toContain("delivers");
});

it("playing pauses when the traitor has sent a message", async () => {
  const page = await open(`${url}#lesson/byzantine-generals/play`);
  await press(page, mouse, /Beat three generals/);
  await page.getByLabel("Speed").selectOption("8");
  await press(page, mouse, "Play");
  await page.locator(".narration", { hasText: "Your turn" }).waitFor();
  expect(await page.locator(".transit").textContent()).toContain("from Bob to Ann");
});

it("a process and a message can be touched at their rims", async () => {
  const page = await quorums();
  await press(page, mouse, "Alice writes");
  for (const part of [".process [data-id^=lane]", ".token circle"]) {
    const { x, y, height } = (await page.locator(part).last().boundingBox())!;
    await page.mouse.click(x + 3, y + height / 2);
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
  }
});

it("a live slider changes the running cluster, and the link has the move at once", async () => {
  const page = await open("about:blank", desktop);
  await follow(page, `${url}#lesson/raft-election/play`);
  await press(page, mouse, "Free play");
  await choose(spot(page, "s1"), mouse, "Time out now");
  await page.getByRole("slider", { name: "Message delay" }).fill("30");
  await page.getByText("You set “Message delay” to 30 ms.").waitFor();
  expect(await page.locator(".transit button").count()).toBe(4);
  await page.waitForURL(/~I[^~]*N/);
});

const stateOf = async (page: Page) => ({
  picture: await page.locator(".stage > svg").textContent(),
  views: await page.locator(".state [role=img]").getAttribute("aria-label"),
  messages: await page.locator(".transit button").allTextContents(),
});

it("undo takes a move back, and a shared link gives the same state", async () => {
  const page = await quorums();
  await press(page, mouse, "Alice writes");
  const sent = await stateOf(page);
  await choose(listed(page, /to replica 1/), mouse, "Deliver now");
  const delivered = await stateOf(page);
  expect(delivered).not.toEqual(sent);
  await page.getByText("Share", { exact: true }).click();
  const other = await open(await page.getByLabel("Link to this run").inputValue(), desktop);
  await settled(other);
  expect(await stateOf(other)).toEqual(delivered);
  for (const one of [page, other]) {
    await press(one, enter, "Undo");
    expect(await stateOf(one)).toEqual(sent);
  }
  for (const [key, pace] of [
    ["k", "playing"],
    ["Space", "paused"],
  ] as const) {
    await page.evaluate("document.activeElement.blur()");
    await page.keyboard.press(key);
    await page.locator(`.playground[data-pace=${pace}]`).waitFor();
  }
  await other.keyboard.press(".");
  await expect.poll(() => stateOf(other)).not.toEqual(sent);
  await other.keyboard.press("u");
  await expect.poll(async () => (await stateOf(other)).messages).toEqual([]);
});

it("a damaged, truncated or impossible link gives a sentence and a fresh start", async () => {
  const page = await quorums();
  const fresh = await stateOf(page);
  const { session, untilUs: atUs } = demonstrate(playgroundOf(lessons.find(({ id }) => id === "quorums")!)!, "overlap");
  const text = sessionText({ session, atUs });
  const impossible = sessionText({ session: { ...session, actions: session.actions.slice(1) }, atUs });
  for (const moves of [text.slice(0, -12), text.replace("H", "J"), "%3Cb%3E%zz", impossible]) {
    await follow(page, `${url}#lesson/quorums/play?${moves}`);
    expect(await page.locator(".narration.is-problem:visible").textContent()).toContain(
      "The moves in this link are damaged",
    );
    expect(await stateOf(page)).toEqual(fresh);
  }
});

it("an action that the lesson or the system model forbids has a reason, and no button", async () => {
  const page = await quorums();
  await choose(spot(page, "replica 1"), mouse, "Crash");
  for (const [lane, action, reason] of [
    ["Alice", "Crash", "In this lesson, only replicas crash."],
    ["replica 1", "Restart", "In this system model, a crashed process stays down."],
  ] as const) {
    await spot(page, lane).click();
    const menu = page.getByRole("dialog", { name: lane });
    expect(await menu.textContent()).toContain(`${action} ${reason}`);
    expect(await buttonOf(menu, action).count()).toBe(0);
    expect(await seriousFindings(page)).toEqual([]);
    await page.keyboard.press("Escape");
  }
});

it.each(["Diagram", "Cluster"])("%s: a message is drawn from one process to another", async (view) => {
  const page = await open("about:blank", desktop);
  await follow(page, `${url}#lesson/lamport-clocks/play`);
  await press(page, mouse, "Free play");
  await press(page, mouse, view);
  expect(await page.locator(".requests").textContent()).not.toContain("sends to");
  const lanes = page.locator(".stage .spot.lane:not(.is-label)");
  await lanes.first().dragTo(lanes.last());
  const [from, to] = await Promise.all([lanes.first(), lanes.last()].map((one) => one.getAttribute("aria-label")));
  await listed(page, new RegExp(`from ${from} to ${to}`)).waitFor();
  expect(await page.getByRole("dialog").count()).toBe(0);
  await settled(page);
  await lanes.last().press("Enter");
  await buttonOf(page.getByRole("dialog"), new RegExp(`to ${from}`)).click();
  await listed(page, new RegExp(`from ${to} to ${from}`)).waitFor();
});

it("the time limit of a run does not count the download of its lesson", async () => {
  const page = await open("about:blank", desktop);
  // Each heartbeat of the worker starts the limit again. The download ends after three.
  await page.addInitScript(`window.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      this.addEventListener("message", () => { window.limits = (window.limits ?? new Set()).add(window.expire); });
    }
  }`);
  await page.context().route(/quorums\.lesson/, async (route) => {
    await page.evaluate(
      "(async () => { while (!(window.limits?.size > 3)) await new Promise((go) => setTimeout(go, 50)); })()",
    );
    await route.continue();
  });
  await follow(page, `${url}#lesson/quorums/play`);
  expect(await page.evaluate("window.limits.size")).toBeGreaterThan(3);
});
