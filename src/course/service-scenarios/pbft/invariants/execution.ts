import { hashPlain53, type NodeId } from "../../../../model/index.ts";
import { type AnyProperty, type Inspection, property } from "../../../../tools/checkers/properties/property.ts";
import { operationTermination } from "../../../textbook/registers/properties.ts";
import { forChanged, type Group, replicaPath } from "./group.ts";

/** A state that a replica has reached. */
interface Reached {
  readonly node: NodeId;
  readonly sequence: number;
  readonly digest: number;
  /** The end of the replica's log at that time. */
  readonly logEnd: number;
}

const endOf = (log: ReturnType<Inspection["log"]>): number => (log?.first ?? 0) + (log?.entries.length ?? 0);

/**
 * Agreement. A replica counts its own commit before its certificate is durable, but its replies wait for the disk. So a
 * state is only tentative until the log entries that led to it are durable. Until then, a crash may undo the state, and
 * no other process has seen it.
 */
export const sameStateAtSequence = (group: Group): AnyProperty =>
  property<{ readonly durable: Map<number, Reached>; tentative: readonly Reached[]; readonly executed: number[] }>({
    id: "PBFT1",
    kind: "safety",
    text: "Correct replicas that executed requests up to the same sequence number have the same state.",
    init: ({ nodes }) => ({ durable: new Map(), tentative: [], executed: nodes.map(() => 0) }),
    on(memory, { kind, node }) {
      if (kind !== "crash") return;
      memory.tentative = memory.tentative.filter((one) => one.node !== node);
      memory.executed[node] = 0;
    },
    inspect: (memory, look, report) =>
      forChanged(group, look, ({ executed: sequence, replicated }, node) => {
        const { durable, executed } = memory;
        if (sequence !== executed[node]) {
          executed[node] = sequence;
          const reached = {
            node,
            sequence,
            digest: hashPlain53(replicated),
            logEnd: endOf(look.log(node, replicaPath, "log")),
          };
          const known = [
            durable.get(sequence) ?? [],
            memory.tentative.filter((one) => one.sequence === sequence),
          ].flat();
          if (known.length > 0) report.premise();
          const other = known.find(({ digest }) => digest !== reached.digest);
          if (other !== undefined)
            report.violated(
              `processes ${other.node} and ${node} have different states after sequence number ${sequence}`,
              look.event,
            );
          memory.tentative = [...memory.tentative, reached];
        }
        if (!memory.tentative.some((one) => one.node === node)) return;
        const durableEnd = endOf(look.durableLog?.(node, replicaPath, "log"));
        const isDurable = (one: Reached): boolean => one.node === node && one.logEnd <= durableEnd;
        for (const one of memory.tentative.filter(isDurable)) durable.set(one.sequence, one);
        memory.tentative = memory.tentative.filter((one) => !isDurable(one));
      }),
  });

/**
 * PBFT10: integrity. It needs an application that lists the values written to it, and clients that write each value
 * once.
 */
export const executedOnce = (group: Group): AnyProperty =>
  property<{ readonly invoked: Set<string>; readonly checked: number[]; hasEvicted: boolean }>({
    id: "PBFT10",
    name: "Integrity",
    kind: "safety",
    text: "A correct replica executes a write only if a client invoked it, and at most once. Only a client that was dropped goes without a result.",
    init: ({ nodes }) => ({ invoked: new Set(), checked: nodes.map(() => 0), hasEvicted: false }),
    on({ invoked, hasEvicted }, { kind, name, args, node, event }, report) {
      if (kind === "indication" && name === "forgotten" && !hasEvicted)
        report.violated(`process ${node} gets no result, although no replica has dropped a client`, event);
      const { value } = (kind === "request" && name === "invoke" ? args[0] : {}) as { readonly value?: string };
      if (value !== undefined) invoked.add(value);
    },
    inspect: (memory, look, report) =>
      forChanged(group, look, (s, node) => {
        const { invoked, checked } = memory;
        memory.hasEvicted ||= s.replicated.forgotten > 0;
        const { written } = s.replicated.application as { readonly written: readonly string[] };
        for (let at = checked[node]!; at < written.length; at++) {
          const value = written[at]!;
          report.premise();
          if (!invoked.has(value))
            report.violated(`process ${node} writes ${value}, which no client invoked`, look.event);
          else if (written.indexOf(value) < at) report.violated(`process ${node} writes ${value} twice`, look.event);
        }
        checked[node] = written.length;
      }),
  });

/** Termination. An operation also counts as ended if the replicas answer that they have dropped its client. */
export const termination = (): AnyProperty => {
  const returns = operationTermination("PBFT2", { invoke: "returned" });
  return {
    ...returns,
    on: (s, event, report) =>
      returns.on!(s, event.name === "forgotten" ? { ...event, name: "returned" } : event, report),
  };
};

/**
 * Every correct replica catches up. Clients need only f + 1 replicas, so their progress would not reveal that the other
 * replicas are left behind.
 */
export const catchUp = (group: Group): AnyProperty =>
  property<{ readonly executed: Map<NodeId, number> }>({
    id: "PBFT11",
    name: "Catch-up",
    kind: "liveness",
    text: "Every correct replica eventually executes as far as any other.",
    init: () => ({ executed: new Map() }),
    inspect: ({ executed }, look, report) =>
      forChanged(group, look, (s, node) => {
        if (s.executed > (executed.get(node) ?? 0)) report.premise();
        executed.set(node, s.executed);
      }),
    pending({ executed }, { correct }) {
      const replicas = [...executed].filter(([node]) => correct.includes(node));
      const highest = Math.max(...replicas.map(([, sequence]) => sequence));
      const late = replicas.find(([, sequence]) => sequence < highest);
      return late === undefined ? null : `process ${late[0]} never executes sequence number ${late[1] + 1}`;
    },
  });
