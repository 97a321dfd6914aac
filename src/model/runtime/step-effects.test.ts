import { describe, expect, it } from "vitest";
import type { Echo } from "../../../test/support/echo.ts";
import { manualHost } from "../../../test/support/manual-host.ts";
import type { Links, Module, Port } from "../contract/module.ts";
import { network, stack } from "../contract/stack.ts";
import { decode } from "../plain/decode.ts";
import { encode } from "../plain/encode.ts";

interface Voting extends Port {
  readonly requests: {
    readonly vote: () => void;
    readonly ask: () => void;
    readonly append: (entry: string) => void;
    readonly sendThenVote: () => void;
  };
  readonly indications: { readonly voted: () => void; readonly stored: (end: number) => void };
}

/** Writes a vote, answers questions, and appends to a log with an early send. */
const voter = (): Module<{
  provides: Voting;
  uses: { links: Links<string> };
  state: Record<never, never>;
  disk: { vote: string; entries: { readonly log: string } };
  later: { stored: [end: number] };
}> => ({
  name: "voter",
  source: "a test",
  disk: { vote: "nobody", entries: "log" },
  init: () => ({}),
  upon: {
    request: {
      vote(_s, io) {
        io.links.send(1, `voting while the vote is ${io.disk.vote.value}`);
        io.disk.vote.set("me");
        io.up.voted();
      },
      ask(_s, io) {
        io.links.send(1, `my vote is ${io.disk.vote.value}`);
      },
      append(_s, io, entry) {
        io.disk.entries.append(entry);
        io.early(() => io.links.send(1, `early ${entry}`));
        io.links.send(1, `late ${entry}`);
        io.whenDurable.stored(io.disk.entries.end);
      },
      sendThenVote(_s, io) {
        io.early(() => io.links.send(1, "before the vote is written"));
        io.disk.vote.set("me");
      },
    },
    links: { deliver: () => undefined },
    durable: { stored: (_s, io, end) => io.up.stored(end) },
  },
});

describe("durable before visible", () => {
  it("an output waits for every write of its step and of every earlier step", () => {
    const { machine, gate, messages, answers, frames } = manualHost(stack(voter(), { links: network() }));
    machine.request("vote", []);
    // The second step writes nothing. If the gate ignored earlier steps, its answer would leave at once, and a crash
    // could then lose a vote that another process knows of.
    machine.request("ask", []);
    expect(frames.length).toBe(1);
    expect([messages.length, answers.length]).toEqual([0, 0]);
    gate.advance(frames[0]!.position);
    expect(messages.map(({ body }) => body)).toEqual(["voting while the vote is nobody", "my vote is me"]);
    expect(answers.length).toBe(1);
  });

  it("all writes of a step are one frame", () => {
    const { machine, frames } = manualHost(stack(voter(), { links: network() }));
    machine.request("vote", []);
    machine.request("append", ["x"]);
    expect(frames.map(({ frame }) => frame.length)).toEqual([1, 1]);
    expect(frames.map(({ position }) => position)).toEqual([1, 2]);
  });

  it("a message sent early waits for its module's record writes, but not for its log writes", () => {
    const { machine, gate, messages } = manualHost(stack(voter(), { links: network() }));
    machine.request("append", ["x"]);
    expect(messages.map(({ body }) => body)).toEqual(["early x"]);
    machine.request("vote", []);
    machine.request("append", ["y"]);
    expect(messages.map(({ body }) => body)).toEqual(["early x"]);
    gate.advance(2);
    expect(messages.map(({ body }) => body)).toEqual([
      "early x",
      "late x",
      "voting while the vote is nobody",
      "early y",
    ]);
    gate.advance(3);
    expect(messages.at(-1)?.body).toBe("late y");
  });

  it("a message sent early waits for all record writes of its step, even those made after the send", () => {
    const { machine, gate, messages, frames } = manualHost(stack(voter(), { links: network() }));
    machine.request("sendThenVote", []);
    // A crash now loses the vote, so no message of this step may have been sent.
    expect(messages.length).toBe(0);
    gate.advance(frames[0]!.position);
    expect(messages.length).toBe(1);
  });

  it("notifies a module when its writes are durable", () => {
    const { machine, gate, notices, answers } = manualHost(stack(voter(), { links: network() }));
    machine.request("append", ["x"]);
    expect(notices.length).toBe(0);
    gate.advance(1);
    expect(notices.length).toBe(1);
    const { instance, name, args } = notices[0]!;
    machine.durable(instance, name, args);
    expect(answers.map(({ name: what, args: values }) => [what, values])).toEqual([["stored", [1]]]);
  });
});

describe("volatile state", () => {
  it("a node restored from its volatile state and its disk continues as before", () => {
    const bound = stack(voter(), { links: network() });
    const first = manualHost(bound);
    first.machine.request("vote", []);
    const again = manualHost(bound, { disk: decode(encode(first.machine.disk)) as never, restoring: true });
    again.machine.restore(decode(encode(first.machine.volatile())));
    again.machine.request("ask", []);
    again.gate.advance(1);
    expect(again.messages.map(({ body }) => body)).toEqual(["my vote is me"]);
  });

  it("mutating state after sending it in a message throws", () => {
    const leaky = (): Module<{ provides: Echo; uses: { links: Links<string[]> }; state: { list: string[] } }> => ({
      name: "leaky",
      source: "a test",
      init: () => ({ list: [] }),
      upon: {
        request: {
          say(s, io, text) {
            s.list.push(text);
            io.links.send(1, s.list);
          },
        },
        links: { deliver: () => undefined },
      },
    });
    const { machine } = manualHost(stack(leaky(), { links: network() }), { freeze: true });
    machine.request("say", ["a"]);
    expect(() => machine.request("say", ["b"])).toThrow(/not extensible|frozen/);
  });
});
