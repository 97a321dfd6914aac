// `npm run docs:screenshots [-- VIEW…]`: writes screenshots of each studio view, in two sizes and both themes, to
// .cache/screenshots. Those that the manual uses are also copied to docs/images.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { ensureReady } from "../build/make.mjs";
import { root } from "../build/setup.mjs";
import { findChromium } from "../test/chromium.mjs";

const folder = join(root, ".cache", "screenshots");
const published = join(root, "docs", "images");
const sizes = { "": { width: 1440, height: 900 }, "-phone": { width: 390, height: 1100 } };

const click = async (page, name) => {
  await page.getByRole("button", { name }).first().click();
  await page.locator("main:not([aria-busy=true])").waitFor();
};

const clicking =
  (...names) =>
  async (page) => {
    for (const name of names) await click(page, name);
  };

const story = async (page) => {
  await click(page, "Cut off the leader");
  await page.getByText("not linearizable").waitFor();
};

const causality = async (page) => {
  await click(page, "Random run");
  await page.locator(".outline button", { hasText: "receives reply" }).nth(1).click();
  await click(page, /^State$/);
  await page.locator(".states td").first().waitFor();
};

const comparison = async (page) => {
  await clicking(/Known bug: phase 2/, /^Compare/)(page);
  await page.getByText("No violation in this run").waitFor();
};

const models = async (page) => {
  await page.getByRole("searchbox").fill("broadcast/");
  await page.locator(".cell").first().waitFor();
  // The page searches only the visible cells, so don't wait for the others.
  for (const cell of await page.locator(".cell").all()) {
    if ((await cell.boundingBox()).y >= sizes[""].height) break;
    await cell.filter({ hasNotText: "searching" }).waitFor();
  }
};

const views = {
  course: ["", (page) => page.locator(".cover").waitFor()],
  story: ["#story", story],
  lesson: ["#lesson/paxos/4", (page) => page.getByRole("button", { name: "Whole step" }).click()],
  example: ["#broadcast/causal-waiting", (page) => page.locator("canvas").waitFor()],
  causality: ["#registers/abd", causality],
  steps: [
    "#consensus/paxos",
    clicking(
      "Step by step",
      /^\d a client at p1/,
      /^\d p1/,
      /^\d p1/,
      ...Array(11).fill(/^\d p\d(?: receives|: its write)/),
    ),
  ],
  violation: ["#consensus/paxos", clicking(/Known bug: phase 2/)],
  comparison: ["#consensus/paxos", comparison],
  lab: ["#lab", (page) => page.locator(".chapter").first().waitFor()],
  models: ["#models", models],
};

const takePictures = async (page, view) => {
  await page.mouse.move(0, 0);
  for (const [suffix, size] of Object.entries(sizes)) {
    await page.setViewportSize(size);
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      await page.evaluate(
        "scrollTo(0, 0), document.querySelector('.compared')?.parentElement.scrollIntoView(false), new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))",
      );
      const name = `${view}${suffix}-${colorScheme}.png`;
      await page.screenshot({ path: join(folder, name) });
      if (existsSync(join(published, name))) copyFileSync(join(folder, name), join(published, name));
    }
  }
  console.log(`.cache/screenshots/${view}-*.png`);
};

ensureReady();
mkdirSync(folder, { recursive: true });
const studio = spawn(process.execPath, [join(root, "dist", "cli", "main.js"), "studio", "--port", "0", "--json"], {
  stdio: ["ignore", "pipe", "inherit"],
});
const browser = await chromium.launch({ executablePath: findChromium(), args: ["--no-sandbox"] });
try {
  const [line] = await once(studio.stdout, "data");
  const { url } = JSON.parse(line);
  for (const view of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(views)) {
    const [hash, act] = views[view];
    const page = await browser.newPage({ viewport: sizes[""], reducedMotion: "reduce" });
    page.setDefaultTimeout(120_000);
    await page.goto(url + hash);
    await act(page);
    await takePictures(page, view);
    await page.close();
  }
} finally {
  await browser.close();
  studio.kill();
}
