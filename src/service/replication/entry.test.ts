import { expect, it } from "vitest";
import { featureOfStored, floorOfStored } from "./entry.ts";

const logged = (command?: object) => ({ kind: "command", term: 1, command });
const stored = (chunk: object) => ({ chunk, checksum: 0 });

it.each<[unknown, string | undefined, number]>([
  [null, undefined, 0],
  [{ kind: "no-op", term: 1 }, undefined, 0],
  [logged(), undefined, 0],
  [logged({ kind: "open" }), undefined, 0],
  [logged({ kind: "enable" }), "coordination", 0],
  [logged({ kind: "epoch", restore: null }), "epochs", 0],
  [logged({ kind: "epoch", restore: { after: 1, floor: 7 } }), "epochs", 7],
  [{ command: { kind: "enable" } }, undefined, 0],
  [stored({ kind: "service" }), undefined, 0],
  [stored({ kind: "service", timeline: { floor: 7 } }), "epochs", 7],
  [stored({ kind: "machine", chunk: null }), undefined, 0],
  [stored({ kind: "machine", chunk: { leaves: [] } }), undefined, 0],
  [stored({ kind: "machine", chunk: { coordination: {} } }), "coordination", 0],
])("a stored value tells which release can read it, and whether it records a restore (%j)", (value, feature, floor) => {
  expect([featureOfStored(value), floorOfStored(value)]).toEqual([feature, floor]);
});
