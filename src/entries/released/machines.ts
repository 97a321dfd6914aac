/*
 * Names that 0.1.0 exported from `quorate/machines`. They keep working, and the documentation leaves them out. The
 * build marks each name as deprecated, with the notice above its list.
 */

/** @deprecated Internal to quorate. Use `replicatedService` or `serviceClient` from `quorate/machines`. */

// biome-ignore format: one name a line would take pages
export {
  type Admission, type Answered, admit, type ClientSession, type ClientSessions, type CommandEnd, type CommandRun,
  clientDoor, commandsOf, copySessions, type Difference, type End, type Entry, enterSession, expireSessions,
  type HashReport, type HashReports, type HostedMachine, type HostRules, hashOf, hashOrFault, isHashedAt,
  type MachineHostOptions, machineHost, noReports, openSession, ownHash, peerHash, type Refused, type Remembered,
  type ReplicaDesk, type RunEnd, type SnapshotChunk, serviceReplica, slicingOf, type ToClient, type ToReplica,
  wrappedMachine,
} from "../../service/replication/index.ts";

/** @deprecated Internal to quorate. Use `keyValueMachine` or `bytesOf` from `quorate/machines`. */

// biome-ignore format: one name a line would take pages
export {
  arrayOf, copyOfBytes, isBytes, type LeafValues, type Sums, type TreeNode,
} from "../../service/store/index.ts";
