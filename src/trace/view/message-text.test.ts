import { describe, expect, it } from "vitest";
import { messageText } from "./message-text.ts";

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
    [{}, "{}"],
  ])("the text of %j is %s", (message, text) => {
    expect(messageText(message, 60)).toBe(text);
  });

  it.each([
    [{ kind: "data", session: 1, sequence: 4, message: { origin: 0, sequence: 0, message: "m1" } }, '"m1"'],
    [{ origin: 2, sequence: 1, message: { past: [0, 0, 1], body: "m1" } }, '"m1", past [0, 0, 1]'],
    [{ call: { incarnation: 0, number: 1 }, question: { timestamp: 7, value: "v" } }, 'timestamp 7, value "v"'],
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
