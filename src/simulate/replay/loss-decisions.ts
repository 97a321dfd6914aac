import type { Edit, NodeId } from "../../model/index.ts";

/** A message, by its sender, its receiver and the number of earlier messages between them. */
type Sent = readonly [from: NodeId, to: NodeId, earlier: number];

const decisionsOf = (name: string, processes: number, messages: readonly Sent[]): readonly Edit[] =>
  messages.map(([from, to, count]) => ({ name, which: from * processes + to, count, value: 1 }));

/** The decisions with which a fair-loss network loses these messages. Without them, they would stay in transit. */
export const losses = (processes: number, ...messages: readonly Sent[]): readonly Edit[] =>
  decisionsOf("loss", processes, messages);

/** A reliable network loses only messages whose sender has crashed, at the step that would receive them. */
export const lossesWithSender = (processes: number, ...messages: readonly Sent[]): readonly Edit[] =>
  decisionsOf("lost with its sender", processes, messages);
