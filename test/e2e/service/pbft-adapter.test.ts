import { expect, it } from "vitest";
import { network, stack } from "../../../src/model/index.ts";
import { pbftReplica } from "../../../src/service/consensus/pbft/index.ts";
import { type StoreMachine, storeApplication } from "../../../src/service/server/pbft/application.ts";
import { pbftAdapter } from "../../../src/service/server/pbft/replica-adapter.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { manualHost } from "../../support/manual-host.ts";
import { codes, signed } from "../../support/pbft-script.ts";

it("a PBFT primary accepts a MAC-authenticated request only on its client's connection", () => {
  const replicas = [0, 1, 2, 3];
  const store = keyValueMachine() as StoreMachine;
  const replica = stack(pbftReplica({ application: storeApplication(store), replicas }), { replicas: network("pbft") });
  const { machine, messages } = manualHost(stack(pbftAdapter(store, replicas), { replica }), { nodes: replicas });
  machine.boot();
  machine.request("receive", [1, { kind: "hello", hello: signed(8, { client: 8, to: 0 }) }]);
  const request = { ...signed(8, { client: 8, timestamp: 1, operation: new Uint8Array() }), proof: codes };
  const isOrdered = [2, 1].map((connection) => {
    machine.request("receive", [connection, { kind: "request", request }]);
    machine.settle();
    return messages.some(({ body }) => (body as { readonly kind: string }).kind === "pre-prepare");
  });
  expect(isOrdered).toEqual([false, true]);
});
