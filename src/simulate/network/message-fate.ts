import type { Edit, Message } from "../../model/index.ts";

/** What a script decides about one message, instead of the choices of the run. */
export type MessageFate =
  | { readonly kind: "never arrives" }
  /** It is neither lost nor copied, and arrives so many microseconds after it was sent. */
  | { readonly kind: "arrives"; readonly afterUs: number }
  /** The choices of the run decide as usual, and a copy arrives so many microseconds after the message was sent. */
  | { readonly kind: "arrives twice"; readonly afterUs: number };

/** The message that a link carries after `order` others. */
export type CarriedMessage = Pick<Message, "from" | "to" | "order">;

/** Name of the forced decision. It is in released replay strings, where 1 says that a message never arrives. */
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

/** The fate that the value of an edit means; null if nothing was decided. */
export const fateOf = (value: number): MessageFate | null => {
  if (value === 0) return null;
  if (value === 1) return { kind: "never arrives" };
  return value > 1 ? { kind: "arrives", afterUs: value - 2 } : { kind: "arrives twice", afterUs: -1 - value };
};

/** The edit that decides the fate of a message in a run with so many processes. */
export const fateEdit = ({ from, to, order }: CarriedMessage, processes: number, fate: MessageFate): Edit => ({
  name: fateDecision,
  which: from * processes + to,
  count: order,
  value: numberOf(fate),
});
