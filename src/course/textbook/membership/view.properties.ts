import { describe, type EventId, equal, type NodeId, perNode } from "../../../model/index.ts";
import { type AnyProperty, processNames, property } from "../../../tools/checkers/index.ts";

type ViewArguments = readonly [id: number, members: readonly NodeId[]];

const viewText = ([id, members]: ViewArguments): string => `view ${id} {${processNames(...members)}}`;
const installs = (node: NodeId, view: ViewArguments): string =>
  `process ${processNames(node)} installs ${viewText(view)}`;

const viewMonotonicity = (id: string): AnyProperty =>
  property<ViewArguments[]>({
    id,
    name: "Monotonicity",
    kind: "safety",
    text: "Each view of a process has a higher number than the one before, and a proper subset of its members.",
    init: ({ nodes }) => perNode(nodes, () => [0, nodes]),
    on(views, { name, node, args, event }, report) {
      if (name !== "view") return;
      report.premise();
      const before = views[node]!;
      const after = args as ViewArguments;
      const shrinks = after[1].length < before[1].length && after[1].every((member) => before[1].includes(member));
      if (after[0] <= before[0] || !shrinks)
        report.violated(`${installs(node, after)} after ${viewText(before)}`, event);
      views[node] = after;
    },
  });

const viewAgreement = (id: string): AnyProperty =>
  property<Map<number, { readonly node: NodeId; readonly view: ViewArguments; readonly event: EventId }>>({
    id,
    name: "Uniform agreement",
    kind: "safety",
    text: "Views with the same number have the same members at all processes.",
    init: () => new Map(),
    on(firsts, { name, node, args, event }, report) {
      if (name !== "view") return;
      const view = args as ViewArguments;
      const first = firsts.get(view[0]);
      if (first === undefined) return void firsts.set(view[0], { node, view, event });
      report.premise();
      if (!equal(first.view, view))
        report.violated(`${installs(first.node, first.view)}, but ${installs(node, view)}`, first.event, event);
    },
  });

const viewCompleteness = (id: string): AnyProperty =>
  property<(readonly NodeId[])[]>({
    id,
    name: "Completeness",
    kind: "liveness",
    text: "If a process crashes, every correct process eventually installs a view without it.",
    init: ({ nodes }) => perNode(nodes, () => nodes),
    on(members, { kind, name, node, args }, report) {
      if (kind === "crash") report.premise();
      if (name === "view") members[node] = (args as ViewArguments)[1];
    },
    pending(members, { correct }) {
      for (const node of correct) {
        const crashed = members[node]!.find((member) => !correct.includes(member));
        if (crashed !== undefined) return `process ${crashed} has crashed, but stays in the view of process ${node}`;
      }
      return null;
    },
  });

const viewAccuracy = (id: string): AnyProperty =>
  property<Set<NodeId>>({
    id,
    name: "Accuracy",
    kind: "safety",
    text: "A view excludes only processes that have crashed.",
    init: ({ nodes }) => new Set(nodes),
    on(alive, { kind, name, node, args, event }, report) {
      if (kind === "crash") alive.delete(node);
      if (name !== "view") return;
      report.premise();
      const view = args as ViewArguments;
      const excluded = [...alive].find((other) => !view[1].includes(other));
      if (excluded !== undefined)
        report.violated(`${installs(node, view)}, although ${processNames(excluded)} is alive`, event);
    },
  });

/**
 * Monotonicity, uniform agreement, completeness and accuracy: `GM1` to `GM4`. Cachin, Guerraoui, Rodrigues 2011,
 * section 6.7.
 */
export const groupMembershipProperties = (): readonly AnyProperty[] => [
  viewMonotonicity("GM1"),
  viewAgreement("GM2"),
  viewCompleteness("GM3"),
  viewAccuracy("GM4"),
];

const deliveryText = ([origin, message]: readonly unknown[]): string =>
  `${describe(message, 10_000)} of process ${origin as NodeId}`;

/**
 * VS5: a message is delivered in the view in which it was sent. Its sender delivers it first, so the first delivery
 * shows that view.
 */
export const viewInclusion = (id: string): AnyProperty =>
  property<{
    readonly views: number[];
    readonly sent: Map<string, { readonly view: number; readonly event: EventId }>;
  }>({
    id,
    name: "View inclusion",
    kind: "safety",
    text: "A message is delivered in the view in which it was sent.",
    init: ({ nodes }) => ({ views: perNode(nodes, () => 0), sent: new Map() }),
    on({ views, sent }, { name, node, args, event }, report) {
      if (name === "view") views[node] = args[0] as number;
      if (name !== "deliver") return;
      const message = deliveryText(args);
      const view = views[node]!;
      const first = sent.get(message);
      if (first === undefined) return void sent.set(message, { view, event });
      report.premise();
      if (first.view !== view)
        report.violated(
          `process ${node} delivers ${message} in view ${view}, but it was sent in view ${first.view}`,
          first.event,
          event,
        );
    },
  });

interface EndOfView {
  readonly node: NodeId;
  readonly messages: readonly string[];
  readonly event: EventId;
}

/** VS6: what Birman and Joseph call virtual synchrony. */
export const sameMessagesInView = (id: string): AnyProperty =>
  property<{ readonly delivered: string[][]; readonly firsts: Map<number, EndOfView> }>({
    id,
    name: "Same messages",
    kind: "safety",
    text: "The members of a new view have delivered the same messages in the view before it.",
    init: ({ nodes }) => ({ delivered: perNode(nodes, () => []), firsts: new Map() }),
    on({ delivered, firsts }, { name, node, args, event }, report) {
      if (name === "deliver") delivered[node]!.push(deliveryText(args));
      const [view, members] = args as ViewArguments;
      if (name !== "view" || !members.includes(node)) return;
      const own = { node, messages: delivered[node]!.splice(0), event };
      const first = firsts.get(view);
      if (first === undefined) return void firsts.set(view, own);
      report.premise();
      const [more, fewer] = own.messages.length > first.messages.length ? [own, first] : [first, own];
      const missed = more.messages.find((message) => !fewer.messages.includes(message));
      if (missed !== undefined)
        report.violated(
          `process ${more.node} delivers ${missed} before view ${view}, but process ${fewer.node} does not`,
          first.event,
          event,
        );
    },
  });
