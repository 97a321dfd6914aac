import { expect } from "vitest";
import { compare, type KeyValueClient, op } from "../../../src/service/client/index.ts";

/** Asserts that ranges and transactions work, and that calls needing leases or history fail with `sentence`. */
export const expectNoCoordination = async (kv: KeyValueClient, sentence: RegExp): Promise<void> => {
  const { revision } = await kv
    .transaction()
    .if(compare.missing("n/a"))
    .andThen(op.put("n/a", "1"), op.put("n/b", "2"))
    .commit();
  expect(await kv.range({ prefix: "n/" }, { sortBy: "value", limit: 1 })).toMatchObject({ count: 2, more: true });
  const calls = [
    kv.watch("n/a").started,
    kv.lease(),
    kv.leases.grant(1_000),
    kv.lock("l"),
    kv.elect("e", ""),
    kv.observe("e")[Symbol.asyncIterator]().next(),
    kv.compact(revision),
    kv.range("n/a", { revision }),
    kv.put("n/c", "", { lease: 1 }),
    kv
      .transaction()
      .if(compare.lease("n/a", "=", 0))
      .commit(),
  ];
  for (const outcome of await Promise.allSettled(calls))
    expect(outcome).toMatchObject({ reason: { code: "UNSUPPORTED", message: expect.stringMatching(sentence) } });
  expect(await kv.connection.execute({ kind: "put", key: "n/c", value: "", lease: 0 })).toMatchObject({
    why: "malformed",
  });
  expect(await kv.deleteRange({ prefix: "n/" })).toMatchObject({ deleted: 2 });
};
