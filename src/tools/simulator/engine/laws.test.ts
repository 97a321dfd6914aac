import { describe, expect, it } from "vitest";
import { calls, type Talk, talking } from "../../../../test/support/talk.ts";
import { type Links, type Module, network, type SystemModel, stack } from "../../../model/index.ts";
import { explore } from "../../explorer/index.ts";
import { runCampaign } from "../campaign/campaign.ts";
import { prepare } from "../scenario/prepare.ts";
import { runOnce } from "./run.ts";

const reliable: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };
const source = { kind: "seed", seed: 1, edits: [] } as const;

/** A scenario whose module handles the `tell` request with the given function. */
const teller = (
  tell: (s: { list: string[] }, io: { readonly links: Links<unknown>["requests"] }, to: number, text: string) => void,
) => {
  const module = (): Module<{ provides: Talk; uses: { links: Links<unknown> }; state: { list: string[] } }> => ({
    name: "teller",
    source: "a negative example",
    init: () => ({ list: [] }),
    upon: {
      request: { tell, write: () => undefined, wait: () => undefined },
      links: { deliver: (_s, io, from, body) => io.up.heard(from, String(body)) },
    },
  });
  return talking(reliable, [calls(0, ["tell", 1, "a"], ["tell", 1, "b"])], {
    stack: stack(module(), { links: network() }),
  });
};

describe("the check for hidden state", () => {
  it("the hidden-state check fails a module that keeps a field in a closure", () => {
    // The counter is shared by all runs, so the second run starts from a different value.
    let sent = 0;
    const hidden = teller((_s, io, to) => io.links.send(to, ++sent));
    const plain = runOnce(prepare(hidden), source);
    const rebuilt = runOnce(prepare(hidden), source, { laws: { rebuild: true, freeze: false } });
    expect(rebuilt.hash).not.toBe(plain.hash);
  });

  it("the hidden-state check fails a module whose state is not plain data", () => {
    const classy = teller((s) => {
      (s as { list: unknown }).list = new (class Held {})();
    });
    const { violations } = runOnce(prepare(classy), source, { laws: { rebuild: true, freeze: false } });
    expect(violations.map(({ clause }) => clause).join()).toMatch(/class|plain data/);
  });

  it("the hidden-state check passes a module that keeps everything in its state", () => {
    const honest = teller((s, io, to, text) => {
      s.list.push(text);
      io.links.send(to, s.list.length);
    });
    expect(runOnce(prepare(honest), source, { laws: { rebuild: true, freeze: true } }).hash).toBe(
      runOnce(prepare(honest), source).hash,
    );
  });
});

describe("frozen messages", () => {
  it("a module that mutates a value after sending it is reported", () => {
    const leaky = teller((s, io, to, text) => {
      s.list.push(text);
      io.links.send(to, s.list);
    });
    const { violations } = runOnce(prepare(leaky), source);
    expect(violations[0]?.clause).toMatch(
      /process p0 throws: .*not extensible.*: what was sent, written or indicated must not change/,
    );
  });

  it("mutating a value in the step that sent it is reported by random runs, exhaustive runs and state-space search", () => {
    const atOnce = teller((s, io, to, text) => {
      io.links.send(to, s.list);
      s.list.push(text);
    });
    const violated = { property: "protocol", verdict: "violated" };
    expect(runCampaign(prepare(atOnce), { runs: 1 }).verdicts).toMatchObject([violated]);
    expect(runCampaign(prepare(atOnce), { exhaustive: true }).verdicts).toMatchObject([violated]);
    expect(explore(prepare(atOnce)).verdicts).toMatchObject([violated]);
  });
});

describe("io.random", () => {
  it.each([[0], [-1], [1.5], [Number.NaN]])("io.random with the bound %s is reported as a protocol error", (below) => {
    const drawing = teller((_s, io) =>
      (io as unknown as { random(name: string, below: number): number }).random("coin", below),
    );
    expect(runOnce(prepare(drawing), source).violations[0]?.clause).toMatch(
      /draws coin below .*: the bound must be a whole number/,
    );
  });
});
