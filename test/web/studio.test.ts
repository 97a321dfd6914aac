import { readFileSync } from "node:fs";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it } from "vitest";
import { click, hashOf, idle, open, replayedHash, serve, startStudio } from "./browser.ts";

let url: string;
beforeAll(async () => {
  url = await serve();
});

const paxos = async (): Promise<Page> => {
  const page = await open(`${url}#consensus/paxos`);
  await click(page, /^Random run/, /^Random run/);
  return page;
};

const figure8 = "Figure 8: an entry on a majority that is not committed";

const pixels = (page: Page): Promise<string> => page.evaluate('document.querySelector("canvas").toDataURL()');

describe("the story", () => {
  it.each(["no-preference", "reduce"] as const)(
    "the story shows a stale read and its fix (motion: %s)",
    async (reducedMotion) => {
      const page = await open(`${url}#story`, { reducedMotion });
      expect(await page.locator(".play").textContent()).toBe(reducedMotion === "reduce" ? "Play" : "Pause");
      await page.getByLabel("Speed").selectOption("10×");
      await click(page, "Cut off the leader");
      expect(await page.getByText("not linearizable").textContent()).toMatch(
        /write\("\d+"\) had completed.*old value "\d+"/,
      );
      await page.getByLabel("asks a majority").check();
      expect(await page.getByText("effect: the history is linearizable").textContent()).toContain("80 operations");
    },
  );

  it("the story shows the link to its run near the top of a short window, and Back returns to the same chapter", async () => {
    const page = await open(`${url}#story`, { reducedMotion: "reduce", viewport: { width: 1366, height: 768 } });
    await click(page, "Cut off the leader");
    await page.getByText("still believes").waitFor();
    const link = page.getByRole("link", { name: "Inspect this run" }).first();
    expect((await link.boundingBox())!.y).toBeLessThan(200);
    await link.click();
    expect(await page.locator(".violation").textContent()).not.toContain("may exceed");
    expect(await page.getByLabel("Break it").textContent()).toMatch(
      /The change: the leader.*Faults injected in this run: .*1 partition/,
    );
    await page.getByLabel("Find events").fill("open session");
    expect(await page.locator(".outline").textContent()).toMatch(/session with s\d/);
    await click(page, /^Compare/);
    expect(await page.locator(".compared").textContent()).toContain("confirmsReads is on");
    await page.goBack();
    await page.getByText("still believes").waitFor();
  });

  it("a second studio listens on another port", async () => {
    expect(await startStudio()).not.toBe(await startStudio());
  });
});

/** Sweeps a pointer over the diagram until it can drag the head of an arrow. */
const findHead = `(() => {
  const canvas = document.querySelector("canvas");
  const { left, right, top, bottom } = canvas.getBoundingClientRect();
  for (let x = left + 200; x < right; x += 8) for (let y = Math.round(top); y < bottom; y += 8) {
    canvas.dispatchEvent(new PointerEvent("pointermove", { clientX: x, clientY: y }));
    if (canvas.style.cursor === "ew-resize") return [x + 2, y];
  }
})()`;

