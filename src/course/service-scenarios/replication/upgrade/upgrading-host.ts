import type { ErasedModule } from "../../../../model/index.ts";
import type { Host, HostIO } from "../../../../service/replication/apply/host-options.ts";
import type { SnapshotChunk } from "../../../../service/replication/apply/service-snapshot.ts";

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
  const isNewer = ({ incoming }: Upgrading, chunk: SnapshotChunk): boolean =>
    (chunk.kind === "service" ? chunk : incoming!).version > versionFrom;
  const handlerOf =
    (name: string) =>
    (state: object, io: object, ...args: readonly unknown[]): void => {
      const s = state as Upgrading;
      const needsNew = !s.isUpgraded && name === "restore" && isNewer(s, args[2] as SnapshotChunk);
      (s.isUpgraded || needsNew ? to : from).upon["request"]![name]!(s, io, ...args);
      // Until the snapshot is complete, the state is still that of the old version.
      if (needsNew && s.incoming === null) upgrade(s, io as HostIO);
    };
  return {
    ...from,
    init: (site) => ({ ...from.init(site), isUpgraded: false }),
    start(s, io) {
      if ((io as HostIO).incarnation > 0) upgrade(Object.assign(s as Upgrading, to.init(io as HostIO)), io as HostIO);
    },
    upon: { request: Object.fromEntries(Object.keys(from.upon["request"]!).map((name) => [name, handlerOf(name)])) },
  };
};
