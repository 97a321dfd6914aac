import type { NodeId, Port } from "../../../model/index.ts";

/** A list that only grows: a read shows every lost, repeated or reordered update. One operation is pending at a time. */
export interface ReplicatedList extends Port {
  readonly requests: {
    /** Adds an item at the end. */
    readonly append: (item: string) => void;
    /** Asks for all items. */
    readonly read: () => void;
  };
  readonly indications: {
    /** The item is in the list. */
    readonly appendReturn: () => void;
    /** The items, oldest first. */
    readonly readReturn: (items: readonly string[]) => void;
  };
}

/** Identifies a request, so that a server recognizes a retry. */
export interface ListRequestId {
  readonly clientId: NodeId;
  readonly number: number;
}

/** A request that changes the list. */
export type ListUpdate = { readonly kind: "append"; readonly item: string } & ListRequestId;

/** A request of a client. */
export type ListRequest = ListUpdate | ({ readonly kind: "read" } & ListRequestId);

/** The reply to a request. Only the reply to a read has items. */
export interface ListReply {
  readonly kind: "reply";
  readonly number: number;
  readonly items?: readonly string[];
}

/** Whether two ids name the same request. */
export const isSameRequest = (a: ListRequestId, b: ListRequestId): boolean =>
  a.clientId === b.clientId && a.number === b.number;

/** The reply of a server that has applied these updates. */
export const replyTo = ({ kind, number }: ListRequest, history: readonly ListUpdate[]): ListReply =>
  kind === "read" ? { kind: "reply", number, items: history.map(({ item }) => item) } : { kind: "reply", number };
