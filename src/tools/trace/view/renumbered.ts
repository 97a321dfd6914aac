import type { NodeId, Trace } from "../../../model/index.ts";

/** The diagram numbers processes from 0. Real clusters have other ids. */
export const renumbered = (trace: Trace): Trace => {
  const { nodes } = trace.header;
  if (nodes.every(({ id }, row) => id === row)) return trace;
  const rows = new Map<NodeId | undefined, NodeId>(nodes.map(({ id }, row) => [id, row]));
  const sides = (data: unknown): unknown => {
    const { left, right } = (data ?? {}) as { readonly [field: string]: unknown };
    if (!Array.isArray(left) || !Array.isArray(right)) return data;
    return { ...(data as object), left: left.map((id) => rows.get(id)), right: right.map((id) => rows.get(id)) };
  };
  return {
    header: { ...trace.header, nodes: nodes.map(({ id, name, idInData = id }, row) => ({ id: row, name, idInData })) },
    events: trace.events.map((event) => ({
      ...event,
      node: rows.get(event.node),
      peer: rows.get(event.peer),
      data: event.kind === "fault" ? sides(event.data) : event.data,
    })),
  };
};
