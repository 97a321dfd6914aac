import { expect, it } from "vitest";
import { SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import { stack } from "../../../model/index.ts";
import type { ToReplica } from "../service-messages.ts";
import { clientDoor } from "./client-door.ts";

const requests: Record<ToReplica<never>["kind"], true> = {
  open: true,
  execute: true,
  query: true,
  unfollow: true,
  "ask progress": true,
  close: true,
  forward: true,
};

it("every kind of request reaches the replica, and a reply does not", () => {
  const received: string[] = [];
  const replica = stubPort<never>({ receive: (_, _client: number, { kind }: ToReplica<never>) => received.push(kind) });
  const node = new SteppedNode(stack(clientDoor(), { replica, clients: stubPort<never>({}) }), { upon: {} });
  node.machine.boot();
  for (const kind of [...Object.keys(requests), "opened"]) node.indicate("clients", "deliver", 1, { kind });
  expect(received).toEqual(Object.keys(requests));
});
