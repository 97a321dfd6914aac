import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import type { BrowserContextOptions, Page } from "playwright-core";
import { beforeAll, expect, it } from "vitest";
import { findExercise } from "../../src/course/lab/exercises/index.ts";
import { seriousFindings } from "./accessibility.ts";
import { click, open, serve } from "./browser.ts";

const { name, starter } = findExercise("reliable-broadcast")!;
const stated = `export const exercise = "${name}";\n`;
let url: string;

beforeAll(async () => {
  url = `${await serve()}#exercise/${name}`;
});

const editorOf = (page: Page) => page.getByRole("textbox", { name: /^The code of/ });
const firstLineOf = (page: Page): Promise<string | null> => page.locator(".cm-line").first().textContent();
const tabsOf = (page: Page): Promise<string[]> => page.locator(".file-tabs button").allTextContents();

const openEditor = async (options?: BrowserContextOptions): Promise<Page> => {
  const page = await open(url, options);
  await editorOf(page).waitFor();
  return page;
};

const prepend = async (page: Page, text: string): Promise<void> => {
  await editorOf(page).press("ControlOrMeta+Home");
  await page.keyboard.insertText(text);
};

const choose = async (page: Page, item: string): Promise<void> => {
  await page.locator("summary", { hasText: "Files" }).click();
  await click(page, item);
};

const download = async (page: Page): Promise<readonly [name: string, bytes: Buffer]> => {
  const [file] = await Promise.all([page.waitForEvent("download"), choose(page, "Download the hand-in")]);
  return [file.suggestedFilename(), readFileSync(await file.path())];
};

const drop = async (page: Page, fileName: string, text: string): Promise<void> => {
  const dataTransfer = await page.evaluateHandle(`{
    const transfer = new DataTransfer();
    transfer.items.add(new File([${JSON.stringify(text)}], ${JSON.stringify(fileName)}));
    transfer;
  }`);
  await editorOf(page).dispatchEvent("drop", { dataTransfer });
};

it("the editor completes with a docstring, and explains a type error", async () => {
  const page = await openEditor({ colorScheme: "dark" });
  await prepend(page, 'const count: number = "many";\nimport {  } from "quorate";\n');
  await page.locator(".cm-lintRange-error", { hasText: "count" }).hover();
  await page.locator(".cm-diagnostic", { hasText: "Type 'string' is not assignable to type 'number'." }).waitFor();
  for (const key of ["ArrowUp", ...Array<string>(9).fill("ArrowRight")]) await page.keyboard.press(key);
  await page.keyboard.type("majo");
  expect(await page.locator(".cm-completionInfo p").first().textContent()).toMatch(/majority|more than half/i);
  expect(await seriousFindings(page)).toEqual([]);
  await page.getByRole("option", { name: "majorityOf" }).click();
  expect(await page.locator(".cm-line").nth(1).textContent()).toBe('import { majorityOf } from "quorate";');
});

it("the keyboard checks, gets the line of a syntax error, and leaves the editor", async () => {
  const page = await openEditor();
  await prepend(page, "\nconst = 1;\n");
  await page.keyboard.press("ControlOrMeta+Enter");
  expect(await page.locator(".marked-line").textContent()).toBe("const = 1;");
  for (const key of ["Escape", "Shift+Tab"]) await page.keyboard.press(key);
  expect(await page.locator(":focus").textContent()).toBe("Files");
});

it("the work survives a reload, and two tabs follow each other", async () => {
  const page = await openEditor();
  await prepend(page, "// one\n");
  await page.reload();
  expect(await firstLineOf(page)).toBe("// one");
  const [other] = await Promise.all([page.waitForEvent("popup"), page.evaluate("void open(location.href)")]);
  await prepend(other, "// two\n");
  await expect.poll(() => firstLineOf(page)).toBe("// two");
  await prepend(page, "// three\n");
  await expect.poll(() => firstLineOf(other)).toBe("// three");
  expect(String((await download(other))[1])).toBe(`// three\n// two\n// one\n${starter}`);
});

it("files are added, opened, dropped and downloaded, and a replaced text comes back with undo", async () => {
  const page = await openEditor();
  await page.locator("summary", { hasText: "Files" }).click();
  await page.getByLabel("Name of a new file").fill("helpers");
  await page.keyboard.press("Enter");
  await page.keyboard.insertText("export const one = 1;");
  const text = `import { one } from "./helpers.ts";\n${stated}`;
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), choose(page, "Open files …")]);
  const buffer = Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
  await chooser.setFiles({ name: "answer (1).txt", mimeType: "text/plain", buffer });
  await expect.poll(() => firstLineOf(page)).toContain("./helpers.ts");
  await page.reload();
  await expect.poll(() => tabsOf(page)).toEqual([`${name}.ts`, "helpers.ts"]);

  await drop(page, "other.ts", `// dropped\n${stated}`);
  await click(page, "Replace");
  expect([await firstLineOf(page), page.url()]).toEqual(["// dropped", url]);
  await editorOf(page).press("ControlOrMeta+z");
  const [zipName, bytes] = await download(page);
  expect(zipName).toBe(`${name}.zip`);
  expect(Object.entries(unzipSync(bytes)).map(([path, content]) => [path, strFromU8(content)])).toEqual([
    [`${name}/${name}.ts`, text],
    [`${name}/helpers.ts`, "export const one = 1;"],
  ]);
});

it("a binary file and a full storage each get a sentence, and the text stays", async () => {
  const page = await openEditor({ viewport: { width: 390, height: 844 } });
  await drop(page, "picture.ts", "\u0089PNG\r\n\u001a\n");
  await page.getByRole("alert").getByText("picture.ts is not a text file").waitFor();
  await page.evaluate(`for (let size = 2 ** 23, key = 0; size >= 1; )
    try { localStorage.setItem(key++, "x".repeat(size)); } catch { size /= 2; }`);
  await prepend(page, "// unsaved\n");
  await page.getByRole("alert").getByText("Your changes are not saved").waitFor();
  expect(await seriousFindings(page)).toEqual([]);
  expect((await download(page)).map(String)).toEqual([`${name}.ts`, `// unsaved\n${starter}`]);
});

it("the editor works if its workers can't be loaded, and says what is missing", async () => {
  const page = await open("about:blank");
  await page.route("**/editor/*-worker.js", (route) => route.abort());
  await page.goto(url);
  await prepend(page, "// typed\n");
  await page.getByText("Completion and type errors are off").waitFor();
  await click(page, "Check");
  await page.getByText("The compiler failed: its code could not be loaded.").waitFor();
  await page.unroute("**/editor/*-worker.js");
  await prepend(page, "const = 1;\n");
  await click(page, "Check");
  await page.locator(".marked-line").waitFor();
});
