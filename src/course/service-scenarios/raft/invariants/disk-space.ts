import type { NodeId } from "../../../../model/index.ts";
import { type AnyProperty, property, type RunSite } from "../../../../tools/checkers/index.ts";
import { steppedOf } from "../../../textbook/consensus/invariants/stepped.setup.ts";
import type { Server } from "../../../textbook/consensus/raft/invariants/server-view.setup.ts";

/** What a server knows about the disks of the others. `noSpace` is null while its own disk has space. */
interface SeekingServer extends Server {
  readonly noSpace: {
    readonly replies: readonly { readonly node: NodeId; readonly hasSpace: boolean }[];
  } | null;
}

/** The time in milliseconds since which a condition has held, or null while it does not hold. */
type Since = number | null;

interface Memory {
  readonly nodes: readonly NodeId[];
  readonly fullSince: Since[];
  readonly leading: { term: number; since: Since }[];
}

/**
 * A voter that reports free disk space really has some. A leader without space hands over to such a voter. If voters
 * with full disks also reported space, the leadership would circle among them, and nothing would be written meanwhile.
 */
export const spaceIsTrue = (path: string): AnyProperty =>
  property<Memory>({
    id: "SpaceIsTrue",
    kind: "safety",
    text: "If a leader believes that a voter's disk has space, that disk has had space at some time since the election.",
    init: ({ nodes }: RunSite) => ({
      nodes,
      fullSince: nodes.map(() => null),
      leading: nodes.map(() => ({ term: 0, since: null })),
    }),
    on({ fullSince, leading }, { kind, node }) {
      if (kind !== "crash") return;
      fullSince[node] = null;
      leading[node] = { term: 0, since: null };
    },
    inspect({ nodes, fullSince, leading }, look, report) {
      for (const node of steppedOf(look, nodes)) {
        const server = look.state(node, path) as SeekingServer | undefined;
        if (server === undefined) continue;
        const { noSpace, role, currentTerm } = server;
        fullSince[node] = noSpace === null ? null : (fullSince[node] ?? look.at);
        if (role !== "leader") leading[node] = { term: 0, since: null };
        else if (leading[node]!.term !== currentTerm) leading[node] = { term: currentTerm, since: look.at };
        const { since } = leading[node]!;
        if (noSpace === null || since === null) continue;
        for (const reply of noSpace.replies) {
          report.premise();
          const full = fullSince[reply.node] ?? null;
          if (reply.hasSpace && full !== null && full < since)
            report.violated(
              `process ${node}, elected at ${since} ms, learns that process ${reply.node} has disk space, and its disk has been full since ${full} ms`,
              look.event,
            );
        }
      }
    },
  });
