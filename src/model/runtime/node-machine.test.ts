import { describe, expect, it } from "vitest";
import { type Echo, echo } from "../../../test/support/echo.ts";
import { manualHost } from "../../../test/support/manual-host.ts";
import type { Links, Module, Spec } from "../contract/module.ts";
import { network, stack } from "../contract/stack.ts";

describe("a step", () => {
  it("runs local events first in, first out, each handler to its end (T1)", () => {
    const order: string[] = [];
    const below = (): Module<{ provides: Echo; uses: Record<never, never>; state: Record<never, never> }> => ({
      name: "below",
      source: "a test",
      init: () => ({}),
      upon: {
        request: {
          say(_s, io, text) {
            order.push(`below starts ${text}`);
            io.up.said(text);
            order.push(`below ends ${text}`);
          },
        },
      },
    });
    const above = (): Module<{ provides: Echo; uses: { echo: Echo }; state: Record<never, never> }> => ({
      name: "above",
      source: "a test",
      init: () => ({}),
      upon: {
        request: { say: (_s, io, text) => io.echo.say(text) },
        echo: {
          said(_s, io, text) {
            order.push(`above hears ${text}`);
            if (text === "a") io.echo.say("b");
          },
        },
      },
    });
    const { machine } = manualHost(stack(above(), { echo: stack(below(), {}) }));
    machine.request("say", ["a"]);
    expect(order).toEqual([
      "below starts a",
      "below ends a",
      "above hears a",
      "below starts b",
      "below ends b",
      "above hears b",
    ]);
  });

  it("tags messages by port path, and routes by it", () => {
    const host = manualHost(stack(echo(), { links: network() }));
    host.machine.request("say", ["hello"]);
    expect(host.messages.map(({ to, body, channel }) => [to, body, host.channels.nameOf(channel)])).toEqual([
      [1, "hello", "links"],
    ]);
    expect(host.deliver("links", 2, "hi")).toBe(true);
    expect(host.answers.map(({ name, args }) => [name, args])).toEqual([["said", ["hi"]]]);
    expect(host.deliver("elsewhere", 2, "hi")).toBe(false);
  });

  it("a request that a module does not handle gives an error that names it", () => {
    const { machine } = manualHost(stack(echo(), { links: network() }));
    expect(() => machine.request("shout", [])).toThrow(/echo has no request shout; it has say/);
  });

  it("refuses an endless loop of requests between modules", () => {
    const circle = (): Module<{ provides: Echo; uses: { echo: Echo }; state: Record<never, never> }> => ({
      name: "circle",
      source: "a test",
      init: () => ({}),
      upon: {
        request: { say: (_s, io, text) => io.echo.say(text) },
        echo: { said: (_s, io, text) => io.echo.say(text) },
      },
    });
    const answering = (): Module<{ provides: Echo; uses: Record<never, never>; state: Record<never, never> }> => ({
      name: "answering",
      source: "a test",
      init: () => ({}),
      upon: { request: { say: (_s, io, text) => io.up.said(text) } },
    });
    const { machine } = manualHost(stack(circle(), { echo: stack(answering(), {}) }));
    expect(() => machine.request("say", ["again"])).toThrow(/in an endless loop/);
  });
});

describe("whenever", () => {
  it("`whenever` runs after every handler, so any handler can trigger it", () => {
    const pairing = (): Module<{
      provides: Echo;
      uses: { links: Links<string> };
      state: { said: string[]; heard: string[] };
    }> => ({
      name: "pairing",
      source: "a test",
      init: () => ({ said: [], heard: [] }),
      whenever(s, io) {
        while (s.said.length > 0 && s.heard.length > 0) io.up.said(`${s.said.shift()}+${s.heard.shift()}`);
      },
      upon: {
        request: { say: (s, _io, text) => void s.said.push(text) },
        links: { deliver: (s, _io, _from, text) => void s.heard.push(text) },
      },
    });
    const host = manualHost(stack(pairing(), { links: network() }));
    host.machine.request("say", ["a"]);
    host.machine.request("say", ["b"]);
    host.deliver("links", 1, "x");
    host.deliver("links", 1, "y");
    expect(host.answers.map(({ args }) => args)).toEqual([["a+x"], ["b+y"]]);
  });
});

/** A type that extends the interface can omit the tables that it doesn't need. */
interface Plainly extends Spec {
  provides: Echo;
  uses: { links: Links<string> };
  state: Record<never, never>;
}
const plainly = (): Module<Plainly> => ({
  name: "plainly",
  source: "a test",
  init: () => ({}),
  upon: { request: { say: (_s, io, text) => io.links.send(1, text) }, links: { deliver: () => undefined } },
});

describe("a type bundle", () => {
  it("a module's type bundle may extend Spec", () => {
    const host = manualHost(stack(plainly(), { links: network() }));
    host.machine.request("say", ["hello"]);
    expect(host.messages.length).toBe(1);
  });
});
