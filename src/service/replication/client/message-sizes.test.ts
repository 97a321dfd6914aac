import { expect, it } from "vitest";
import { forSeeds } from "../../../../test/support/for-seeds.ts";
import { encodeCompact } from "../../../model/index.ts";
import { ENCODED_BYTES_MAX } from "../../../model/plain/format.ts";
import { commandsOf } from "../entry.ts";
import { plainBytes } from "../plain-bytes.ts";
import { PlayedServers } from "../test-support/played-servers.ts";
import { commandBytesMax, runBytesMax } from "./client-state.ts";

type Kind = "execute" | "query";

/** Makes calls in one step of a client with a session. Returns the contents of each message, and the failures. */
const send = (kind: Kind, contents: readonly unknown[], togetherMax = 10_000, settles = true) => {
  const client = new PlayedServers({ togetherMax });
  client.connect(1);
  client.node.request("execute", -1, null);
  client.node.machine.settle();
  client.node.request("cancel", -1);
  client.reply(1, { kind: "opened", token: 1, session: 1, commandsMax: 10_000 });
  client.node.machine.settle();
  for (const [call, content] of contents.entries()) client.node.request(kind, call, content, "linearizable");
  if (settles) client.node.machine.settle();
  const batches = client.requests.slice(1).map(({ message }) => {
    if (message.kind === "execute") return commandsOf<unknown>(message.run)!;
    return message.kind === "query" ? message.queries : [];
  });
  return { batches, failures: client.ends.slice(1), pending: client.s.commands.size + client.s.queries.size };
};

const kinds: Kind[] = ["execute", "query"];

it.each(kinds)("calls of any size leave in order, and only a single call exceeds the size of a batch (%s)", (kind) => {
  forSeeds(10, (draw) => {
    const lengths = Array.from(
      { length: 12 },
      (_, at) => at + draw.pick("length", [0, 0, 20_000, 70_000, runBytesMax]),
    );
    const { batches } = send(
      kind,
      lengths.map((length) => new Uint8Array(length)),
    );
    expect(batches.flat().map((bytes) => (bytes as Uint8Array).length)).toEqual(lengths);
    for (const batch of batches) expect(batch.length === 1 || plainBytes(batch) <= runBytesMax + 100).toBe(true);
  });
});

it.each(kinds)("the largest allowed call is sent, and one more byte fails only that call (%s)", (kind) => {
  const probe = new Uint8Array(commandBytesMax);
  const overhead = encodeCompact(kind === "execute" ? [probe] : probe).length - probe.length;
  const sized = (bytes: number) => new Uint8Array(bytes - overhead);
  const contents = [sized(commandBytesMax), sized(commandBytesMax + 1), 0, new Uint8Array(ENCODED_BYTES_MAX)];
  const { batches, failures, pending } = send(kind, contents);
  expect([batches.flat().length, pending]).toEqual([2, 2]);
  const failure = { kind: "failed", why: "too large", ...(kind === "execute" && { happened: "no" }) };
  expect(failures).toEqual([1, 3].map((call) => [call, failure]));
});

it.each<[Kind, number, boolean, number[]]>([
  ["execute", 4, false, [4, 4]],
  ["query", 8, false, [4, 4]],
  ["execute", 10_000, true, [2_049]],
  ["query", 10_000, true, [1_024, 1_024, 1]],
])("small calls leave in full batches (%s, togetherMax %i)", (kind, togetherMax, settles, sizes) => {
  const { batches } = send(kind, new Array(settles ? 2_049 : 11).fill(0), togetherMax, settles);
  expect(batches.map(({ length }) => length)).toEqual(sizes);
});
