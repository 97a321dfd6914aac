import { expect, it } from "vitest";
import { parseRetention } from "./retention-text.ts";

it.each([
  ["off", "off"],
  ["10m", { ms: 600_000 }],
  ["1h,500MiB", { ms: 3_600_000, bytes: 524_288_000 }],
  ["1.5GiB, 100000 revisions, 7d", { bytes: 1_610_612_736, revisions: 100_000, ms: 604_800_000 }],
])("parses %s", (text, retention) => expect(parseRetention(text)).toEqual(retention));

it.each(["", "10", "0s", "-1h", "500M", "500MB", "1h,", "1h,2h", "off,1h", "1.5revisions", "1e3s", "9999999TiB"])(
  "refuses %j",
  (text) => expect(parseRetention(text)).toBeNull(),
);
