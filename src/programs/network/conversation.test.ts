import { expect, it } from "vitest";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import { Conversation } from "./conversation.ts";

it.each([
  ["closed", false, "already closed by the receiver"],
  ["reset", true, "reset"],
] as const)("tells whether a write on a %s connection was lost to a reset", (how, isReset, words) => {
  const told: unknown[] = [];
  const engine = { tell: (...event: unknown[]) => told.push(event) } as unknown as BoxEngine;
  const conversation = new Conversation(engine, 0, 1);
  conversation.wrote(0, new TextEncoder().encode("hi"));
  conversation.lost(0, how);
  expect(told.at(-1)).toMatchObject(["drop", 1, `lost, connection ${words}: "hi"`, { data: { isReset } }]);
});
