import type { NodeId } from "../../../../model/index.ts";
import { type ReadWriteInput, readsFrom } from "../../../../tools/checkers/consistency/reads-from.ts";
import {
  checkMonotonicReads,
  checkMonotonicWrites,
  checkReadYourWrites,
  checkWritesFollowReads,
} from "../../../../tools/checkers/consistency/session-guarantees.ts";
import type { SessionKnowledge } from "../../../../tools/checkers/consistency/version-knowledge.ts";
import type { History } from "../../../../tools/checkers/history.ts";
import { historyProperty, type Operations } from "../../../../tools/checkers/properties/linearizability-properties.ts";
import type { AnyProperty } from "../../../../tools/checkers/properties/property.ts";
import { isLater, type Timestamp } from "../../registers/timestamp.ts";
import type { SessionGuarantee } from "./session-guarantees.ts";

type Input = ReadWriteInput & { readonly server?: NodeId };

const atServer: Operations<Input, unknown>["input"] = (name, args) => {
  const [server, key, value] = args as readonly [NodeId, string, unknown];
  return name === "read" ? { kind: "read", server, key } : { kind: "write", server, key, value };
};

const guarantees = {
  "read-your-writes": {
    id: "RYW",
    name: "Read your writes",
    text: "A read returns nothing older than the client's own earlier writes.",
    check: checkReadYourWrites,
  },
  "monotonic-reads": {
    id: "MR",
    name: "Monotonic reads",
    text: "A read returns nothing older than the client's earlier reads.",
    check: checkMonotonicReads,
  },
  "monotonic-writes": {
    id: "MW",
    name: "Monotonic writes",
    text: "A write is ordered after the client's earlier writes, and no server has it without them.",
    check: checkMonotonicWrites,
  },
  "writes-follow-reads": {
    id: "WFR",
    name: "Writes follow reads",
    text: "A write is ordered after the writes that the client has read, and no server has it without them.",
    check: checkWritesFollowReads,
  },
};

/** The order of versions is known if writes return their timestamps. */
const knowledgeOf = (history: History<Input, unknown>): SessionKnowledge => {
  const writes = history
    .flatMap(({ input, output }) =>
      input.kind === "write" && typeof output === "object" && output !== null
        ? [{ ...input, timestamp: output as Timestamp }]
        : [],
    )
    .sort((a, b) => (isLater(a.timestamp, b.timestamp) ? 1 : -1));
  if (writes.length === 0) return {};
  return {
    replicaOf: ({ input }) => (input as Input).server,
    versionOrder: (key) => writes.filter((write) => write.key === key).map(({ value }) => value),
  };
};

/** A session guarantee as a property. `input` reads the requests, by default those of a `RoamingSession`. */
export const sessionProperty = (
  guarantee: SessionGuarantee,
  input: Operations<Input, unknown>["input"] = atServer,
): AnyProperty => {
  const { check, ...about } = guarantees[guarantee];
  return historyProperty(
    { ...about, countsCases: true },
    { input, output: (_name, [output]) => ({ output }) },
    (history) => {
      const { outOfThinAir } = readsFrom(history, null);
      if (outOfThinAir !== undefined)
        return {
          verdict: "violated",
          culprit: { operations: [outOfThinAir], sentence: "a read returns a value that was never written" },
        };
      const verdict = check(history, knowledgeOf(history));
      // The premise did not occur in this run, so the run counts no case.
      return verdict.verdict === "unknown" ? { verdict: "holds", exercised: 0 } : verdict;
    },
  );
};
