import { createHash } from "node:crypto";
import { isAccessRefusal } from "../../../../replication/access-control.ts";
import { etcdPaddingAfter } from "../../../../wire/snapshot-format.ts";
import type { SnapshotResponse } from "../../../../wire/snapshot-protocol.ts";
import type { Backend } from "../backend/backend.ts";
import type { Method } from "../service.ts";
import { canceled, ownStatus, type Status, statusOfRefusal } from "../statuses.ts";
import { etcdVersion } from "../version.ts";

/**
 * A snapshot that makes no progress for this long is aborted. A replica sends only a few snapshots at a time, and each
 * keeps an old state alive.
 */
const stallMsMax = 60_000;

const stalled = ownStatus("unavailable", `the snapshot has made no progress for ${stallMsMax / 1_000} s`);

const statusOfSnapshot = ({ why, detail }: SnapshotResponse & { readonly kind: "snapshot refused" }): Status => {
  if (isAccessRefusal(why)) return statusOfRefusal({ why });
  if (why === "busy") return ownStatus("resourceExhausted", "this replica sends too many snapshots: ask another one");
  if (why === "not ready") return ownStatus("unavailable", "this replica is still catching up: ask another one");
  return ownStatus("internal", `the snapshot failed: ${detail ?? why}`);
};

/** Sends a snapshot file of quorate, with the trailer that etcd's clients demand. */
export const snapshot =
  (backend: Backend): Method<"Snapshot"> =>
  (_request, output, call) =>
    new Promise<void>((resolve, reject) => {
      const handler = backend.handlerFor(call);
      const hash = createHash("sha256");
      const stall = setTimeout(() => call.abort(stalled), stallMsMax).unref();
      let sentBytes = 0;
      // The size is not known in advance. Clients only check whether `remaining_bytes` is 0.
      const send = (blob: Uint8Array, isLast: boolean): void =>
        output.send({ blob, remaining_bytes: isLast ? 0 : 1, version: etcdVersion.storage });
      const connection = handler.open(call.caller, (response) => {
        if (response.kind === "snapshot refused") return reject(statusOfSnapshot(response));
        if (response.kind !== "snapshot bytes") return;
        const { bytes, isLast } = response;
        stall.refresh();
        sentBytes += bytes.length;
        const blob = isLast ? Buffer.concat([bytes, etcdPaddingAfter(sentBytes)]) : bytes;
        hash.update(blob);
        send(blob, isLast);
        if (isLast) {
          send(hash.digest(), true);
          return resolve();
        }
        if (!output.isFull) return;
        handler.setKeepsUp(connection, false);
        void output.drained().then(() => call.isOver || handler.setKeepsUp(connection, true));
      });
      call.onEnd(() => {
        clearTimeout(stall);
        handler.close(connection);
        reject(canceled);
      });
      // As in etcd, a member without a majority can be saved too: that is when a snapshot is needed most.
      const consistency = backend.replica.hasLeader ? "linearizable" : "serializable";
      if (!call.isOver) handler.handle(connection, { kind: "save snapshot", consistency });
    });
