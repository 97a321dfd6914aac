import { expect, it } from "vitest";
import type { Scene } from "../../tools/trace/scene/scene.ts";
import type { Entry } from "./entries.ts";
import { matcherOf } from "./query.ts";

const labels = ["Vote(term: 3)", "Append(term: 4)", "Append(term: 5)"];
const messages = { from: [0, 1, 0], to: [1, 0, 2], label: [0, 1, 2] };
const scene = { processes: ["s1", "s2", "s3"], labels, messages } as unknown as Scene;
const entries = [...labels.map((text, message) => ({ text, message })), { text: "s1 crashes", message: null }];

it.each([
  ["APPEND", [1, 2]],
  ["!append", [0, 3]],
  ["term<4", [0]],
  ["term<=4", [0, 1]],
  ["term=4", [1]],
  ["term>=4", [1, 2]],
  ["term>4", [2]],
  ["from:s1", [0, 2]],
  ["to:s1", [1]],
  ["type:vote", [0]],
  ["type:Append from:s1", [2]],
])("the query %s finds the entries %j", (query, found) =>
  expect(entries.flatMap((entry, at) => (matcherOf(scene, query)(entry as Entry) ? at : []))).toEqual(found),
);
