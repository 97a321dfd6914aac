import { describe, expect, it } from "vitest";
import { isSameMessage } from "./event-text.ts";
import { messageText } from "./message-text.ts";
import { shorterLabels } from "./shorter-labels.ts";

describe("the text of a message", () => {
  it.each([
    [{ kind: "prepare", ballot: 3 }, "prepare(3)"],
    [{ kind: "accept", vote: { ballot: 3, value: "a" } }, 'accept(ballot 3, value "a")'],
    [{ kind: "vote", vote: "yes" }, "vote yes"],
    [{ kind: "decide", decision: "commit" }, "decide commit"],
    [{ kind: "ask" }, "ask"],
    [{ ballot: 3, value: null }, "ballot 3, value null"],
    ["hello", '"hello"'],
    [[1, 2], "[1, 2]"],
    [{}, "()"],
  ])("the text of %j is %s", (message, text) => {
    expect(messageText(message, 60)).toBe(text);
  });

  it.each([
    [{ kind: "data", session: 1, sequence: 4, message: { origin: 0, sequence: 0, message: "m1" } }, '"m1"'],
    [{ origin: 2, sequence: 1, message: { past: [0, 0, 1], body: "m1" } }, '"m1", past [0, 0, 1]'],
    [
      { call: { incarnation: 0, number: 1 }, question: { timestamp: 7, value: "v" } },
      'question(timestamp 7, value "v")',
    ],
    [{ kind: "echo", origin: 0, message: "retreat" }, 'echo("retreat")'],
    [
      { kind: "accept", vote: { ballot: 1, value: [{ origin: 0, sequence: 0, message: "m1" }] } },
      'accept(ballot 1, value ["m1"])',
    ],
  ])("omits the envelopes of lower layers in %j", (message, text) => {
    expect(messageText(message, 60)).toBe(text);
  });

  it("keeps bookkeeping fields if the message has no other content", () => {
    expect(messageText({ kind: "acknowledgement", sequence: 4 }, 60)).toBe("acknowledgement(4)");
    expect(messageText({ kind: "reply", call: 1, answer: 42 }, 60)).toBe("reply(42)");
  });
});

const nodes = ["a", "b", "participant 1"].map((name, id) => ({ id, name }));

describe("the general rule for labels", () => {
  it.each([
    [{ kind: "redirect", leaderId: 1 }, "redirect(b)"],
    [{ kind: "change", voters: [0, 1], replicas: 2 }, "change(voters [a, b], replicas 2)"],
    [{ kind: "vote", participant: 2, leader: 7 }, "vote(participant 1, leader 7)"],
    [{ kind: "transfer", from: 0, to: 1 }, "transfer(from 0, to 1)"],
    [{ kind: "put", at: { time: 3, node: 0 }, old: undefined, key: "k" }, 'put(at (time 3, node a), key "k")'],
    [{ kind: "sync", data: new Map([["k", new Set([1])]]) }, 'sync(["k" = [1]])'],
    [{ kind: "adjust", byMs: 0.1 + 0.2, error: 2.3055419921875 }, "adjust(byMs 0.3, error 2.31)"],
    [{ kind: "tell", time: 1_800_000_146_226.645 }, "tell(08:02:26.227)"],
    [{ kind: "pay", cents: 1_900_000_000_000 }, "pay(1900000000000)"],
    ["m1".padEnd(40, "."), '"m1" padded to 40'],
    [Array.from({ length: 30 }, (_, at) => `m${at}`), '["m0", "m1", "m2", 27 more]'],
  ])("shows %o as %s", (message, text) => {
    expect(messageText(message, 60, { nodes, wall: 1_800_000_000_000 })).toBe(text);
  });

  it("names a process by the id that the data uses, if the nodes were renumbered", () => {
    const renumbered = [1, 2].map((idInData, id) => ({ id, idInData, name: `member ${idInData}` }));
    expect(messageText({ kind: "redirect", leader: 1 }, 60, { nodes: renumbered })).toBe("redirect(member 1)");
  });
});

describe("declared labels", () => {
  const labels = {
    vote: "vote({term}, {granted:yes/no}, for {to:process?})",
    append: "append({log?}, {log:entry/entries})",
    prepare: "prepare({order.digest:id}, {order.phase:text})",
    "time, node": "{time}.{node:process}",
    "gossip[]": "{0:process} {1:text}",
  };

  it.each([
    [{ kind: "vote", term: 2, granted: false, to: 1, round: 7 }, "vote(2, no, for b)"],
    [{ kind: "vote", term: 2, granted: true, to: null }, "vote(2, yes)"],
    [{ kind: "append", log: [] }, "append(0 entries)"],
    [{ kind: "append", log: [{ time: 4, node: 0 }] }, "append([4.a], 1 entry)"],
    [
      { kind: "prepare", order: { signer: 0, body: { digest: "062350c7b585a5", phase: "one" } } },
      "prepare(#85a5, one)",
    ],
    [{ kind: "ping", gossip: [[1, "alive"]] }, "ping([b alive])"],
    [{ kind: "vote", ballot: 3 }, "vote(3)"],
    [{ kind: "constructor" }, "constructor"],
  ])("show %j as %s", (message, text) => {
    expect(messageText(message, 60, { nodes, labels })).toBe(text);
  });

  it("take bounded work, even if each level repeats the next one many times", () => {
    const nested = Array.from({ length: 9 }).reduce((a) => ({ a }), 1);
    expect(messageText(nested, 60, { labels: { a: "{a}".repeat(60) } }).length).toBeLessThan(4_000);
  });
});

describe("the shorter forms of a label", () => {
  it.each([
    ['put("a, b", [1, 2], (3, p0))', ['put("a, b", [1, 2], …)', 'put("a, b", …)', "put"]],
    ['"b1", stamp (1, B)', ['"b1", …', '"b1"']],
    ["vote yes", []],
  ])("of %s end between arguments", (label, forms) => {
    expect(shorterLabels(label)).toEqual([label, ...forms]);
  });
});

it("takes two sends for the same message only if their values are equal, however they are rounded", () => {
  const send = (price: number) => ({ id: 0, kind: "send", at: 0, data: { kind: "bid", price } }) as const;
  expect([1.001, 1.004].map((price) => isSameMessage(send(1.001), send(price)))).toEqual([true, false]);
});
