import { describe, expect, it } from "vitest";
import { type Counterexample, findCounterexample, runsOf } from "../../../../test/support/campaigns.ts";
import { isCampaign } from "../../../../test/support/scale.ts";
import type { TraceEvent } from "../../../model/index.ts";

/** The requests and indications of the clients in the counterexample. */
const history = ({ result, slice }: Counterexample): readonly string[] =>
  result
    .trace!.events.filter(({ id, kind }: TraceEvent) => slice.has(id) && (kind === "call" || kind === "answer"))
    .map(({ node, name, data }: TraceEvent) => `${node}:${name}(${(data as readonly unknown[]).join()})`);

const countOf = ({ result, slice }: Counterexample, kind: TraceEvent["kind"]): number =>
  result.trace!.events.filter((event: TraceEvent) => slice.has(event.id) && event.kind === kind).length;

describe("linearizability of quorum reads", () => {
  it("quorum reads without write-back violate linearizability with one write and two reads", () => {
    const found = findCounterexample("registers/abd-one-writer", "LIN", {
      parameters: { writes: 1, knobs: "as set" },
      rules: { writesBack: () => false },
    });
    expect(countOf(found, "call")).toBe(3);
    const calls = history(found);
    expect(calls.filter((what) => what.includes("write"))).toHaveLength(1);
    const reads = calls.filter((what) => what.includes("readReturn"));
    expect(reads).toHaveLength(2);
    const valueIn = (answer: string): string => answer.replace(/^\d:/, "");
    expect(valueIn(reads[0]!)).toMatch(/readReturn\(v\d\)/);
    expect(valueIn(reads[1]!)).not.toBe(valueIn(reads[0]!));
  });

  it("quorum reads with write-back are linearizable", () => {
    expect(runsOf("registers/abd-one-writer", isCampaign ? 2_000 : 300).violated).toEqual([]);
  });
});

describe("a regular register is not atomic", () => {
  it("during a write to a regular register, one read can return the new value and a later read the old one", () => {
    const found = findCounterexample("registers/majority-voting", "ONAR3", {
      parameters: { claim: "atomic", writes: 1, knobs: "as set" },
    });
    const calls = history(found);
    expect(countOf(found, "call")).toBe(3);
    // The write hasn't returned when the second read does, so a regular register may return either value.
    expect(calls.some((what) => what.includes("writeReturn"))).toBe(false);
    expect(calls.filter((what) => what.includes("readReturn"))).toHaveLength(2);
  });
});

describe("R + W = N", () => {
  it("with R + W = N, a read returns a stale value after only four deliveries", () => {
    const found = findCounterexample("registers/quorums", "ONRR2", { parameters: { n: 2, R: 1, W: 1, writes: 1 } });
    expect(countOf(found, "deliver")).toBe(4);
  });
});
