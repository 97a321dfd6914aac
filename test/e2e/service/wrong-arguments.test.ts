import { describe, expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { runsOf } from "../../support/scale.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { callWrongly } from "./wrong-arguments.ts";

describe("a wrong argument", () => {
  it("a wrong argument fails only its own call, with an error that names the argument, its value and what is expected", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    type Untyped = (...args: readonly unknown[]) => Promise<unknown>;
    const any = client as unknown as Record<"put" | "get" | "list" | "compareAndSet", Untyped>;
    const { connection } = client;
    const others = client.put("meanwhile", "1");
    const wrong: readonly (readonly [() => Promise<unknown>, string])[] = [
      [() => client.list("", { limit: Number("ten") }), "limit must be a whole number of at least 0, not NaN"],
      [() => client.list("", { limit: -1 }), "limit must be a whole number of at least 0, not -1"],
      [() => any.list("", null), "options must be an object, not null"],
      [() => any.list("", { keysOnly: 1 }), "keysOnly must be true or false, not 1"],
      [() => any.get("a", "eventual"), 'consistency must be "linearizable" or "serializable", not "eventual"'],
      [() => any.get("a", { signal: 1 }), "(options are the next argument), not an object"],
      [() => any.put("a", "b", { signal: 1 }), "signal must be an AbortSignal, not 1"],
      [() => any.put(5, "b"), "key must be text or a Uint8Array, not 5"],
      [() => any.put("a", [1]), "value must be text or a Uint8Array, not an array"],
      [() => any.compareAndSet("a", undefined, "b"), "expected must be text or a Uint8Array, not undefined"],
      [() => connection.transferLeadership(-1), "to must be the id of a replica, 0 to 1000, not -1"],
      [
        () => connection.changeMembers({ voters: [0, 1.5] }),
        "voters[1] must be the id of a replica, 0 to 1000, not 1.5",
      ],
      [() => connection.setAddress(1, { peer: "a", client: "b:1" }), 'peer must be an address, host:port, not "a"'],
      [
        () => connection.setAddress(1, { peer: `${"h".repeat(256)}:1`, client: "b:1" }),
        "peer must be an address, host:port",
      ],
      [() => connection.close({ drainMs: Number.NaN }), "drainMs must be a number of at least 0, not NaN"],
    ];
    for (const [call, message] of wrong)
      await expect(call()).rejects.toMatchObject({ code: "ARGUMENT", message: expect.stringContaining(message) });
    expect(await others).toBe(2);
    expect(await client.put("later", "1")).toBe(3);
  });

  it("a wrong argument never closes the client or misreports the call's outcome", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    expect(await callWrongly(client, runsOf(1_000, 10_000))).toEqual([]);
    expect(replicas.failures).toEqual([]);
  });
});
