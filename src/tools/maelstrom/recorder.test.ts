import { expect, it } from "vitest";
import { Client } from "./client.ts";
import { bodyOf, type Envelope, envelopeOf } from "./envelope.ts";
import type { Fields } from "./exact-json.ts";
import type { Network } from "./network.ts";
import { Recorder } from "./recorder.ts";
import type { Scheduler } from "./scheduler.ts";
import { type TestSettings, workloadNames } from "./settings.ts";
import { makeWorkload } from "./workloads/make-workload.ts";
import { update } from "./workloads/workload.ts";

const scheduler = { now: 0, after: () => undefined } as unknown as Scheduler;

/** A client whose node replies at once. */
const clientOf = (reply: (request: Fields) => Fields): Client => {
  const send = (_: string, message: Envelope): void => {
    const request = bodyOf(message);
    client.receive(envelopeOf("n1", "c2", { ...reply(request), in_reply_to: request["msg_id"] }));
  };
  const client = new Client("c2", "n1", { send } as unknown as Network, scheduler);
  return client;
};

it.each([
  [0, "info", "code 0"],
  [1, "fail", "node-not-found"],
  [10, "fail", "not-supported"],
  [11, "fail", "temporarily-unavailable"],
  [12, "fail", "malformed-request"],
  [13, "info", "crash"],
  [14, "fail", "abort"],
  [20, "fail", "key-does-not-exist"],
  [21, "fail", "key-already-exists"],
  [22, "fail", "precondition-failed"],
  [30, "fail", "txn-conflict"],
  ["11", "info", "no code"],
])("records the error code %j as %s: %s", async (code, type, error) => {
  for (const trustsErrors of [true, false]) {
    const recorder = new Recorder(() => 1.5, trustsErrors);
    const client = clientOf(() => ({ type: "error", code }));
    expect(await recorder.perform(client, update("add", 7, { body: { type: "add" } }))).toBe(false);
    const event = { process: "c2@n1", f: "add", value: 7, at: 1.5 };
    expect(recorder.events).toEqual([
      { ...event, type: "invoke" },
      { ...event, type: trustsErrors ? type : "info", error },
    ]);
  }
});

it("each workload sends its requests, and records them with their results", async () => {
  const settings = {
    seed: 1,
    nodes: ["n1"],
    topology: "line",
    keyCount: 2,
    transactionLengthMax: 3,
    writesPerKeyMax: 2,
  };
  const lines: string[] = [];
  for (const name of workloadNames) {
    const workload = makeWorkload({ ...settings, workload: name, latencyMs: 0 } as unknown as TestSettings);
    const recorder = new Recorder(() => 0, true);
    let offset = 10;
    const client = clientOf(({ msg_id: _, ...request }) => {
      const { type, echo, txn, offsets = {} } = request;
      lines.push(`  ${JSON.stringify(request)}`);
      const msgs = Object.fromEntries(Object.entries(offsets as object).map(([key, from]) => [key, [[from + 2, 1]]]));
      const read = name === "broadcast" ? { messages: [0] } : { value: name === "g-set" ? [0] : 9 };
      const others = { send: { offset: offset++ }, poll: { msgs }, list_committed_offsets: { offsets: {} } };
      const replies: Fields = { echo: { echo }, generate: { id: "a" }, txn: { txn }, read, ...others };
      return { type: `${type}_ok`, ...(replies[type as string] as Fields) };
    });
    lines.push(name);
    for (let left = { echo: 1, "unique-ids": 1, kafka: 12 }[name as string] ?? 6; left > 0; left--) {
      await recorder.perform(client, workload.next());
      const { type, f, key, value } = recorder.events.at(-1)!;
      lines.push(`${lines.pop()} → ${type} ${f}${key === undefined ? "" : ` of ${key}`} ${JSON.stringify(value)}`);
    }
  }
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("test-support/requests.golden.txt");
});