describe("a run", () => {
  it("dragging a message forks the run, keeps both branches, and gives a run that replays on the command line", async () => {
    const page = await paxos();
    const first = await hashOf(page);
    const [x, y] = await page.evaluate<[number, number]>(findHead);
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 160, y, { steps: 4 });
    await page.mouse.up();
    await page.getByRole("button", { name: /later$/ }).waitFor();
    const changed = await hashOf(page);
    expect(changed).not.toBe(first);
    expect(await replayedHash(page)).toBe(changed);
    await click(page, /Undo/);
    expect(await hashOf(page)).toBe(first);
    await click(page, /later$/);
    expect(await hashOf(page)).toBe(changed);
  });

  it("each fault injected into a message or a process gives a different run", async () => {
    const page = await paxos();
    const hashes = new Set([await hashOf(page)]);
    for (const fault of ["Drop", "Duplicate", "Delay", "Crash", "Restart", "Pause", "Cut off"]) {
      await click(page, /receives .* from/, fault);
      hashes.add(await hashOf(page));
      await click(page, /Undo/);
    }
    expect(hashes.size).toBe(8);
  });

  it("a run can be stepped manually, and replays on the command line", async () => {
    const page = await open(`${url}#broadcast/best-effort`);
    await hashOf(page);
    await page.getByLabel("Network").selectOption("fair-loss");
    await click(page, "Step by step", /^\d a client at/, "Drop this message");
    const before = page.url();
    await page.keyboard.press("2");
    await page.waitForURL((now) => now.href !== before);
    await click(page, "p1 crashes");
    expect(await page.locator(".outline").textContent()).toMatch(/dropped.*p1: crashes/s);
    expect(await replayedHash(page)).toBe(await hashOf(page));
  });

  it("Back returns to the run before a step, and a link keeps steps that had no alternative", async () => {
    const page = await open(`${url}#generals/two`);
    await click(page, "Step by step");
    const rows = (one: Page): Promise<string | null> => idle(one).then(() => one.locator(".facts").textContent());
    const [before, address] = [await rows(page), page.url()];
    await page.keyboard.press("1");
    await page.waitForURL((now) => now.href !== address);
    expect(await rows(await open(page.url()))).toBe(await rows(page));
    await page.goBack();
    await page.getByText(before!, { exact: true }).waitFor();
    expect(await page.getByRole("button", { name: "Undo" }).count()).toBe(1);
  });

  it("a run's short link reopens with the same hash that the command prints", async () => {
    const page = await paxos();
    expect(page.url().length).toBeLessThan(300);
    expect(await hashOf(await open(page.url()))).toBe(await replayedHash(page));
  });

  it("a known bug's run can be explained, shared by a compressed link, compared, and saved in each format", async () => {
    const page = await open(`${url}#consensus/paxos`);
    await click(page, /Known bug: phase 2/);
    expect(await page.locator(".violation").textContent()).toMatch(/Agreement \(C4\) is violated.*decides/);
    await page.waitForURL(/#z1:/);
    expect(await hashOf(await open(page.url()))).toBe(await replayedHash(page));
    await click(page, /^Compare/);
    expect(await page.locator(".compared").textContent()).toContain("does not have the known bug");
    await page.getByText("Share", { exact: true }).click();
    const formats = {
      SVG: "<text",
      PNG: "PNG",
      Mermaid: "sequenceDiagram",
      ShiViz: '"p1":',
      Perfetto: "traceEvents",
      JSON: '"events"',
      Trace: '"violation"',
    };
    for (const [name, part] of Object.entries(formats)) {
      const [download] = await Promise.all([page.waitForEvent("download"), click(page, name)]);
      expect(readFileSync(await download.path(), "utf8")).toContain(part);
    }
  });

  it("each view control changes the drawing", async () => {
    const page = await paxos();
    const tools = [
      () => page.getByLabel("Labels").selectOption("vector"),
      () => page.getByLabel("Axis").selectOption("time"),
      () => click(page, "Zoom in"),
      () => page.getByLabel("Find events").fill("type:prepare !dropped"),
      () =>
        page
          .getByText("Lanes")
          .click()
          .then(() => click(page, "Move p0 down")),
      () => page.getByRole("checkbox", { name: "p1" }).uncheck(),
    ];
    const pictures = new Set([await pixels(page)]);
    for (const use of tools) {
      await use();
      await idle(page);
      pictures.add(await pixels(page));
    }
    expect(pictures.size).toBe(tools.length + 1);
  });

  it("a cell in the table of models opens its violating run", async () => {
    const page = await open(`${url}#models`);
    expect(await page.locator(".cell.violated").first().textContent()).toMatch(/violates .+ \(.+\)/);
    await page.locator(".cell a").first().click();
    expect(await page.locator(".violation").textContent()).toContain("is violated");
  });
});

