import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { replaced, solutionText } from "../exercises/cases.ts";
import { open } from "./browser.ts";
import { check, staticStudio, write } from "./exercise-controls.ts";

const own = `import { defineExercise, findExercise, property, stack } from "quorate";
  const usual = findExercise("reliable-broadcast");
  const on = (s, { kind }) => kind === "request" && s.absent();
  const client = { name: "client", source: "", init: () => ({}), start: (s) => s.absent(), upon: { request: {} } };
  const wrapped = ({ processes }) => ({ processes: processes.map((one) => ({ ...one, stack: stack(client, { below: one.stack }) })) });
  const properties = [property({ id: "P", kind: "safety", text: "P.", init: () => ({}), on })];
  const test = (name, change) => ({ ...usual.tests[0], name, setup: (setup) => ({ ...setup, ...change(setup) }) });
  export default defineExercise({ ...usual, tests: [
    test("plain", () => ({})),
    test("property", () => ({ properties })),
    test("workload", () => ({ workload: (draw) => (draw.chance("bug", 0.2) ? [] : null.x) })),
    test("client", wrapped),
    { ...test("variant", (setup) => ({ swarm: () => wrapped(setup) })), stage: "faults" },
  ] });`;

const { urlOf } = staticStudio((folder) => {
  writeFileSync(join(folder, "own.ts"), own);
  return ["--exercises", join(folder, "own.ts")];
});

const eager = solutionText("reliable-broadcast", "eager.ts");
const handler = "broadcast(_s, io, text) {";

it("a teacher's exception leaves its test undecided, and a student's fails it even without a line", async () => {
  const page = await open(urlOf("exercise/reliable-broadcast"), { reducedMotion: "reduce" });
  await write(page, eager);
  expect((await check(page)).outcomes).toEqual({
    plain: "holds",
    property: "unknown",
    workload: "unknown",
    client: "unknown",
    variant: "unknown",
  });
  for (const mistake of [`${handler} throw "to do";`, `${handler} _s.kept = () => {};`, `async ${handler}`]) {
    await write(page, replaced(eager, [[handler, mistake]]));
    expect((await check(page)).outcomes, mistake).toMatchObject({ plain: "violated", client: "unknown" });
  }
});
