import { describe, it } from "vitest";
import { manualHost } from "../../../../../test/support/manual-host.ts";
import { expectBoundedPending } from "../../../../../test/support/pending-commands.ts";
import { network, stack } from "../../../../model/index.ts";
import { multiPaxos } from "./multi-paxos.ts";
import type { MultiPaxosSpec } from "./multi-paxos-types.ts";
import { viewstampedReplication } from "./viewstamped.ts";
import type { ViewstampedSpec } from "./viewstamped-types.ts";

describe("a leader that is cut off keeps each command once, up to the limit", () => {
  it("in Multi-Paxos", () => {
    const host = manualHost(stack(multiPaxos(), { links: network("log") }));
    host.machine.boot();
    host.machine.fire(host.armed[0]!);
    host.gate.advance(host.frames.at(-1)!.position);
    const { ballot } = host.messages[0]!.body as { readonly ballot: number };
    host.deliver("log", 1, { kind: "promise", ballot, chosen: [], votes: [] });
    const s = host.machine.at("")!.state as MultiPaxosSpec<number>["state"];
    expectBoundedPending(host, () => [...s.proposals.values()].map(({ command }) => command));
  });

  it("in Viewstamped Replication", () => {
    const host = manualHost(stack(viewstampedReplication(), { links: network("log") }));
    host.machine.boot();
    expectBoundedPending(host, () => (host.machine.at("")!.state as ViewstampedSpec<number>["state"]).log);
  });
});
