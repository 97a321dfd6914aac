import { describe, type NodeId } from "../../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../../tools/checkers/index.ts";
import { firstWaiting, noProgress, type Progress, trackProgress } from "../../../pending-requests.setup.ts";
import { textOf } from "./client.ts";

const indicates = ({ kind, name }: PropertyEvent, wanted: string): boolean => kind === "indication" && name === wanted;

interface Sighting {
  readonly node: NodeId;
  readonly event: number;
}

interface Elections {
  readonly leaders: Map<unknown, Sighting>;
  /**
   * Before the first election, the servers that have applied nothing. A leader's indication waits for its disk, but its
   * entries may leave earlier, so followers may apply them first. Null once a crash may have lost the indication.
   */
  idle: Set<NodeId> | null;
}

export const electionSafety: AnyProperty = property<Elections>({
  id: "ElectionSafety",
  name: "Election safety",
  kind: "safety",
  text: "At most one server is elected in a term, and the first leader indicates its election before it applies a command.",
  init: ({ nodes }) => ({ leaders: new Map(), idle: new Set(nodes) }),
  on(s, observed, report) {
    const { leaders } = s;
    const { kind, node, event, args } = observed;
    if (kind === "crash" || indicates(observed, "elected")) s.idle = null;
    if (indicates(observed, "apply") && s.idle?.delete(node) === true && s.idle.size === 0)
      report.violated("all servers have applied a command, but none has indicated elected(term)", event);
    if (!indicates(observed, "elected")) return;
    report.premise();
    const [term] = args;
    if (!Number.isSafeInteger(term))
      return report.violated(`process ${node} is elected in term ${describe(term)}, which is not an integer`, event);
    const first = leaders.get(term) ?? { node, event };
    leaders.set(term, first);
    if (first.node !== node)
      report.violated(`process ${first.node} and process ${node} are both elected in term ${term}`, first.event, event);
  },
});

interface Applied {
  readonly commands: (Sighting & { readonly command: string })[];
  /** How many commands each server has applied since its last start. */
  readonly counts: number[];
}

export const stateMachineSafety: AnyProperty = property<Applied>({
  id: "StateMachineSafety",
  name: "State machine safety",
  kind: "safety",
  text: "All servers apply the same commands in the same order. A restarted server begins again with the first one.",
  init: ({ nodes }) => ({ commands: [], counts: nodes.map(() => 0) }),
  on({ commands, counts }, observed, report) {
    const { kind, node, event, args } = observed;
    if (kind === "crash") counts[node] = 0;
    if (!indicates(observed, "apply")) return;
    const place = counts[node]!++;
    const command = describe(args[0]);
    const first = commands[place];
    report.premise();
    if (first === undefined) return void commands.push({ node, event, command });
    if (first.command !== command)
      report.violated(
        `as command ${place + 1}, process ${first.node} applies ${first.command} and process ${node} applies ${command}`,
        first.event,
        event,
      );
  },
});

export const validity: AnyProperty = property<{ readonly texts: Set<unknown> }>({
  id: "Validity",
  name: "Validity",
  kind: "safety",
  text: "A server applies only commands that were submitted.",
  init: () => ({ texts: new Set() }),
  on({ texts }, observed, report) {
    const { kind, node, event, args } = observed;
    if (kind === "request") texts.add(args[0]);
    if (!indicates(observed, "apply")) return;
    report.premise();
    if (!texts.has(textOf(args[0])))
      report.violated(`process ${node} applies ${describe(args[0])}, which was never submitted`, event);
  },
});

export const progress: AnyProperty = property<Progress>({
  id: "Progress",
  name: "Progress",
  kind: "liveness",
  text: "If a majority is up and a client keeps submitting a request to all servers, the client's server applies it.",
  init: noProgress,
  on(s, observed, report) {
    if (observed.kind === "request") report.premise();
    trackProgress(s, observed, "done");
  },
  pending(s, { correct }) {
    const node = firstWaiting(s, correct);
    return node === undefined ? null : `process ${node} never applies the request of its client`;
  },
});
