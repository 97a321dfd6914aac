import { describe, expect, it } from "vitest";
import type { Scenario } from "../../../tools/simulator/index.ts";
import { scenarios } from "../index.ts";
import { course } from "./index.ts";

const concepts = course.flatMap((chapter) => chapter.concepts);
const ids = (scenarios as unknown as readonly Scenario[]).map(({ id }) => id);

describe("the course", () => {
  it("lists each concept once", () => {
    const names = concepts.map(({ name }) => name);
    expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  });

  it("names only scenarios that exist", () => {
    const named = concepts.flatMap(({ scenarios: own = [], alsoIn = [] }) => [...own, ...alsoIn]);
    expect(named.filter((id) => !ids.includes(id))).toEqual([]);
  });

  it("lists every scenario (add a new one to a concept in src/course/lab/syllabus)", () => {
    const taught = concepts.flatMap((concept) => concept.scenarios ?? []);
    expect(ids.filter((id) => !taught.includes(id) && !id.endsWith("-of-four"))).toEqual([]);
  });
});
