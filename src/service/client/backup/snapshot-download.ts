import type { NodeId } from "../../../model/index.ts";
import type { Address } from "../../host/index.ts";
import { isAccessRefusal } from "../../replication/access-control.ts";
import type { AccessRefusal, Consistency } from "../../replication/index.ts";
import { livenessCheckMs } from "../../wire/frame-socket.ts";
import type { SnapshotRequest, SnapshotResponse } from "../../wire/snapshot-protocol.ts";
import { accessRefusalTexts } from "../connection/refusal-text.ts";
import type { Connector, ReplicaLink } from "../connection/replica-link.ts";

/** The client stops reading from the replica once this many bytes are received and not yet consumed. */
const queuedBytesMax = 4_194_304;

type Refusal = SnapshotResponse & { readonly kind: "snapshot refused" };

/** One replica did not deliver a snapshot. */
export class DownloadError extends Error {
  override readonly name: string = "DownloadError";
  readonly code: "DOWNLOAD" = "DOWNLOAD";
  readonly member: NodeId;
  readonly why: Refusal["why"] | "broken";

  constructor(member: NodeId, why: DownloadError["why"], predicate: string) {
    super(`replica ${member} ${predicate}`);
    this.member = member;
    this.why = why;
  }
}

const refusalTexts: Readonly<Record<Exclude<Refusal["why"], AccessRefusal>, string>> = {
  "not ready": "has no leader, is still starting, or has fallen behind",
  busy: "is sending too many snapshots already",
  "machine failed": "cannot save its state",
};

const refusalError = (member: NodeId, { why, detail }: Refusal): DownloadError =>
  new DownloadError(
    member,
    why,
    isAccessRefusal(why)
      ? `refuses: ${accessRefusalTexts[why]}`
      : `${refusalTexts[why] ?? `refuses (${why})`}${detail === undefined ? "" : `: ${detail}`}`,
  );

export interface DownloadOptions {
  readonly member: NodeId;
  readonly address: Address;
  readonly consistency: Consistency;
  /** How long to wait for the first bytes, and for any later ones. */
  readonly firstMs: number;
  readonly laterMs: number;
}

/** What a link has received. */
interface Inbox {
  readonly pieces: (SnapshotResponse & { readonly kind: "snapshot bytes" })[];
  bytes: number;
  failure: DownloadError | null;
  wake: () => void;
}

const fail = (inbox: Inbox, failure: DownloadError): void => {
  inbox.failure ??= failure;
  inbox.wake();
};

const openLink = async (connector: Connector, options: DownloadOptions, inbox: Inbox): Promise<ReplicaLink> => {
  const { member, address, consistency, firstMs } = options;
  const link: ReplicaLink = await connector(
    { member, address, signal: new AbortController().signal, timeoutMs: firstMs },
    {
      onOpen: () => link.send({ kind: "save snapshot", consistency } satisfies SnapshotRequest),
      onMessage(message) {
        const response = message as SnapshotResponse;
        if (response.kind === "snapshot refused") return fail(inbox, refusalError(member, response));
        if (response.kind !== "snapshot bytes") return;
        inbox.pieces.push(response);
        inbox.bytes += response.bytes.length;
        if (inbox.bytes > queuedBytesMax) link.pause();
        inbox.wake();
      },
      onEnd: (error) =>
        fail(inbox, new DownloadError(member, "broken", `disconnected${error ? ` (${error.message})` : ""}`)),
    },
  ).catch((error: Error) => {
    throw new DownloadError(member, "broken", `cannot be reached (${error.message})`);
  });
  return link;
};

const awaitNews = async (member: NodeId, inbox: Inbox, timeoutMs: number): Promise<void> => {
  const silence = new DownloadError(member, "broken", `sent nothing for ${Math.round(timeoutMs / 100) / 10} s`);
  const late = setTimeout(() => fail(inbox, silence), timeoutMs);
  await new Promise<void>((resolve) => {
    inbox.wake = resolve;
  });
  clearTimeout(late);
};

/** The bytes of a snapshot file from one replica, as fast as the caller consumes them. @throws DownloadError. */
export async function* downloadSnapshot(connector: Connector, options: DownloadOptions): AsyncGenerator<Uint8Array> {
  const inbox: Inbox = { pieces: [], bytes: 0, failure: null, wake: () => undefined };
  const link = await openLink(connector, options, inbox);
  const heartbeats = setInterval(() => link.checkLiveness(), livenessCheckMs);
  try {
    for (let timeoutMs = options.firstMs; ; timeoutMs = options.laterMs) {
      if (inbox.pieces.length === 0 && inbox.failure === null) await awaitNews(options.member, inbox, timeoutMs);
      const piece = inbox.pieces.shift();
      if (piece === undefined) throw inbox.failure;
      inbox.bytes -= piece.bytes.length;
      if (inbox.bytes <= queuedBytesMax) link.resume();
      yield piece.bytes;
      if (piece.isLast) return;
    }
  } finally {
    clearInterval(heartbeats);
    link.destroy();
  }
}
