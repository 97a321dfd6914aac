import { describe, type EventId, type NodeId, perNode } from "../../../model/index.ts";
import { type AnyProperty, processNames, property } from "../../../tools/checkers/index.ts";
import type { SectionStatus } from "./mutual-exclusion.ts";

/** ME1: critical sections do not overlap. One lasts from `enter` to `release`, `exit` or a crash. */
export const mutualExclusion = (id: string): AnyProperty =>
  property<{ readonly inside: Map<NodeId, EventId> }>({
    id,
    name: "Mutual exclusion",
    kind: "safety",
    text: "At most one process is in the critical section at a time.",
    init: () => ({ inside: new Map() }),
    on({ inside }, { kind, name, node, event }, report) {
      if (kind === "crash" || name === "release" || name === "exit") inside.delete(node);
      if (name !== "enter") return;
      report.premise();
      for (const [other, entered] of inside)
        report.violated(`process ${node} enters the critical section while process ${other} is inside`, entered, event);
      inside.set(node, event);
    },
  });

/** ME2: each `request` of a correct process is followed by its `indication`. This excludes deadlocks too. */
export const noStarvation = (id: string, request = "acquire", indication = "enter"): AnyProperty =>
  property<{ readonly waiting: boolean[] }>({
    id,
    name: "No starvation",
    kind: "liveness",
    text: "Every request of a correct process is eventually served.",
    init: ({ nodes }) => ({ waiting: perNode(nodes, () => false) }),
    on({ waiting }, { kind, name, node }, report) {
      if (kind === "crash" || name === indication) waiting[node] = false;
      if (name !== request) return;
      report.premise();
      waiting[node] = true;
    },
    pending({ waiting }, { correct }) {
      const starved = correct.filter((node) => waiting[node]);
      if (starved.length === 0) return null;
      const names = processNames(...starved);
      return starved.length === 1 ? `process ${names} waits forever` : `processes ${names} wait forever`;
    },
  });

/** By process, how many of its requests are in the causal past of an event. */
type RequestCounts = readonly number[];

interface RequestOrder {
  readonly known: RequestCounts[];
  /** By sender, receiver and content. */
  readonly inTransit: Map<string, RequestCounts>;
  /** The past of each pending request. */
  readonly waiting: (RequestCounts | null)[];
}

/**
 * ME3: requests are granted in happens-before order. The relation comes from the messages below the lock, not from
 * the protocol's timestamps, which are under test.
 */
export const causalFairness = (id: string): AnyProperty =>
  property<RequestOrder>({
    id,
    name: "Fairness",
    kind: "safety",
    text: "If one request happened before another, it is granted first.",
    port: "lock.links",
    init: ({ nodes }) => ({
      known: perNode(nodes, () => perNode(nodes, () => 0)),
      inTransit: new Map(),
      waiting: perNode(nodes, () => null),
    }),
    on({ known, inTransit, waiting }, { kind, name, node, args }) {
      const [peer, message] = args as [NodeId, { readonly kind: string }];
      const own = known[node]!;
      if (kind === "crash") waiting[node] = null;
      else if (name === "send") {
        if (message.kind === "request" && waiting[node] === null) {
          known[node] = own.with(node, own[node]! + 1);
          waiting[node] = known[node];
        }
        inTransit.set(`${node} ${peer} ${describe(message)}`, known[node]!);
      } else if (name === "deliver") {
        const key = `${peer} ${node} ${describe(message)}`;
        const carried = inTransit.get(key) ?? own;
        known[node] = own.map((count, other) => Math.max(count, carried[other]!));
        inTransit.delete(key);
      }
    },
    inspect({ waiting }, look, report) {
      for (const [node, past] of waiting.entries()) {
        const state = look.state(node, "lock") as { readonly status: SectionStatus } | undefined;
        if (past === null || state?.status !== "inside") continue;
        waiting[node] = null;
        report.premise();
        const earlier = waiting.findIndex((theirs, other) => theirs !== null && theirs[other]! <= past[other]!);
        if (earlier >= 0)
          report.violated(
            `process ${node} enters first, but the request of process ${earlier} happened before its own`,
            look.event,
          );
      }
    },
  });
