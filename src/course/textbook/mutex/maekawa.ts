import type { IO, Links, Module, NodeId } from "../../../model/index.ts";
import { byTimestamp, type MutualExclusion, type SectionStatus, type TimedRequest } from "./mutual-exclusion.ts";
import { votingSet } from "./voting-sets.ts";

type MaekawaMessage =
  | { readonly kind: "request"; readonly time: number }
  | { readonly kind: "locked" | "failed" | "inquire" | "relinquish" | "release" };

/** The rules that known bugs change. */
export interface MaekawaRules {
  /** The votes of a process after it has returned one. */
  readonly votesAfterRelinquish: (votes: readonly NodeId[], voter: NodeId) => readonly NodeId[];
  /**
   * Whether a voter also sends `failed` for a request that loses the first place in its queue. Otherwise the process
   * that made the request would never return the votes that it holds from other voters.
   */
  readonly failsOvertaken: () => boolean;
}

const maekawaRules: MaekawaRules = {
  votesAfterRelinquish: (votes, voter) => votes.filter((node) => node !== voter),
  failsOvertaken: () => true,
};

/** Options of Maekawa's algorithm. */
export interface MaekawaOptions {
  /** Whether voters ask for their votes back. Without this, processes can deadlock. Default: true. */
  readonly inquires?: boolean;
  readonly rules?: Partial<MaekawaRules>;
}

interface Maekawa {
  provides: MutualExclusion;
  uses: { links: Links<MaekawaMessage> };
  state: {
    clock: number;
    // As a requester.
    status: SectionStatus;
    votes: readonly NodeId[];
    inquirers: NodeId[];
    hasFailed: boolean;
    // As a voter.
    lockedFor: TimedRequest | null;
    queue: TimedRequest[];
  };
}

type State = Maekawa["state"];

/** A request finds the voter locked. Either it learns that it must wait, or the voter asks for its vote back. */
const resolveConflict = (s: State, io: IO<Maekawa>, request: TimedRequest, rules: MaekawaRules): void => {
  const { lockedFor } = s;
  if (lockedFor === null) return;
  const earliest = [lockedFor, ...s.queue].sort(byTimestamp)[0]!;
  if (byTimestamp(earliest, request) < 0) io.links.send(request.node, { kind: "failed" });
  else if (earliest === lockedFor) io.links.send(lockedFor.node, { kind: "inquire" });
  else if (rules.failsOvertaken()) io.links.send(earliest.node, { kind: "failed" });
};

const voteIfFree = (s: State, io: IO<Maekawa>): void => {
  if (s.lockedFor !== null || s.queue.length === 0) return;
  s.lockedFor = s.queue.sort(byTimestamp).shift()!;
  io.links.send(s.lockedFor.node, { kind: "locked" });
};

const enterOrRelinquish = (s: State, io: IO<Maekawa>, rules: MaekawaRules): void => {
  if (votingSet(io).every((voter) => s.votes.includes(voter))) {
    s.status = "inside";
    io.up.enter();
  } else if (s.hasFailed) {
    for (const voter of s.inquirers.splice(0)) {
      s.votes = rules.votesAfterRelinquish(s.votes, voter);
      io.links.send(voter, { kind: "relinquish" });
      io.mark("vote returned");
    }
  }
};

/**
 * A process needs the votes of about √n others. Each votes for one request at a time, and any two voting sets intersect.
 * It needs FIFO links.
 *
 * Source: Maekawa 1985, A √N Algorithm for Mutual Exclusion in Decentralized Systems; Sanders 1987.
 */
export const maekawa = ({ inquires = true, rules: changed }: MaekawaOptions = {}): Module<Maekawa> => {
  const rules = { ...maekawaRules, ...changed };
  return {
    name: "Maekawa",
    source: "Maekawa 1985; Sanders 1987",
    marks: ["vote returned"],
    init: () => ({ clock: 0, status: "idle", votes: [], inquirers: [], hasFailed: false, lockedFor: null, queue: [] }),
    upon: {
      request: {
        acquire(s, io) {
          s.status = "waiting";
          s.clock++;
          for (const voter of votingSet(io)) io.links.send(voter, { kind: "request", time: s.clock });
        },
        release(s, io) {
          s.status = "idle";
          s.votes = [];
          s.inquirers = [];
          s.hasFailed = false;
          for (const voter of votingSet(io)) io.links.send(voter, { kind: "release" });
        },
      },
      links: {
        deliver(s, io, from, message) {
          switch (message.kind) {
            case "request": {
              const request = { time: message.time, node: from };
              s.clock = Math.max(s.clock, message.time);
              if (inquires) resolveConflict(s, io, request, rules);
              s.queue.push(request);
              break;
            }
            case "locked":
              s.votes = [...s.votes, from];
              break;
            case "failed":
              s.hasFailed = true;
              break;
            case "inquire":
              // Ignore an inquiry unless this process holds the sender's vote. Otherwise it was sent before the release
              // arrived, and is about an earlier request.
              if (s.votes.includes(from)) s.inquirers.push(from);
              break;
            case "relinquish":
              if (s.lockedFor !== null) s.queue.push(s.lockedFor);
              s.lockedFor = null;
              break;
            case "release":
              s.lockedFor = null;
          }
        },
      },
    },
    whenever(s, io) {
      voteIfFree(s, io);
      if (s.status === "waiting") enterOrRelinquish(s, io, rules);
    },
  };
};