describe("an example", () => {
  it("keys walk through it, the states follow, its link opens the same part, and Undo returns to it", async () => {
    const page = await open(`${url}#consensus/raft-figure-2`);
    await click(page, "State");
    await page.getByLabel("Example", { exact: true }).selectOption({ label: figure8 });
    await idle(page);
    await page.getByLabel("Labels").selectOption("lamport");
    await click(page, "Walk through it");
    for (const key of ["ArrowRight", "PageDown", "ArrowLeft"]) await page.keyboard.press(key);
    await page.locator(".states", { hasText: /After part 2.*votedFor logs1s3s3/ }).waitFor();
    await page.waitForURL(/example=\d&part=2&labels=lamport$/);
    const [hash, link] = [await hashOf(page), page.url()];
    await page.reload();
    expect(await hashOf(page)).toBe(hash);
    await page.locator(".captions li:nth-child(2) [aria-pressed=true]").waitFor();
    expect(await page.getByLabel("Labels").inputValue()).toBe("lamport");
    await click(page, "Step by step", /Undo/);
    expect(await hashOf(page)).toBe(hash);
    await page.goto(link.replace("part=2", "part=99"));
    expect(await page.getByRole("alert").textContent()).toMatch(/part "99".*from 1 to \d/);
  });

  it("its picture and its caption share the first screen of a phone", async () => {
    const page = await open(`${url}#commit/two-phase?part=2`, { viewport: { width: 390, height: 700 } });
    await page.getByText(/^Part 2 of/).waitFor();
    for (const part of ["canvas", ".walk-text"]) {
      const { y, height } = (await page.locator(part).boundingBox())!;
      expect(y + height).toBeLessThan(700);
    }
  });
});

describe("accessibility", () => {
  it("keyboard commands follow messages, show happened-before chains, and move a cut", async () => {
    const page = await paxos();
    const press = async (key: string): Promise<string | null> => {
      await page.locator("canvas").press(key);
      await idle(page);
      return page.locator(".spoken").textContent();
    };
    expect(await press("ArrowRight")).not.toBe("");
    expect(await press("m")).toMatch(/receives? from/);
    expect(await press("b")).toContain("sends to");
    await page.getByRole("button", { name: /happen before/ }).press("Enter");
    await press("m");
    expect(await page.locator(".chain li").count()).toBe(2);
    await press("x");
    expect(await page.locator(".cut").textContent()).toContain("✔ Consistent");
    for (const name of ["p0", "p1", "p2"])
      await page.getByLabel(`Cut at ${name}`).press(name === "p0" ? "End" : "Home");
    expect(await page.locator(".cut").textContent()).toContain("✘ Inconsistent");
    await press("?");
    expect(await page.getByRole("dialog").isVisible()).toBe(true);
  });

  it("printing uses a light background even in dark mode, and hides the playback controls", async () => {
    const page = await open(`${url}#story`, { colorScheme: "dark", reducedMotion: "reduce" });
    await page.locator("canvas").waitFor();
    await page.emulateMedia({ media: "print" });
    const corner = 'document.querySelector("canvas").getContext("2d").getImageData(0, 0, 1, 1).data[0]';
    while ((await page.evaluate(corner)) !== 255) await page.evaluate("new Promise(requestAnimationFrame)");
    expect(await page.locator(".playback").isVisible()).toBe(false);
  });

  it.each(["#story", "#lab", "#models", "#consensus/paxos"])(
    "the page %j fits a phone screen, and has no serious axe violation",
    async (hash) => {
      const page = await open(url + hash, { reducedMotion: "reduce" });
      if (hash === "#models") await page.getByRole("searchbox").fill("links/");
      await page.locator("canvas, .chapter, .cell a").first().waitFor();
      if (hash.includes("/")) await click(page, /Known bug: phase 2/, /receives/, "State");
      await page.evaluate(axe.source);
      for (const [colorScheme, width] of [
        ["light", 1440],
        ["dark", 390],
      ] as const) {
        await page.emulateMedia({ colorScheme });
        await page.setViewportSize({ width, height: 900 });
        const found = await page.evaluate(
          'axe.run().then(({ violations }) => violations.filter(({ impact }) => impact === "serious" || impact === "critical").map(({ id, nodes }) => id + ": " + nodes[0].html))',
        );
        expect(found).toEqual([]);
        expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(width);
      }
    },
  );
});
