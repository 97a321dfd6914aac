import { expect, it } from "vitest";
import type { EtcdEvent } from "../../../../../store/etcd/etcd-types.ts";
import { Call } from "../../call.ts";
import { CallMemory } from "../../call-memory.ts";
import type { Encodable } from "../../schema/message-types.ts";
import { WatchOutput } from "./watch-output.ts";

const mebibyte = 2 ** 20;

it.each([false, true])("counts each byte of a large revision once (fragments: %s)", async (allowsFragments) => {
  const memory = new CallMemory(13 * mebibyte);
  const call = new Call(memory, {}, () => call.end());
  const encode = ({ events }: Encodable<"WatchResponse">): void => call.hold(events!.length * mebibyte);
  const output = new WatchOutput({ send: encode, addPiece: encode, isFull: false, drained: async () => {} }, call);
  const entry = { key: "a", value: new Uint8Array(mebibyte), createRevision: 1, modRevision: 1, version: 1 };
  const events = Array.from({ length: 12 }, (): EtcdEvent => ({ revision: 1, key: "a", entry }));
  await output.sendEvents({}, events, allowsFragments);
  expect([memory.aborted, memory.bytes]).toEqual([0, 12 * mebibyte]);
});
