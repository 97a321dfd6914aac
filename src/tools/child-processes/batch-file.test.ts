import { expect, it } from "vitest";
import { batchCommandLine } from "./batch-file.ts";

it("quotes each word that cmd.exe would split or interpret", () => {
  expect(batchCommandLine("C:\\my node\\run.cmd", ["--fast", "a&b", "", "x=1", "C:\\a b\\"]).at(-1)).toBe(
    '""C:\\my node\\run.cmd" --fast "a&b" "" "x=1" "C:\\a b\\\\""',
  );
});

it.each(['a"b', "%PATH%", "a\nb"])("refuses %j, which quotation marks don't protect", (word) => {
  expect(() => batchCommandLine("run.cmd", [word])).toThrow(/cmd.exe would interpret/);
});
