import type { Edit, Message } from "../../../model/index.ts";

/** Overrides the network's random decisions for one message. */
export type MessageFate =
  | { readonly kind: "never arrives" }
  /** It arrives exactly once, `afterUs` microseconds after it was sent. */
  | { readonly kind: "arrives"; readonly afterUs: number }
  /** It is handled as usual, and a duplicate arrives `afterUs` microseconds after it was sent. */
  | { readonly kind: "arrives twice"; readonly afterUs: number };

/** Identifies a message by its link and its sequence number on that link. */
export type CarriedMessage = Pick<Message, "from" | "to" | "order">;

/** Name of the decision that encodes a fate. Replay strings contain it, so neither it nor the encoding may change. */
export const fateDecision = "never";

const numberOf = (fate: MessageFate): number => {
  switch (fate.kind) {
    case "never arrives":
      return 1;
    case "arrives":
      return fate.afterUs + 2;
    case "arrives twice":
      return -1 - fate.afterUs;
  }
};

/** Decodes the value of an edit. Returns null for 0, which overrides nothing. */
export const fateOf = (value: number): MessageFate | null => {
  if (value === 0) return null;
  if (value === 1) return { kind: "never arrives" };
  return value > 1 ? { kind: "arrives", afterUs: value - 2 } : { kind: "arrives twice", afterUs: -1 - value };
};

/** The edit that imposes a fate on a message. `processes` is the number of processes in the run. */
export const fateEdit = ({ from, to, order }: CarriedMessage, processes: number, fate: MessageFate): Edit => ({
  name: fateDecision,
  which: from * processes + to,
  count: order,
  value: numberOf(fate),
});
