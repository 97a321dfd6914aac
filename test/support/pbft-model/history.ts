// The sequence of batches on which the cluster agrees, and what a single correct server would make of it.

import { simulatedDigest } from "../../../src/course/textbook/byzantine/simulated-digest.ts";
import type { Batch, Outcome, Reply } from "../../../src/service/consensus/pbft/messages.ts";
import type { LastReply } from "../../../src/service/consensus/pbft/state.ts";
import { apply, isKept, type Tally } from "./subject.ts";

/** The content of a checkpoint. */
export interface Content {
  readonly application: Tally;
  readonly replies: ReadonlyMap<number, LastReply>;
  readonly forgotten: number;
}

export interface Decision {
  readonly batch: Batch<unknown>;
  readonly digest: string;
  readonly content: Content;
  readonly answers: readonly Omit<Reply<unknown>, "view">[];
}

export const emptyHistory = (): Decision[] => [
  { batch: [], digest: "", content: { application: { applied: 0 }, replies: new Map(), forgotten: 0 }, answers: [] },
];

/** Appends a batch. The index of a decision is its sequence number. */
export const decide = (history: Decision[], batch: Batch<unknown>, clientsMax: number): void => {
  const [sequence, previous] = [history.length, history.at(-1)!.content];
  const application = { ...previous.application };
  const answers: Omit<Reply<unknown>, "view">[] = [];
  let [cache, forgotten] = [[...previous.replies], previous.forgotten];
  for (const [place, { body }] of batch.entries()) {
    const { client, timestamp, operation } = body;
    const answer = (outcome: Outcome<unknown>): unknown => answers.push({ client, timestamp, outcome });
    const last = cache.find(([one]) => one === client)?.[1].timestamp;
    if (timestamp <= (last ?? -1)) continue;
    if (timestamp > sequence) answer({ kind: "ahead" });
    else if (last === undefined && timestamp <= forgotten) answer({ kind: "forgotten" });
    else {
      const result = apply(application, operation, { sequence, place, client });
      answer({ kind: "result", result });
      const outcome: Outcome<unknown> = isKept(result) ? { kind: "result", result } : { kind: "forgotten" };
      cache = [...cache.filter(([one]) => one !== client), [client, { timestamp, outcome }]];
      if (cache.length > clientsMax) forgotten = Math.max(forgotten, cache.shift()![1].timestamp);
    }
  }
  const content = { application, replies: new Map(cache), forgotten };
  history.push({ batch, digest: simulatedDigest(batch), content, answers });
};
