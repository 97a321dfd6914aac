import { expect, it } from "vitest";
import { quorateHere } from "./command.ts";

it("quorate bounds --broadcasts prints the textbook's table of which broadcast suffices, in 80 columns", async () => {
  const { stdout, status } = await quorateHere(["bounds", "--broadcasts", "--seconds", "600"]);
  const lines = stdout.split("\n");
  expect(lines.flatMap((line) => line.match(/[✔✘]/g)?.join("") ?? [])).toEqual(["✔✘✘✘", "✔✔✘✘", "✔✔✔✘", "✔✔✔✔"]);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(status).toBe(0);
});
