import { expect, it } from "vitest";
import { type Module, stack } from "../../src/model/index.ts";
import type { Invocations } from "../../src/pbft/index.ts";
import { defaultClientLimits } from "../../src/service/client-listener.ts";
import { storeApplication } from "../../src/service/pbft/application.ts";
import { storeClient } from "../../src/service/pbft/store-client.ts";
import { keyValueMachine } from "../../src/state-machines/index.ts";
import { manualHost } from "../support/manual-host.ts";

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
