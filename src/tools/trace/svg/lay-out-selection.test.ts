import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readTrace } from "../file/trace-file.ts";
import { layOutSelection } from "./lay-out-selection.ts";
import { selectionOf } from "./selection.ts";

describe.each(["v1-paxos-forgets", "v1-partition", "v1-every-kind", "v1-links-restart"])(
  "the columns of %s",
  (name) => {
    const trace = readTrace(
      readFileSync(new URL(`../../../../test/corpus/traces/${name}.jsonl`, import.meta.url), "utf8"),
    );
    const { view, events, positionOf } = layOutSelection(trace, selectionOf(trace, { all: true }));

    it("keep the order of the run, and a message arrives to the right of its send", () => {
      const positions = events.map(({ id }) => positionOf(id));
      expect(positions).toEqual(positions.toSorted((a, b) => a - b));
      for (const event of events.filter(({ kind }) => kind === "deliver")) {
        const send = view.sendOf(event);
        if (send !== undefined) expect(positionOf(send.id)).toBeLessThan(positionOf(event.id));
      }
    });

    it("have at most one step of each process", () => {
      const steps = events.filter(({ kind }) => ["deliver", "timer", "call", "crash", "recover"].includes(kind));
      expect(new Set(steps.map(({ id, node }) => `${node} ${positionOf(id)}`)).size).toBe(steps.length);
    });
  },
);
