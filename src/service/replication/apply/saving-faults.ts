import { chunkFault, MachineStateError } from "../state-machine.ts";
import { attempt } from "./call-machine.ts";
import type { Host, HostIO, Settings } from "./host-options.ts";
import type { NextChunk } from "./service-snapshot.ts";

/**
 * Checks a chunk of a custom `slicing` or `checkpointing`. If the log or a connection met a value that is not plain data,
 * it could only stop the replica. @throws MachineStateError.
 */
export const checkedChunk = ({ machine }: Settings, next: NextChunk): NextChunk => {
  if (machine.slicing === undefined || next.chunk.kind !== "machine") return next;
  const fault = chunkFault(machine.name, next.chunk.chunk);
  if (fault !== undefined) throw new MachineStateError(fault);
  return next;
};

/** Runs one step of a snapshot. If the state can't be saved, abandons the snapshot and returns null. */
export const attemptSaving = <T>(s: Host, io: HostIO, settings: Settings, step: () => T): T | null => {
  const end = attempt(settings, step);
  if (end.kind === "value") return end.value;
  const { name } = settings.machine;
  s.savingFault =
    end.error instanceof MachineStateError ? end.why : `the machine "${name}" fails in a snapshot: ${end.why}`;
  s.taking = null;
  io.up.snapshotFailed!();
  return null;
};

/** Ends a snapshot whose chunks are complete. */
export const endSaving = (s: Host): void => {
  s.taking = null;
  delete s.savingFault;
};
