/*
 * A chunk of a snapshot may be larger than a message, for example the whole state of a user that doesn't slice it. Such a
 * chunk is encoded and sent in pieces, once the follower has all chunks before it. The follower collects them in memory.
 */

import { decode, encodeCompact, PlainDataError } from "../../../model/index.ts";
import type { CheckedChunk, InstallSnapshot } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { RaftState, SplitChunk, Transfer } from "./raft-state.ts";

/** A piece is as large as a usual chunk, so the limit for chunks in flight suits pieces too. */
const pieceBytesMax = 65_536;

/** The chunk in encoded form if it must be split, otherwise undefined. */
export const splitChunk = (
  { bytesPerMessageMax }: Settings,
  number: number,
  { chunk, checksum }: CheckedChunk<unknown>,
): SplitChunk | undefined => {
  const bytes = encodeCompact(chunk, "chunk");
  return bytes.length > bytesPerMessageMax ? { number, bytes, checksum, sent: 0, acknowledged: 0 } : undefined;
};

/** Returns the pieces that may be sent now, and counts them as sent. */
export const nextPieces = (
  { bytesPerMessageMax, chunksInFlightMax }: Settings,
  transfer: Transfer,
  split: SplitChunk,
): Pick<InstallSnapshot<Uint8Array>, "number" | "checked" | "piece">[] => {
  const { number, bytes, checksum, acknowledged } = split;
  if (transfer.acknowledged !== number) return [];
  // After a loss the transfer goes back to the first chunk that the follower lacks.
  if (transfer.next === number) split.sent = acknowledged;
  transfer.next = number + 1;
  const pieceBytes = Math.max(1, Math.min(pieceBytesMax, bytesPerMessageMax));
  const end = Math.min(bytes.length, acknowledged + chunksInFlightMax * pieceBytes);
  const pieces = [];
  for (; split.sent < end; split.sent += pieceBytes) {
    const offset = split.sent;
    const chunk = bytes.slice(offset, offset + pieceBytes);
    pieces.push({ number, checked: { chunk, checksum }, piece: { offset, chunkBytes: bytes.length } });
  }
  return pieces;
};

/**
 * Records an acknowledgement: the follower has all chunks before chunk `transfer.acknowledged`, and `bytes` bytes of
 * that chunk.
 */
export const acknowledgePieces = (transfer: Transfer, bytes: number): void => {
  const { split, acknowledged } = transfer;
  if (split === undefined) return;
  if (acknowledged > split.number) delete transfer.split;
  if (acknowledged !== split.number) return;
  // The follower made progress within the chunk. The next heartbeat must not mistake the unchanged chunk number for a
  // loss.
  if (bytes > split.acknowledged) transfer.acknowledgedBefore = -1;
  split.acknowledged = bytes;
  split.sent = Math.max(split.sent, bytes);
};

/**
 * The pieces collected so far for chunk `number`. Pieces from another leader don't count, since it may encode the same
 * chunk differently.
 */
const collectedFor = ({ pieces }: RaftState, { term, head }: InstallSnapshot<unknown>, number: number) =>
  pieces?.term === term && pieces.lastIncludedIndex === head.lastIncludedIndex && pieces.number === number
    ? pieces
    : undefined;

/** The part of a reply that says how much of chunk `number` has arrived. */
export const collectedBytes = (s: RaftState, m: InstallSnapshot<unknown>, number: number): { offset?: number } => {
  const collected = collectedFor(s, m, number);
  return collected === undefined ? {} : { offset: collected.length };
};

/** Adds a piece of the next chunk. Returns that chunk once it is complete. The caller verifies its checksum. */
export const collectPiece = (s: RaftState, m: InstallSnapshot<unknown>): CheckedChunk<unknown> | null => {
  const { term, head, number, checked } = m;
  const { offset, chunkBytes } = m.piece!;
  const collected = collectedFor(s, m, number) ?? {
    term,
    lastIncludedIndex: head.lastIncludedIndex,
    number,
    parts: [],
    length: 0,
  };
  if (offset !== collected.length) return null;
  const part = checked.chunk as Uint8Array;
  collected.parts.push(part);
  collected.length += part.length;
  s.pieces = collected;
  if (collected.length < chunkBytes) return null;
  delete s.pieces;
  const bytes = new Uint8Array(collected.length);
  let at = 0;
  for (const one of collected.parts) {
    bytes.set(one, at);
    at += one.length;
  }
  try {
    return { chunk: decode(bytes), checksum: checked.checksum };
  } catch (error) {
    // Treat bytes that can't be decoded like a wrong checksum: the leader then sends the chunk again from its start.
    if (error instanceof PlainDataError) return null;
    throw error;
  }
};
