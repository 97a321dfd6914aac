import { describe, expect, it } from "vitest";
import { SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import { appendChecked, emptyHead, type FileHead } from "../../../model/files/checked-file.ts";
import type { FileStore } from "../../../model/files/file-store.ts";
import { applyFrame, type DiskImage, stack } from "../../../model/index.ts";
import { configurationOf } from "./configuration.ts";
import type { InstallSnapshotReply, RaftMessage } from "./messages.ts";
import { raft } from "./raft.ts";
import type { RaftState } from "./raft-state.ts";
import { chained, checksumOf } from "./snapshot-store.ts";

const heartbeatMs = 50;
const ownBytes = 1_000;
const chunk = { chunk: "state", checksum: checksumOf("state") };

/** A full disk that keeps only the lengths of its files. */
const fullDisk = () => {
  const lengths = new Map<string, number>();
  const usedBytes = (): number => [...lengths.values()].reduce((sum, bytes) => sum + bytes, 0);
  const space = {
    isLow: true,
    freeBytes: 0,
    reserveBytes: 100,
    unwrittenBytes: 0,
    floorBytes: 0,
    capacityBytes: ownBytes + 100,
    targetBytes: 0,
    get filesRoomBytes(): number {
      return this.capacityBytes - usedBytes();
    },
    reserveFor(bytes: number): void {
      this.targetBytes = bytes;
    },
  };
  const store = {
    blockBytes: 1_024,
    space,
    names: () => [...lengths.keys()],
    lengthOf: (name: string) => lengths.get(name) ?? 0,
    append: (name: string, { length }: Uint8Array) => lengths.set(name, (lengths.get(name) ?? 0) + length),
    remove: (name: string) => lengths.delete(name),
  } as unknown as FileStore;
  return { store, space };
};

const headOf = (file: FileHead) => ({
  lastIncludedIndex: 5,
  lastIncludedTerm: 1,
  configuration: configurationOf([0, 1, 2]),
  chunks: 1,
  checksum: chained(0, chunk.checksum),
  files: { lastFile: 1, heads: [file] },
});

/** Server 0 of three, started from a snapshot with the file `own-1`. */
const serverWith = (files: "whole" | "damaged") => {
  const { store, space } = fullDisk();
  const head = headOf(appendChecked(store, "own", emptyHead(1), new Uint8Array(ownBytes)));
  if (files === "damaged") Object.assign(store, { damage: { name: "own-1", offset: 0, isRepeated: false } });
  const disk: DiskImage = new Map();
  applyFrame(disk, [
    { kind: "set", path: "", name: "snapshot", value: { head, from: 0, folder: "own" } },
    { kind: "append", path: "", name: "chunks", value: chunk },
    { kind: "cut-before", path: "", name: "entries", index: 6 },
  ]);
  const sent: { readonly to: number; readonly message: RaftMessage<string, unknown> }[] = [];
  const sessions = stubPort<never>({ send: (_, to: number, message: never) => sent.push({ to, message }) });
  const top = stack(raft<string, unknown>({ heartbeatMs, repairs: "always", bytesOf: ({ length }) => length }), {
    sessions,
  });
  const node = new SteppedNode(top, { upon: {}, disk, files: store });
  const settle = (): void => {
    do {
      node.machine.settle();
      node.release();
    } while (node.notifyNext());
  };
  const hear = (from: number, message: RaftMessage<string, unknown>): void => {
    node.indicate("sessions", "deliver", from, message);
    settle();
  };
  node.machine.boot();
  node.request("keepSpace", 0);
  return { node, s: node.stateAt<RaftState>(), store, space, sent, hear, settle };
};

describe("a follower with damaged files and a full disk", () => {
  const offer = (server: ReturnType<typeof serverWith>, length: number, number = 0): void => {
    const piece = new Uint8Array(100);
    const checked = number === 0 ? chunk : { chunk: piece, checksum: checksumOf(piece) };
    server.hear(1, { kind: "InstallSnapshot", term: 1, head: headOf({ ...emptyHead(1), length }), number, checked });
  };

  it("keeps them if the snapshot would not fit without them either", () => {
    const server = serverWith("damaged");
    offer(server, 2 * ownBytes);
    expect([server.store.names(), server.s.damage?.isUsable, server.space.targetBytes]).toEqual([["own-1"], true, 0]);
  });

  it("gives them up only once the reserve takes over their space", () => {
    const server = serverWith("damaged");
    server.space.isLow = false;
    offer(server, ownBytes);
    expect(server.store.names()).toEqual(["own-1"]);
    expect(server.space.targetBytes).toBeGreaterThanOrEqual(ownBytes);
    server.space.isLow = true;
    offer(server, ownBytes);
    expect(server.store.names()).toEqual([]);
  });

  it("frees the first part of a snapshot if the rest finds no room for long, and then starts over", () => {
    const server = serverWith("damaged");
    server.space.capacityBytes = 3 * ownBytes;
    offer(server, ownBytes);
    offer(server, ownBytes, 1);
    server.space.capacityBytes = ownBytes + 500;
    offer(server, ownBytes, 2);
    server.space.capacityBytes = 500;
    expect(server.sent.at(-1)!.message).toMatchObject({ next: 2 });
    for (let beat = 0; beat < 110; beat++) offer(server, ownBytes, 2);
    expect(server.store.names()).toEqual([]);
    expect(server.sent.at(-1)!.message).toMatchObject({ next: 1 });
  });
});

describe("a follower with little space", () => {
  /** Offers chunks of these sizes to a follower with room for 100 bytes. Returns how many it took. */
  const chunksTaken = (sizes: readonly number[], { isMeasured = true } = {}): number => {
    const { hear, sent, space } = serverWith("whole");
    const chunks = sizes.map((size) => "x".repeat(size)).map((text) => ({ chunk: text, checksum: checksumOf(text) }));
    const head = {
      ...headOf(emptyHead(1)),
      lastIncludedIndex: 9,
      chunks: chunks.length,
      checksum: chunks.reduce((sum, { checksum }) => chained(sum, checksum), 0),
      ...(isMeasured && { bytes: sizes.reduce((sum, size) => sum + size) }),
    };
    for (const [number, checked] of chunks.entries()) {
      hear(1, { kind: "InstallSnapshot", term: 1, head, number, checked });
      if ((sent.at(-1)!.message as InstallSnapshotReply).next === number) return number;
      space.reserveBytes -= checked.chunk.length;
    }
    return chunks.length;
  };

  it("takes a snapshot that fits, even if its first chunk is far larger than the others", () => {
    expect(chunksTaken([70, 10, 10, 10])).toBe(4);
  });

  it("takes no part of a snapshot that doesn't fit, even if its first chunk is small", () => {
    expect(chunksTaken([10, 10, 10, 71])).toBe(0);
  });

  it("takes the chunks that fit if the size of the snapshot is unknown", () => {
    expect(chunksTaken([70, 10, 10, 10], { isMeasured: false })).toBe(4);
    expect(chunksTaken([10, 10, 10, 71], { isMeasured: false })).toBe(3);
  });
});

describe("a leader", () => {
  type Reply = { readonly matchIndex: number; readonly needsSnapshot?: number; readonly lacksFiles?: true };

  /** `pass` lets heartbeats go by. After each timer, the followers answer as given, or with null, not at all. */
  const leaderWith = (files: "whole" | "damaged") => {
    const server = serverWith(files);
    const { node, s, hear, settle } = server;
    Object.assign(server.store, { read: () => new Uint8Array(ownBytes) });
    while (s.role === "follower") node.fireNext(Number.POSITIVE_INFINITY);
    hear(1, { kind: "RequestPreVoteReply", term: 1, voteGranted: true });
    hear(1, { kind: "RequestVoteReply", term: 1, voteGranted: true });
    const confirmation = {
      kind: "AppendEntriesReply",
      term: 1,
      success: true,
      hintIndex: 0,
      hintTerm: 0,
      round: 0,
    } as const;
    const pass = (heartbeats: number, ...replies: readonly (Reply | null)[]): void => {
      const untilMs = node.clock.nowMs + heartbeats * heartbeatMs;
      do {
        for (const [at, reply] of replies.entries()) if (reply !== null) hear(at + 1, { ...confirmation, ...reply });
        node.fireNext(untilMs);
        // Timers that are due together leave no time for an answer.
        while (node.fireNext() !== null);
        settle();
      } while (node.dueMs <= untilMs);
    };
    const receiversOf = (kind: string) =>
      new Set(server.sent.flatMap(({ to, message }) => (message.kind === kind ? to : [])));
    return { ...server, pass, receiversOf };
  };
  const whole = { matchIndex: 6 };
  const damaged = { matchIndex: 6, needsSnapshot: 5 };

  it("with damaged files takes proposals while the only whole follower has no room for its entries", () => {
    const { s, pass, receiversOf } = leaderWith("damaged");
    pass(10, damaged, { matchIndex: 5 });
    expect([s.role, s.leading?.transfer]).toEqual(["leader", null]);
    pass(2, damaged, whole);
    expect(receiversOf("TimeoutNow")).toEqual(new Set([2]));
  });

  it("without usable files hands over to a follower whose files are only damaged, and to no other", () => {
    const { s, pass, receiversOf } = leaderWith("damaged");
    s.damage = { ...s.damage!, isUsable: false };
    const useless = { ...damaged, lacksFiles: true } as const;
    pass(10, useless, useless);
    expect(receiversOf("TimeoutNow")).toEqual(new Set());
    pass(2, useless, damaged);
    expect(receiversOf("TimeoutNow")).toEqual(new Set([2]));
  });

  it("with damaged files turns to another follower if its successor is paused", () => {
    const { pass, receiversOf } = leaderWith("damaged");
    pass(1, whole, whole);
    pass(10, null, whole);
    expect(receiversOf("TimeoutNow")).toEqual(new Set([1, 2]));
  });

  it("without disk space doesn't hand back to a server with damaged files", () => {
    const { hear, sent } = serverWith("damaged");
    hear(1, { kind: "DiskSpace", term: 1 });
    expect(sent.at(-1)!.message).toEqual({ kind: "DiskSpaceReply", term: 1, hasSpace: false });
  });

  it("sends entries again to a follower that had a full window at the start of its repair, and fell silent at the end", () => {
    const { node, s, settle, pass, sent } = leaderWith("whole");
    const propose = (id: number): void => {
      node.request("propose", id, "command");
      settle();
    };
    pass(1, whole, whole);
    const progress = s.leading!.progress[1]!;
    for (let id = 1; id <= 256; id++) propose(id);
    const caughtUp = { matchIndex: whole.matchIndex + 256 };
    pass(1, damaged, caughtUp);
    expect([progress.phase, progress.inflight.length]).toEqual(["snapshot", 256]);
    pass(7, null, caughtUp);
    pass(1, caughtUp, caughtUp);
    sent.length = 0;
    propose(257);
    const withEntries = sent.filter(({ message }) => message.kind === "AppendEntries" && message.entries.length > 0);
    expect(withEntries.map(({ to }) => to)).toEqual([1, 2]);
  });

  it("repairs one follower at a time, also right after a quorum check", () => {
    const { pass, receiversOf } = leaderWith("whole");
    pass(4, damaged, damaged);
    expect(receiversOf("InstallSnapshot")).toEqual(new Set([1]));
    pass(2, whole, damaged);
    expect(receiversOf("InstallSnapshot")).toEqual(new Set([1, 2]));
  });
});
