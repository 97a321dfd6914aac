import type { Many, Module, NodeId, Port } from "../../../model/index.ts";
import type { Consensus } from "../consensus/consensus.ts";
import type { PerfectFailureDetector } from "../detectors/failure-detector.ts";

/** Group membership: all processes install the same sequence of views (GM1 to GM4). View 0 has all processes. */
export interface GroupMembership extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** Installs the next view. */
    readonly view: (id: number, members: readonly NodeId[]) => void;
  };
}

/** The rule that a known bug changes. */
export interface GroupMembershipRules {
  /** The view is exactly what was decided, even if this process knows of a further crash by now. */
  readonly installedMembers: (decided: readonly NodeId[], crashed: readonly NodeId[]) => readonly NodeId[];
}

const groupMembershipRules: GroupMembershipRules = { installedMembers: (decided) => decided };

/**
 * Processes detect crashes in different orders, so one instance of uniform consensus decides each view.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, section 6.7, "Consensus-Based Group Membership".
 */
export const groupMembership = ({
  rules,
}: {
  readonly rules?: Partial<GroupMembershipRules>;
} = {}): Module<{
  provides: GroupMembership;
  uses: { detector: PerfectFailureDetector; consensus: Many<Consensus<readonly NodeId[]>> };
  state: {
    id: number;
    members: readonly NodeId[];
    crashed: NodeId[];
    hasProposed: boolean;
    decided: Map<number, readonly NodeId[]>;
  };
}> => {
  const { installedMembers } = { ...groupMembershipRules, ...rules };
  return {
    name: "group membership",
    source: "Cachin, Guerraoui, Rodrigues 2011, section 6.7",
    init: ({ nodes }) => ({ id: 0, members: [...nodes], crashed: [], hasProposed: false, decided: new Map() }),
    upon: {
      request: {},
      detector: {
        crash(s, _io, node) {
          s.crashed.push(node);
        },
      },
      consensus: {
        decide(s, _io, id, members) {
          s.decided.set(id, members);
        },
      },
    },
    whenever(s, io) {
      while (s.decided.has(s.id + 1)) {
        s.members = installedMembers(s.decided.get(++s.id)!, s.crashed);
        s.hasProposed = false;
        io.up.view(s.id, s.members);
      }
      const survivors = s.members.filter((node) => !s.crashed.includes(node));
      if (s.hasProposed || survivors.length === s.members.length) return;
      s.hasProposed = true;
      io.consensus(s.id + 1).propose(survivors);
    },
  };
};
