import { expect, it } from "vitest";
import { Journal } from "./journal.ts";

it("turns entries into the events of a trace, with a lane for each address in use", () => {
  const journal = new Journal(() => 1.234_56);
  const line = '{"body":{"type":"read_ok","kind":"k","value":2,"msg_id":3,"in_reply_to":4}}';
  const cause = journal.add({ kind: "send", node: "n2", peer: "c1", line, isStale: true });
  journal.add({ kind: "deliver", node: "c1", peer: "n2", cause, line: '{"body":{}}' });
  journal.add({ kind: "fault", name: "partition begin", sides: [["n2"], ["c1"]] });
  const lanes = journal.lanes(["c1", "n1", "n2"]);
  expect(lanes.map(({ id, name }) => `${id} ${name}`)).toEqual(["0 c1", "1 n2"]);
  expect([...journal.events(lanes)]).toEqual([
    { id: 0, kind: "send", at: 1.235, node: 1, peer: 0, data: { kind: "STALE read_ok", kind_: "k", value: 2 } },
    { id: 1, kind: "deliver", at: 1.235, node: 0, peer: 1, cause: 0, data: { kind: "untyped" } },
    { id: 2, kind: "fault", at: 1.235, name: "partition begin", data: { left: [1], right: [0] } },
  ]);
});
