import { describe, expect, it } from "vitest";
import { type Edit, type Links, type Module, network, type Port, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { runOnce } from "../engine/run.ts";
import { prepare } from "../scenario/prepare.ts";
import { scenario } from "../scenario/scenario.ts";
import { fateEdit, type MessageFate } from "./message-fate.ts";

interface Say extends Port {
  readonly requests: { readonly say: (word: string) => void };
}

const speaker: Module<{ provides: Say; uses: { links: Links<string> }; state: Record<never, never> }> = {
  name: "speaker",
  source: "a test",
  init: () => ({}),
  upon: {
    request: { say: (_s, io, word) => io.links.send(1, word) },
    links: { deliver: () => undefined },
  },
};

const noProperty: AnyProperty = property({ id: "none", kind: "safety", text: "", init: () => null });

const lossy = prepare(
  scenario({
    id: "test/lossy",
    title: "A network that loses everything",
    model: { network: "fair-loss", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      processes: ["one", "two"].map((name) => ({ name, stack: stack(speaker, { links: network("words") }) })),
      workload: () => [
        { node: 0, calls: [10, 20].map((afterMs) => ({ request: "say", args: [`${afterMs}`], afterMs })) },
      ],
      properties: [noProperty],
      faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 },
      dials: { loss: 0.99, duplication: 0, delayMsMin: 1, delayMsMax: 1 },
      windowMs: 500,
    }),
  }),
);

const deliveriesWith = (edits: readonly Edit[]): readonly number[] => {
  const { trace } = runOnce(lossy, { kind: "seed", seed: 1, edits }, { trace: true });
  return trace!.events.filter(({ kind }) => kind === "deliver").map(({ at }) => at);
};

const first = (fate: MessageFate): Edit => fateEdit({ from: 0, to: 1, order: 0 }, 2, fate);

describe("an edit of a message's fate", () => {
  it("an edit can deliver a message that the network would have lost", () => {
    expect(deliveriesWith([])).toEqual([]);
    expect(deliveriesWith([first({ kind: "arrives", afterUs: 7_500 })])).toEqual([17.5]);
  });

  it("an edit can duplicate a message", () => {
    const arrives = { name: "loss", which: 1, count: 0, value: 0 };
    expect(deliveriesWith([arrives, first({ kind: "arrives twice", afterUs: 30_000 })])).toEqual([11, 40]);
  });

  it("an edit can prevent a delivery", () => {
    const arrives = { name: "loss", which: 1, count: 0, value: 0 };
    expect(deliveriesWith([arrives])).toEqual([11]);
    expect(deliveriesWith([arrives, first({ kind: "never arrives" })])).toEqual([]);
  });
});
