import { expect, it } from "vitest";
import { type Module, stack } from "../../../src/model/index.ts";
import { storeClient } from "../../../src/service/client/pbft/store-client.ts";
import type { Invocations } from "../../../src/service/consensus/pbft/index.ts";
import { defaultClientLimits } from "../../../src/service/server/frontends/client-limits.ts";
import { storeApplication } from "../../../src/service/server/pbft/application.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { bytesOfOperation, resultIn } from "../../../src/service/wire/pbft/operation.ts";
import { manualHost } from "../../support/manual-host.ts";

it("answers concurrent PBFT reads that together exceed a message", () => {
  const value = new Uint8Array(1e6);
  const application = storeApplication({ ...keyValueMachine(), query: () => value } as never);
  const sizes: number[] = [];
  const replicas: Module<{ provides: Invocations<Uint8Array, Uint8Array>; uses: Record<never, never>; state: object }> =
    {
      name: "replicas that agree at once",
      source: "a test",
      init: () => ({}),
      upon: {
        request: {
          invoke(_s, io, operation) {
            const result = application.apply(application.init(), operation, { sequence: 1, place: 0 });
            sizes.push(result.length);
            io.up.returned(result);
          },
        },
      },
    };
  const { machine, answers } = manualHost(stack(storeClient(1_000), { replicas: stack(replicas, {}) }));
  machine.boot();
  const ids = Array.from({ length: 70 }, (_, id) => id);
  for (const id of ids) machine.request("query", [id, "get"]);
  machine.settle();
  expect(answers.map(({ args }) => args)).toMatchObject(ids.map((id) => [id, { kind: "answer" }]));
  expect(Math.max(...sizes)).toBeLessThan(defaultClientLimits.queueBytesMax);
});

it.each([
  ["answers all reads that fit into a message", [], [30e6, 30e6, 7e6], ["answer", "answer", "answer"]],
  ["counts the answers to commands", [40e6], [20e6, 20e6], ["answer", "deferred"]],
  ["never becomes small enough to be kept by deferring", [], [1, 68e6], ["answer", "answer"]],
])("a PBFT result %s", (_name, commands, queries, kinds) => {
  const answer = (_state: unknown, bytes: number) => new Uint8Array(bytes);
  const { init, apply } = storeApplication({ ...keyValueMachine(), apply: answer, query: answer } as never);
  const result = apply(init(), bytesOfOperation({ commands, queries }), { sequence: 1, place: 0 });
  expect(resultIn(result).queries.map(({ kind }) => kind)).toEqual(kinds);
});
