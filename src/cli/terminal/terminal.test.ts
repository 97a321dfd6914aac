import { describe, expect, it } from "vitest";
import { counted, grouped } from "../../model/text/numbers.ts";
import { painter, wrapText } from "../../tools/reports/text/terminal-text.ts";
import { campaignProgress, duration } from "./progress.ts";

describe("text for a terminal", () => {
  it("wrapping breaks text at spaces, indents it, and keeps long words whole", () => {
    expect(wrapText("aa bb cc dd", 5)).toBe("aa bb\ncc dd");
    expect(wrapText("aa bb cc dd", 7, "  ")).toBe("  aa bb\n  cc dd");
    expect(wrapText("a longerthanthewidth b", 6)).toBe("a\nlongerthanthewidth\nb");
  });

  it("formats counts with thousands separators and plurals", () => {
    expect(grouped(1234567)).toBe("1,234,567");
    expect(grouped(999)).toBe("999");
    expect(counted(1, "run")).toBe("1 run");
    expect(counted(2000, "run")).toBe("2,000 runs");
  });

  it("adds colour only if it is enabled", () => {
    expect(painter(false)("a", "red", "bold")).toBe("a");
    expect(painter(true)("a", "red")).toBe("\u001b[31ma\u001b[39m");
  });

  it("the progress text shows the runs, their rate, and the time until the first limit is reached", () => {
    expect(campaignProgress(250, 1, 1_000, undefined)).toBe("250 of 1,000 runs · 250 runs/s · 3 s left");
    expect(campaignProgress(250, 1, 1_000, 2)).toBe("250 of 1,000 runs · 250 runs/s · 1 s left");
    expect(campaignProgress(250, 1, undefined, undefined)).toBe("250 runs · 250 runs/s");
    expect(duration(125)).toBe("2 min 5 s");
  });
});
