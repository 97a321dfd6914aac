import type { Edit, NodeId } from "../../../model/index.ts";

/**
 * Identifies a message by its sender, its receiver, and the number of earlier messages from that sender to that
 * receiver.
 */
type Sent = readonly [from: NodeId, to: NodeId, earlier: number];

const decisionsOf = (name: string, processes: number, messages: readonly Sent[]): readonly Edit[] =>
  messages.map(([from, to, count]) => ({ name, which: from * processes + to, count, value: 1 }));

/**
 * The decisions that make a fair-loss network lose the given messages. Without these decisions, the messages would just
 * stay in transit.
 */
export const losses = (processes: number, ...messages: readonly Sent[]): readonly Edit[] =>
  decisionsOf("loss", processes, messages);

/**
 * The decisions that make a reliable network lose the given messages. Each message's sender must have crashed. The loss
 * happens at the step that would deliver the message.
 */
export const lossesWithSender = (processes: number, ...messages: readonly Sent[]): readonly Edit[] =>
  decisionsOf("lost with its sender", processes, messages);
