import { spawnSync } from "node:child_process";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it, vi } from "vitest";

declare const page: Page;
declare const configuredLimitMs: () => number;
const patience = { timeout: 1 };

it("has a third argument", () => {}, 1); // ✗
it.each([1])("has an option", { timeout: 1 }, () => {}); // ✗
describe("hides the option", patience, () => {}); // ✗
beforeAll(() => {}, 1); // ✗
vi.setConfig({ testTimeout: 1 }); // ✗
await vi.waitFor(() => {}); // ✗
await expect.poll(() => 1, { ...patience }).toBe(1); // ✗
spawnSync("true", { timeout: 1 }); // ✗
page.setDefaultTimeout(1); // ✗
await page.goto("/", { timeout: 1 }); // ✗

it("has another option", { concurrent: true }, () => {});
await expect.poll(() => 1, { interval: 1 }).toBe(1);
page.setDefaultTimeout(configuredLimitMs());
