import { describe, expect, it } from "vitest";
import { manualHost } from "../../../test/support/manual-host.ts";
import type { Module, Nothing } from "../contract/module.ts";
import { stack } from "../contract/stack.ts";

describe("timers (T3)", () => {
  it("timers are identified by name and arguments, and setting one again replaces it", () => {
    const ticking = (): Module<{
      provides: Nothing;
      uses: Record<never, never>;
      state: { fired: string[] };
      timers: { tick: [name: string] };
    }> => ({
      name: "ticking",
      source: "a test",
      init: () => ({ fired: [] }),
      start(_s, io) {
        io.timers.tick.set(10, "a");
        io.timers.tick.set({ from: 5, to: 20 }, "b");
        io.timers.tick.set(30, "a");
      },
      upon: { request: {}, timer: { tick: (s, _io, name) => void s.fired.push(name) } },
    });
    const host = manualHost(stack(ticking(), {}));
    host.machine.boot();
    expect(host.armed.map(({ key }) => key)).toEqual(['/tick(string:"a")', '/tick(string:"b")', '/tick(string:"a")']);
    expect(host.armed[0]).toBe(host.armed[2]);
    host.machine.fire(host.armed[1]!);
    expect(host.machine.at("")?.state).toEqual({ fired: ["b"] });
  });

  const retrying = (): Module<{
    provides: { requests: { readonly retry: (number: number) => void }; indications: Record<never, never> };
    uses: Record<never, never>;
    state: Record<never, never>;
    timers: { again: [number: number] };
  }> => ({
    name: "retrying",
    source: "a test",
    init: () => ({}),
    upon: {
      request: { retry: (_s, io, number) => io.timers.again.set(10, number) },
      timer: { again: () => undefined },
    },
  });
  const fireNewest = (host: ReturnType<typeof manualHost>): void => {
    const box = host.armed.pop()!;
    box.armed = false;
    host.machine.fire(box);
  };

  it("fired timers are removed, so 150,000 timers in sequence use bounded memory", () => {
    const host = manualHost(stack(retrying(), {}));
    for (let number = 0; number < 150_000; number++) {
      host.machine.request("retry", [number]);
      fireNewest(host);
    }
    expect(host.machine.at("")!.timers.size).toBeLessThan(5_000);
  });

  it("at most 400,000 timers may be pending, and fired ones do not count", () => {
    const host = manualHost(stack(retrying(), {}));
    const setUntil = (end: number, first: number): void => {
      for (let number = first; host.armed.length < end; number++) host.machine.request("retry", [number]);
    };
    setUntil(70_000, 0);
    while (host.armed.length > 10) fireNewest(host);
    setUntil(400_000, 1_000_000);
    expect(() => setUntil(400_001, 2_000_000)).toThrow("retrying has 400000 timers running");
  });
});
