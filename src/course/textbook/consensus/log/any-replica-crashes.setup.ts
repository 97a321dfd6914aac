import type { NodeId } from "../../../../model/index.ts";
import { type AnyProperty, type Property, property } from "../../../../tools/checkers/index.ts";
import type { Setup } from "../../../../tools/simulator/index.ts";
import type { ViewstampedSpec } from "./viewstamped-types.ts";

interface Conditional {
  readonly inner: unknown;
  /** The replicas that are down or recovering. */
  readonly failed: Set<NodeId>;
  isOwed: boolean;
}

/** Demands a liveness property only of runs in which at most `f` replicas have failed at any one time. */
const whileAtMostFail = (f: number, liveness: Property): AnyProperty =>
  property<Conditional>({
    ...(liveness as Pick<Property, "id" | "kind" | "text">),
    init: (site) => ({ inner: liveness.init(site), failed: new Set(), isOwed: true }),
    on(s, event, report) {
      if (event.kind === "crash" && s.failed.add(event.node).size > f) s.isOwed = false;
      if (s.isOwed) liveness.on?.(s.inner, event, report);
    },
    inspect({ failed }, look) {
      for (const node of failed) {
        const replica = look.state(node, "log") as ViewstampedSpec<unknown>["state"] | undefined;
        if (replica !== undefined && replica.status !== "recovering") failed.delete(node);
      }
    },
    pending: (s, prospect) => (s.isOwed ? (liveness.pending?.(s.inner, prospect) ?? null) : null),
  });

/**
 * Lets any replica crash, in half of the runs. Viewstamped Replication tolerates that if each one recovers before more
 * than `f` have failed. Otherwise it may stop forever, but must stay safe.
 */
export const withCrashesOfAnyReplica = (f: number, setup: Setup): Setup => ({
  ...setup,
  properties: setup.properties.map((one) => (one.kind === "liveness" ? whileAtMostFail(f, one as Property) : one)),
  swarm(draw) {
    const drawn = setup.swarm?.(draw) ?? {};
    if (!draw.chance("any replica crashes", 0.5)) return drawn;
    return { ...drawn, faults: { ...drawn.faults, candidates: setup.processes.map((_, node) => node) } };
  },
});
