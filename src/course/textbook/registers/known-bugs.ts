import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../bug-names.setup.ts";
import type { AtomicRegisterChanges } from "./atomic-register.scenario.ts";
import type { AtomicRegisterRules } from "./atomic-register.ts";
import { majorityQuorums } from "./quorums.ts";
import type { QuorumRules } from "./regular-register.scenario.ts";
import { isSameTimestamp } from "./timestamp.ts";

/** Known bugs of registers that the scenarios must find. */
export const registersMutants: readonly Mutant[] = [
  {
    id: "register/A1",
    scenario: "registers/abd",
    change: "A read returns without writing back the value (as in scylladb#6299).",
    rules: { writesBack: () => false } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
  },
  {
    id: "register/A3",
    scenario: "registers/abd",
    change: "A writer skips the query phase and increments the timestamp that it has stored.",
    rules: { consults: () => false } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
  },
  {
    id: "register/A4",
    scenario: "registers/abd",
    change:
      "Timestamps are compared without the writer's id: of two concurrent writes, each process keeps the first that arrives.",
    rules: { isLater: (a, b) => a.counter > b.counter } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
  },
  {
    id: "register/A7",
    scenario: "registers/abd-logged",
    change: "Replicas keep their state in memory only: a process that recovers has lost what it acknowledged.",
    rules: { keepsOnDisk: () => false } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
  },
  {
    id: "register/timestamp-without-writer",
    scenario: "registers/abd",
    change: "Timestamps do not contain the writer's id: two values get the same timestamp.",
    rules: { next: ({ counter }) => ({ counter: counter + 1, writer: 0 }) } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
  },
  {
    id: "register/no-write-back",
    scenario: "registers/abd-one-writer",
    change: "Readers do not write back the value: a later read may return an older one.",
    rules: { writesBack: () => false } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
  },
  {
    id: "register/quorums-that-miss",
    scenario: "registers/quorums",
    change: "R + W = N: a write waits for one process too few, so a read quorum may miss it.",
    rules: { waitsFor: (members) => members - 1 } satisfies Partial<QuorumRules>,
    violates: ["ONRR2"],
  },
  {
    id: "register/half-is-majority",
    scenario: "registers/abd-of-four",
    change: "Half of the processes count as a majority: two such quorums may not intersect.",
    rules: {
      quorums: {
        ...majorityQuorums,
        isRead: (members, all) => 2 * members.length >= all.length,
        isWrite: (members, all) => 2 * members.length >= all.length,
      },
    } satisfies Partial<AtomicRegisterChanges>,
    violates: ["LIN"],
  },
  {
    id: "register/write-back-when-answers-differ",
    scenario: "registers/abd",
    change: "A reader skips the write-back if its whole read quorum replied with the same timestamp.",
    rules: {
      writesBack: (answers) => answers.some((timestamp) => !isSameTimestamp(timestamp, answers[0]!)),
    } satisfies Partial<AtomicRegisterRules>,
    violates: ["LIN"],
    equivalent: "A whole quorum already has the value, so writing it back changes nothing.",
  },
  {
    id: "register/believes-f-replies",
    scenario: "registers/byzantine-masking",
    change: "A reader believes a value that f processes report, instead of f + 1.",
    rules: { bug: "believes-f-replies" },
    violates: ["BONSR2"],
  },
  {
    id: "register/any-process-writes",
    scenario: "registers/byzantine-masking",
    change: "A replica stores a value without checking that the writer sent it.",
    rules: { bug: "any-process-writes" },
    violates: ["BONSR2"],
  },
  {
    id: "register/unverified-value",
    scenario: "registers/byzantine-signed",
    change: "A reader does not verify the writer's signature.",
    rules: { bug: "unverified-value" },
    violates: ["BONRR2"],
  },
  {
    id: "register/store-buffer",
    scenario: "registers/sequential-consistency",
    change: "A read waits only for pending writes of the same key, as on a processor with a store buffer.",
    rules: { bug: "store-buffer" },
    violates: ["DSM2"],
  },
  {
    id: "register/owner-keeps-writing",
    scenario: "registers/ivy",
    change: "The owner of a page may still write after it has handed out a copy.",
    rules: { bug: "owner-keeps-writing" },
    violates: ["LIN"],
  },
  {
    id: "register/copy-not-recorded",
    scenario: "registers/ivy",
    change: "The manager remembers only the latest reader of a page, so other copies are never invalidated.",
    rules: { bug: "copy-not-recorded" },
    violates: ["LIN"],
  },
];

export const registersBugNames: BugNames = {
  "register/A1": "no-write-back",
  "register/A3": "no-query-phase",
  "register/A4": "no-tie-break",
  "register/A7": "volatile-replicas",
};
