import { majorityOf, type NodeId } from "../../../../model/index.ts";
import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import { type Cluster, controllerId } from "./cluster.ts";

const callEvents = ["get", "put", "append", "result"];

/** Hides the requests and indications of reconfiguration from a property of the key-value service. */
export const onCallsOnly = (whole: AnyProperty): AnyProperty => ({
  ...whole,
  on(s, event, report) {
    const isAtPort = event.kind === "request" || event.kind === "indication";
    if (!isAtPort || callEvents.includes(event.name)) whole.on!(s, event, report);
  },
});

interface Moves {
  newest: number;
  /** The highest number that each server has indicated. */
  readonly ready: Map<NodeId, number>;
  readonly shutDown: Set<NodeId>;
}

export const reconfiguration = ({ groups }: Cluster): AnyProperty =>
  property<Moves>({
    id: "Reconfiguration",
    name: "Reconfiguration",
    kind: "liveness",
    text: "If a majority of every group is up, each group eventually indicates ready for the newest configuration, unless that is the first. A group that the controller has shut down doesn't count.",
    init: () => ({ newest: 1, ready: new Map(), shutDown: new Set() }),
    on(s, { kind, name, node, args }, report) {
      if (name === "ready") s.ready.set(node, args[0] as number);
      if (name === "shutDown") s.shutDown.add(node);
      if (name === "reconfigure") s.newest++;
      // The controller starts with configuration 1, which is the only one in some tests.
      if (node === controllerId && (kind === "boot" || name === "reconfigure")) report.premise();
    },
    pending({ newest, ready, shutDown }, { correct }) {
      const isUp = (servers: readonly NodeId[]): boolean =>
        servers.filter((node) => correct.includes(node)).length >= majorityOf(servers.length);
      const isDone = (node: NodeId): boolean => shutDown.has(node) || (ready.get(node) ?? 1) >= newest;
      const late = groups.every(isUp) ? groups.find((servers) => !servers.some(isDone)) : undefined;
      if (late === undefined) return null;
      return `no server in the group of process ${late[0]} ever indicates ready(${newest})`;
    },
  });
