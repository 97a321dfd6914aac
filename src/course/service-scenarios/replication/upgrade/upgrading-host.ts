import type { ErasedModule } from "../../../../model/index.ts";
import type { Host, HostIO } from "../../../../service/replication/apply/host-options.ts";
import type { SnapshotChunk } from "../../../../service/replication/apply/service-snapshot.ts";
import { switchingModule } from "./switching-module.ts";

type Upgrading = Host & { isUpgraded: boolean };

/**
 * Hosts the old state machine until its replica restarts, and the new one from then on. A real replica exits when it
 * receives a snapshot of a newer version, and its operator upgrades it. Here it is upgraded on the spot.
 */
export const upgradingHost = (from: ErasedModule, to: ErasedModule, versionFrom: number): ErasedModule => {
  const upgrade = (s: Upgrading, io: HostIO): void => {
    s.isUpgraded = true;
    io.note("runs the new version");
  };
  const isRefused = ({
    version,
    transactions,
  }: {
    readonly version: number;
    readonly transactions?: unknown;
  }): boolean => version > versionFrom && transactions === undefined;
  const isNewer = ({ incoming }: Upgrading, chunk: SnapshotChunk): boolean =>
    isRefused(chunk.kind === "service" ? chunk : incoming!);
  const switching = switchingModule(from, to, (s) => (s as Upgrading).isUpgraded);
  const restoring =
    (name: string, chunkPosition: number) =>
    (state: object, io: object, ...args: readonly unknown[]): void => {
      const s = state as Upgrading;
      const needsNew = !s.isUpgraded && isNewer(s, args[chunkPosition] as SnapshotChunk);
      (needsNew ? to : switching).upon["request"]![name]!(s, io, ...args);
      // Until the snapshot is complete, the state is still that of the old version.
      if (needsNew && s.incoming === null) upgrade(s, io as HostIO);
    };
  const restores = { restore: restoring("restore", 2), restoreWithFiles: restoring("restoreWithFiles", 1) };
  return {
    ...switching,
    init: (site) => ({ ...from.init(site), isUpgraded: false }),
    start(s, io) {
      if ((io as HostIO).incarnation > 0) upgrade(Object.assign(s as Upgrading, to.init(io as HostIO)), io as HostIO);
    },
    upon: { ...switching.upon, request: { ...switching.upon["request"], ...restores } },
  };
};
