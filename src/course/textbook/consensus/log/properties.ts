import { describe, equal, type NodeId, perNode, type SystemModel } from "../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../tools/checkers/properties/property.ts";

const commits = ({ kind, name }: PropertyEvent): boolean => kind === "indication" && name === "committed";
const proposes = ({ kind, name }: PropertyEvent): boolean => kind === "request" && name === "propose";
const entryOf = ({ args }: PropertyEvent) => ({ index: args[0] as number, command: args[1] });
const textOf = (command: unknown): string => (command === null ? "a no-op" : describe(command, 60));

const agreement = (): AnyProperty =>
  property<{ readonly first: Map<number, { node: NodeId; command: unknown; event: number }> }>({
    id: "LOG1",
    name: "Agreement",
    kind: "safety",
    text: "No two different entries are committed at one index, not even by replicas that crash later.",
    init: () => ({ first: new Map() }),
    on(s, event, report) {
      if (!commits(event)) return;
      const { index, command } = entryOf(event);
      const first = s.first.get(index);
      if (first === undefined) return void s.first.set(index, { node: event.node, command, event: event.event });
      report.premise();
      if (!equal(first.command, command))
        report.violated(
          `at index ${index}, process ${first.node} commits ${textOf(first.command)} and process ${event.node} commits ${textOf(command)}`,
          first.event,
          event.event,
        );
    },
  });

const order = (): AnyProperty =>
  property<{ readonly last: number[] }>({
    id: "LOG2",
    name: "Log order",
    kind: "safety",
    text: "After each start, a replica commits the indexes 1, 2, 3 … without gaps or repetitions.",
    init: ({ nodes }) => ({ last: perNode(nodes, () => 0) }),
    on({ last }, event, report) {
      const { node } = event;
      if (event.kind === "crash") last[node] = 0;
      if (!commits(event)) return;
      report.premise();
      const { index } = entryOf(event);
      if (index !== last[node]! + 1)
        report.violated(`process ${node} commits index ${index} when ${last[node]! + 1} is next`, event.event);
      last[node] = index;
    },
  });

const validity = (): AnyProperty =>
  property<{ readonly proposed: unknown[] }>({
    id: "LOG3",
    name: "Validity",
    kind: "safety",
    text: "Every committed entry is a proposed command or a no-op.",
    init: () => ({ proposed: [] }),
    on({ proposed }, event, report) {
      if (proposes(event)) proposed.push(event.args[0]);
      const { command } = entryOf(event);
      if (!commits(event) || command === null) return;
      report.premise();
      if (!proposed.some((one) => equal(one, command)))
        report.violated(`process ${event.node} commits ${textOf(command)}, which was never proposed`, event.event);
    },
  });

const progress = (): AnyProperty =>
  property<{ proposals: { node: NodeId; command: unknown }[]; readonly committed: unknown[] }>({
    id: "LOG4",
    name: "Progress",
    kind: "liveness",
    text: "A proposed command is eventually committed, unless its proposer crashes.",
    init: () => ({ proposals: [], committed: [] }),
    on(s, event, report) {
      if (event.kind === "crash") s.proposals = s.proposals.filter(({ node }) => node !== event.node);
      if (commits(event) && event.args[1] !== null) s.committed.push(event.args[1]);
      if (!proposes(event)) return;
      report.premise();
      s.proposals.push({ node: event.node, command: event.args[0] });
    },
    pending({ proposals, committed }, { correct }) {
      const late = proposals.find(
        ({ node, command }) => correct.includes(node) && !committed.some((one) => equal(one, command)),
      );
      return late === undefined
        ? null
        : `process ${late.node} proposed ${textOf(late.command)}, which is never committed`;
    },
  });

const catchUp = (): AnyProperty =>
  property<{ readonly last: number[]; readonly proposed: unknown[]; highest: number }>({
    id: "LOG5",
    name: "Catch-up",
    kind: "liveness",
    text: "If a replica commits a proposed command, every correct replica eventually commits that index.",
    init: ({ nodes }) => ({ last: perNode(nodes, () => 0), proposed: [], highest: 0 }),
    on(s, event, report) {
      if (proposes(event)) s.proposed.push(event.args[0]);
      if (event.kind === "crash") s.last[event.node] = 0;
      if (!commits(event)) return;
      const { index, command } = entryOf(event);
      s.last[event.node] = index;
      // Count only proposed commands. No-ops and a liar's commands may be committed forever, so some replica always
      // lags behind the newest entry.
      const at = s.proposed.findIndex((one) => equal(one, command));
      if (at < 0) return;
      s.proposed.splice(at, 1);
      report.premise();
      s.highest = Math.max(s.highest, index);
    },
    pending({ last, highest }, { correct }) {
      const node = correct.find((one) => last[one]! < highest);
      return node === undefined ? null : `process ${node} never learns that index ${last[node]! + 1} is committed`;
    },
  });

/**
 * LOG1–LOG5: what every `CommandLog` promises through a `retryingProposer`. Where replicas may lie, validity is left out:
 * a liar may propose any command.
 */
export const commandLogProperties = ({ nodes }: Pick<SystemModel, "nodes">): readonly AnyProperty[] => [
  agreement(),
  order(),
  ...(nodes === "byzantine" ? [] : [validity()]),
  progress(),
  catchUp(),
];
