import { expect, it } from "vitest";
import { anInteger, listOf, mapOf, replyError } from "./reply-shapes.ts";

const shape = { list: listOf("a list", anInteger.fits), map: mapOf("a map", anInteger) };

it.each([
  [{}, undefined],
  [{ list: null, msg_id: 3, in_reply_to: 2 }, undefined],
  [{ type: "read" }, 'its "type" must be "read_ok"'],
  [{ list: undefined }, 'it lacks the field "list"'],
  [{ list: [1, "2"] }, 'its "list" must be a list'],
  [{ map: { a: 1, b: 1.5 } }, 'its "map" must be a map'],
  [{ msg_id: "3" }, 'its "msg_id" must be an integer, or left out'],
  [{ more: 1 }, 'it must not have the field "more"'],
])("a reply with %j has the error: %s", (change, error) =>
  expect(replyError("read", shape, { type: "read_ok", list: [1], map: { a: 1 }, ...change })).toBe(error),
);
