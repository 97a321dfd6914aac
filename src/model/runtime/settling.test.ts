import { describe, expect, it } from "vitest";
import type { Echo } from "../../../test/support/echo.ts";
import { manualHost } from "../../../test/support/manual-host.ts";
import type { Links, Module } from "../contract/module.ts";
import { network, stack } from "../contract/stack.ts";

describe("settled", () => {
  it("`settled` is called once for a module that handled events, when the host has no more input", () => {
    const batching = (): Module<{
      provides: Echo;
      uses: { links: Links<readonly string[]> };
      state: { batch: string[] };
    }> => ({
      name: "batching",
      source: "a test",
      init: () => ({ batch: [] }),
      settled(s, io) {
        if (s.batch.length === 0) return;
        io.links.send(1, s.batch);
        s.batch = [];
      },
      upon: { request: { say: (s, _io, text) => void s.batch.push(text) }, links: { deliver: () => undefined } },
    });
    const host = manualHost(stack(batching(), { links: network() }));
    host.machine.request("say", ["a"]);
    host.machine.request("say", ["b"]);
    expect(host.settledWanted).toBe(1);
    host.machine.settle();
    expect(host.messages.map(({ body }) => body)).toEqual([["a", "b"]]);
    host.machine.settle();
    expect(host.messages.length).toBe(1);
  });
});

describe("idle", () => {
  it("an idle module requests no `settled` call, but an earlier request stays pending", () => {
    const batching = (): Module<{
      provides: Echo;
      uses: { links: Links<readonly string[]> };
      state: { batch: string[] };
    }> => ({
      name: "batching",
      source: "a test",
      init: () => ({ batch: [] }),
      idle: ({ batch }) => batch.length === 0,
      settled(s, io) {
        io.links.send(1, s.batch);
        s.batch = [];
      },
      upon: {
        request: { say: (s, _io, text) => void (text === "" || s.batch.push(text)) },
        links: { deliver: () => undefined },
      },
    });
    const host = manualHost(stack(batching(), { links: network() }));
    host.machine.request("say", [""]);
    expect(host.settledWanted).toBe(0);
    host.machine.request("say", ["a"]);
    host.machine.request("say", [""]);
    expect(host.settledWanted).toBe(1);
    host.machine.settle();
    host.machine.settle();
    expect(host.messages.map(({ body }) => body)).toEqual([["a"]]);
  });
});
