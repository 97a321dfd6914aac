import { afterAll, expect, it, vi } from "vitest";
import { storageOf } from "../course/test-support/storage.ts";

const system = Object.assign(new EventTarget(), { matches: true });
const root = { className: "" };
vi.stubGlobal("matchMedia", () => system);
vi.stubGlobal("document", { documentElement: root });
vi.stubGlobal("localStorage", storageOf());
afterAll(() => void vi.unstubAllGlobals());
// It uses the browser's globals as it loads.
const { applyTheme, switchTheme } = await import("./theme.ts");

it("the page follows the system's dark mode until the switch is used", () => {
  const setSystem = (isDark: boolean) => () => {
    system.matches = isDark;
    system.dispatchEvent(new Event("change"));
  };
  const themes = [applyTheme, setSystem(false), switchTheme, setSystem(true), setSystem(false)].map((action) => {
    action();
    return root.className;
  });
  expect(themes).toEqual(["dark", "light", "dark", "dark", "dark"]);
});
