import type { NodeId, Trace, TraceEvent } from "../../../model/index.ts";

/** The oldest write that is not durable after these events of one process. */
const oldestUnsynced = (own: readonly TraceEvent[]): TraceEvent | undefined => {
  let unsynced: TraceEvent[] = [];
  let position = 0;
  for (const event of own) {
    if (event.kind === "crash") unsynced = [];
    if (event.kind !== "disk") continue;
    if (event.name === "write") unsynced.push(event);
    else {
      const synced = Number(event.data);
      unsynced = unsynced.slice(synced - position || 0);
      position = synced;
    }
  }
  return unsynced[0];
};

/** A write to a full disk that has taken longer than this waits for space. */
const syncMsMax = 500;

/** The write of a process that still waits for disk space at the end of the run. */
export const waitingWriteOf = ({ events }: Trace, process: NodeId): TraceEvent | undefined => {
  const own = events.filter(({ node }) => node === process);
  const stuck = oldestUnsynced(own);
  const isFull = own.findLast(({ name }) => name?.startsWith("disk-stays-full"))?.name?.endsWith(" end") === false;
  return isFull && stuck !== undefined && events.at(-1)!.at - stuck.at > syncMsMax ? stuck : undefined;
};

/** A note before each write that waits for space, which gives its step a row. */
export const waitingNotes = (trace: Trace): readonly TraceEvent[] =>
  trace.header.nodes.flatMap(({ id: node }) => {
    const write = waitingWriteOf(trace, node);
    return write === undefined
      ? []
      : { id: write.id - 0.125, kind: "note", node, at: write.at, name: "a write waits for disk space" };
  });
