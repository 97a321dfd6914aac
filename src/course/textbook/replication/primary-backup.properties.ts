import type { NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";
import { listTermination } from "./list-workload.setup.ts";
import type { View } from "./view-service.ts";

/** Servers may be in different views, but those in the same view agree on its primary. */
export const onePrimaryPerView = (servers: readonly NodeId[]): AnyProperty =>
  property<Map<number, NodeId>>({
    id: "PBR1",
    name: "One primary per view",
    kind: "safety",
    text: "No two servers act as the primary of the same view.",
    init: () => new Map(),
    inspect(primaries, look, report) {
      for (const server of servers) {
        const view = (look.state(server, "") as { readonly view: View } | undefined)?.view;
        if (view?.primary !== server || primaries.get(view.number) === server) continue;
        report.premise();
        const other = primaries.get(view.number);
        if (other === undefined) primaries.set(view.number, server);
        else
          report.violated(`process ${other} and process ${server} are both primary of view ${view.number}`, look.event);
      }
    },
  });

/** An acknowledged update survives the crash of the primary. */
export const backupFirst = (firstView: View): AnyProperty =>
  property<{ readonly views: View[]; readonly copies: Set<string> }>({
    id: "PBR2",
    name: "Backup first",
    kind: "safety",
    text: "In a view with a backup, the primary acknowledges an update only after the backup has applied it.",
    init: () => ({ views: [firstView], copies: new Set() }),
    on({ views, copies }, { node, name, args, event }, report) {
      if (name === "view") views.push(args[0] as View);
      if (name === "copied") copies.add([node, ...args].join());
      if (name !== "served") return;
      const backup = views.find(({ number }) => number === args[1])?.backup ?? null;
      if (backup === null) return;
      report.premise();
      if (!copies.has([backup, ...args].join()))
        report.violated(`process ${node} acknowledges "${args[0]}" before process ${backup} has it`, event);
    },
  });

/**
 * Termination, unless the primary crashes while no live backup is known to have its state. Primary-backup cannot mask
 * that failure.
 */
export const terminationWithState = (firstView: View): AnyProperty =>
  property<{ view: View; acknowledged: boolean; readonly operations: never }>({
    id: listTermination.id,
    name: "Termination",
    kind: "liveness",
    text: "Every operation completes, unless the primary crashes while no live backup is known to have its state.",
    init: (site) => ({ view: firstView, acknowledged: true, operations: listTermination.init(site) }),
    on(s, event, report) {
      if (event.name === "view") Object.assign(s, { view: event.args[0], acknowledged: false });
      if (event.name === "acknowledged") s.acknowledged = true;
      listTermination.on!(s.operations, event, report);
    },
    pending({ view, acknowledged, operations }, prospect) {
      const hasState = (node: NodeId): boolean => node === view.primary || (acknowledged && node === view.backup);
      return prospect.correct.some(hasState) ? listTermination.pending!(operations, prospect) : null;
    },
  });
