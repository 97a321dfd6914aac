import { describe, expect, it } from "vitest";
import { decode, encode } from "../../../../model/index.ts";
import type { Property } from "../../../../tools/checkers/properties/property.ts";
import { raftInvariants } from "../../../textbook/consensus/raft/invariants/log-safety.properties.ts";
import { indicationsAreCurrent, membershipInvariants } from "./membership.ts";

const site = {
  nodes: [0, 1, 2],
  model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
  parameters: {},
} as const;

describe("invariants of Raft", () => {
  it.each(
    [...raftInvariants("raft"), ...membershipInvariants("raft"), indicationsAreCurrent("raft")].map(
      (invariant) => [invariant.id, invariant] as const,
    ),
  )("the explorer can encode the state of the invariant %s, also after a crash", (_, invariant) => {
    const { init, on } = invariant as Property<unknown>;
    const state = init(site as never);
    on?.(state, { kind: "crash", node: 0 } as never, { premise: () => undefined, violated: () => undefined } as never);
    expect(decode(encode(state))).toEqual(state);
  });
});
