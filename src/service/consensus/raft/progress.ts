import { perNode } from "../../../model/index.ts";
import { membersOf } from "./configuration.ts";
import { configurationOfServer, lastLogIndex } from "./log.ts";
import type { Progress, RaftIO, RaftState } from "./raft-state.ts";
import type { LogIndex } from "./replicated-log.ts";

export const clearInflight = (progress: Progress): void => {
  progress.inflight.length = 0;
  progress.inflightBytes = 0;
};

/** Sends one message at a time from now on: messages in flight may be lost. */
export const probe = (progress: Progress, nextIndex: LogIndex): void => {
  progress.phase = "probe";
  progress.nextIndex = nextIndex;
  progress.awaits = false;
  progress.transfer = null;
  clearInflight(progress);
};

/** The logs match, so entries are sent without waiting for replies. */
export const replicate = (progress: Progress): void => {
  progress.phase = "replicate";
  progress.nextIndex = progress.matchIndex + 1;
  progress.awaits = false;
  progress.transfer = null;
};

/** Removes messages up to this index from the in-flight list, because they have arrived. */
export const freeInflight = (progress: Progress, index: LogIndex): void => {
  const { inflight } = progress;
  let freed = 0;
  while (freed < inflight.length && inflight[freed]!.lastIndex <= index) {
    progress.inflightBytes -= inflight[freed]!.bytes;
    freed++;
  }
  // Usually one reply confirms one message.
  if (freed === 1) inflight.shift();
  else if (freed > 1) inflight.splice(0, freed);
};

/** A leader tracks the progress of every member except itself, and of no other process. */
export const trackMembers = (s: RaftState, io: RaftIO): void => {
  const { leading } = s;
  if (leading === null) return;
  const members = membersOf(configurationOfServer(s));
  const before = leading.progress;
  leading.progress = perNode(members, (node) =>
    node === io.self || !members.includes(node)
      ? null
      : (before[node] ?? {
          node,
          phase: "probe",
          nextIndex: lastLogIndex(io) + 1,
          matchIndex: 0,
          awaits: false,
          // Counts as active until the leader has contacted it.
          isActive: true,
          heartbeatDue: true,
          commitSent: 0,
          roundSent: 0,
          roundAcknowledged: 0,
          inflight: [],
          inflightBytes: 0,
          transfer: null,
        }),
  );
};
