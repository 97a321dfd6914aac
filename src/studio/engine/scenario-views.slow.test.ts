import { describe, expect, it } from "vitest";
import { scenarios } from "../../course/lab/index.ts";
import { drawViews } from "../../tools/lesson-engine/draw/draw-views.ts";
import { printPalette } from "../../tools/lesson-engine/draw/palette.ts";
import { svgOf } from "../../tools/lesson-engine/draw/shapes.ts";
import type { Scenario } from "../../tools/simulator/index.ts";
import { markupOf } from "../../tools/trace/svg/markup.ts";
import { Engine } from "./engine.ts";
import { plainRequest, type RunRequest } from "./run-request.ts";

const { answers } = new Engine("test", () => 0);

/**
 * The settings to test: the defaults, and then one changed parameter at a time. A choice takes each of its options, and
 * a number its minimum and a value above its default.
 */
const settingsOf = ({ parameters }: Scenario): RunRequest["set"][] => [
  {},
  ...Object.entries(parameters).flatMap(([name, definition]): RunRequest["set"][] => {
    if (definition.type === "boolean") return [{ [name]: !definition.default }];
    const values =
      "options" in definition ? definition.options : [definition.min, Math.min(definition.max, definition.default + 1)];
    return values.filter((value) => value !== definition.default).map((value) => ({ [name]: value }));
  }),
];

describe.each((scenarios as readonly unknown[] as Scenario[]).filter(({ views }) => views !== undefined))(
  "the views of $id",
  (scenario) => {
    it("can be drawn at the start, in the middle and at the end of runs with other parameters", async () => {
      let drawn = 0;
      for (const [seed, set] of settingsOf(scenario).entries()) {
        const request = { ...plainRequest(scenario.id), set, seed: seed + 1 };
        const shown = await Promise.resolve(answers.run({ request, layout: {} })).catch((error: Error) => error);
        // Not every value of a parameter fits the defaults of the others.
        if (shown instanceof Error && shown.name === "UsageError") continue;
        if (shown instanceof Error) throw shown;
        if (shown.summary.events > 200_000) {
          await expect(async () => answers.views({ id: 0 })).rejects.toThrow("up to 200,000 events");
          continue;
        }
        for (const id of [0, shown.summary.events >> 2, undefined]) {
          const views = await answers.views({ id });
          const picture = markupOf(svgOf(drawViews(views, [], 340, printPalette)));
          expect(picture, JSON.stringify({ set, id })).not.toMatch(/NaN|undefined|Infinity|\[object/);
          drawn += views.length;
        }
      }
      expect(drawn).toBeGreaterThan(0);
    });
  },
);

it("views follow the event, and not the end of the run", async () => {
  await answers.tell({ id: "convergence/last-writer-wins", story: 0 });
  const values = async (id: number | undefined) =>
    (await answers.views({ id })).flatMap((view) =>
      view.kind === "table" ? view.rows.map(({ cells }) => cells[0]!.text) : [],
    );
  expect(await values(0)).toEqual(["–", "–"]);
  expect(await values(undefined)).toEqual(['"coffee"', '"coffee"']);
});
