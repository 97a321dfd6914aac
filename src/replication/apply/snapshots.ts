import { assert } from "../../model/index.ts";
import { heldPosition, wakeQueries } from "./answers.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";
import {
  addChunk,
  beginRestore,
  type IncomingSnapshot,
  nextChunk,
  type SnapshotChunk,
  takeSnapshot,
} from "./service-snapshot.ts";

export const beginSnapshot = (s: Host, { rules, slicing }: Settings): void => {
  s.taking = takeSnapshot({ ...s, sessions: rules.kept(s.sessions) }, s.index, slicing);
};

/** Emits the next chunk of the snapshot in progress. */
export const sliceSnapshot = (s: Host, io: HostIO, { machine, slicing }: Settings): void => {
  const { taking } = s;
  if (taking === null) return;
  const { index, number } = taking;
  const { chunk, isLast } = nextChunk(taking, slicing, machine);
  if (isLast) s.taking = null;
  io.up.sliced(index, number, chunk, isLast);
};

/** Replaces the state by a completely restored snapshot. */
const installSnapshot = (
  s: Host,
  io: HostIO,
  { machine }: Settings,
  index: number,
  { data, sessions, addresses, timeMs, timeline }: IncomingSnapshot<unknown, unknown>,
): void => {
  s.data = data;
  s.sessions = sessions;
  s.addresses = addresses;
  s.timeMs = timeMs;
  s.timeline = timeline;
  s.index = index;
  s.lastHash = null;
  s.incoming = null;
  io.mark("a restored snapshot");
  io.up.restored(index, timeMs);
  if (machine.dueMs !== undefined) io.up.due(machine.dueMs(data));
  io.up.addresses(new Map(addresses));
};

/** Restores one chunk of a snapshot. */
export const restoreChunk = (
  s: Host,
  io: HostIO,
  settings: Settings,
  index: number,
  chunk: SnapshotChunk,
  isLast: boolean,
): void => {
  const { machine, slicing, rules } = settings;
  s.taking = null;
  if (chunk.kind === "service") s.incoming = beginRestore(chunk, machine, rules.restoredInto(machine.init(), s.data));
  assert(s.incoming !== null, "a snapshot starts with its header");
  if (chunk.kind !== "service") addChunk(s.incoming, chunk, slicing);
  if (!isLast) return;
  assert(index >= s.index, "a snapshot never takes the state back");
  const position = heldPosition(s, settings);
  installSnapshot(s, io, settings, index, s.incoming);
  wakeQueries(s, io, settings, position);
};
