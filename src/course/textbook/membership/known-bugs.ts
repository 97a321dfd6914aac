import type { Mutant } from "../../../tools/simulator/index.ts";
import type { GroupMembershipRules } from "./group-membership.ts";
import type { SwimRules } from "./swim-types.ts";
import type { ViewSynchronyRules } from "./view-synchrony.ts";

/** Known bugs of membership protocols. */
export const membershipMutants: readonly Mutant[] = [
  {
    id: "swim/no-incarnation",
    scenario: "membership/swim",
    change: "A member refutes a rumor without raising its incarnation number, so it stays dead forever.",
    rules: { refutingIncarnation: (rumored) => rumored } satisfies Partial<SwimRules>,
    parameters: { n: 2 },
    violates: ["SW3"],
  },
  {
    id: "swim/last-rumor-wins",
    scenario: "membership/gossip",
    change: "Within an incarnation, the rumor that arrives last wins.",
    rules: {
      overrides: (ahead, statusesAhead) => ahead > 0 || (ahead === 0 && statusesAhead !== 0),
    } satisfies Partial<SwimRules>,
    violates: ["SW4"],
  },
  {
    id: "swim/never-contacts-the-dead",
    scenario: "membership/swim",
    change: "A process never contacts a member that it has declared dead, so a partition never heals.",
    rules: { syncsWith: (status) => status !== "left" && status !== "dead" } satisfies Partial<SwimRules>,
    parameters: { n: 2 },
    violates: ["SW3"],
  },
  {
    id: "views/edits-decided-view",
    scenario: "membership/group",
    change: "A process removes further crashed members from the decided view on its own.",
    rules: {
      installedMembers: (decided, crashed) => decided.filter((node) => !crashed.includes(node)),
    } satisfies Partial<GroupMembershipRules>,
    violates: ["GM2"],
  },
  {
    id: "views/delivers-in-wrong-view",
    scenario: "membership/view-synchrony",
    change: "A process delivers a message of the next view before it has installed that view.",
    rules: { isViewReached: () => true } satisfies Partial<ViewSynchronyRules>,
    violates: ["VS5"],
  },
  {
    id: "views/sends-after-flush",
    scenario: "membership/view-synchrony",
    change: "A process keeps sending in the old view after its flush.",
    rules: { maySendInView: () => true } satisfies Partial<ViewSynchronyRules>,
    violates: ["VS6"],
  },
  {
    id: "views/skips-flushed-messages",
    scenario: "membership/view-synchrony",
    change: "A process installs a view without delivering the messages that it missed in the old one.",
    rules: { completesOldView: () => false } satisfies Partial<ViewSynchronyRules>,
    violates: ["VS6"],
  },
];
