/*
 * Compares the log check with its definition, by trying every way to place the sends in the log.
 */

import { expect, it } from "vitest";
import { type Below, drawing } from "../../../../test/support/drawing.ts";
import { firstSeed, runsOf } from "../../../../test/support/scale.ts";
import { isBefore, linesOf, randomSpans, type Span, type SpannedCall } from "../test-support/random-calls.ts";
import { call, checked, textOf } from "../test-support/recorded-lines.ts";

interface Send {
  readonly kind: "send";
  readonly span: Span;
  readonly value: string;
  /** The offset in the acknowledgement. */
  offset?: number;
}

interface Poll {
  readonly kind: "poll";
  readonly span: Span;
  records: readonly (readonly [offset: number, value: string])[];
}

/** The parts of all transactions on one log, in invocation order. */
type Parts = readonly (Send | Poll)[];
type Log = ReadonlyMap<number, Send>;

const sendsOf = (parts: Parts): readonly Send[] => parts.filter((part) => part.kind === "send");
const pollsOf = (parts: Parts): readonly Poll[] => parts.filter((part) => part.kind === "poll");

/** Sends land in any order that is roughly that of their calls, and polls mostly go on where they, or their group, stopped. */
const randomParts = (draw: Below, isGroup: boolean): Parts => {
  const values = 2 + draw(4);
  const last: Span = { process: 3, outcome: "ok", start: 500, end: 501 };
  const parts: Parts = [...randomSpans(draw, 2 + draw(4)), last].flatMap((span) =>
    Array.from({ length: span !== last && draw(4) === 0 ? 2 : 1 }, (): Send | Poll =>
      span === last || draw(3) === 0
        ? { kind: "poll", span, records: [] }
        : { kind: "send", span, value: `v${draw(values)}` },
    ),
  );
  const landed = sendsOf(parts)
    .filter(({ span }) => span.outcome === "ok" || draw(span.outcome === "fail" ? 8 : 2) === 0)
    .map((send) => ({ send, time: send.span.start + (draw(3) === 0 ? draw(16) - 8 : 0) }))
    .sort((a, b) => a.time - b.time);
  for (const [offset, { send }] of landed.entries())
    if (send.span.outcome === "ok" && draw(4) > 0) send.offset = draw(30) === 0 ? draw(4) : offset;
  const records = landed.map(({ send }, offset) => [offset, send.value] as const);
  const positions = [0, 0, 0, 0];
  for (const poll of pollsOf(parts).filter(({ span }) => span.outcome !== "fail")) {
    const { process, end, outcome } = poll.span;
    const owner = isGroup ? 0 : process;
    const from = draw(6) === 0 ? draw(3) : positions[owner]!;
    const to = landed.filter(({ time }) => time < end).length - Number(draw(6) === 0);
    if (outcome === "ok") poll.records = records.slice(from, Math.max(to, 0)).filter(() => draw(30) > 0);
    positions[owner] = Math.max(from, to);
  }
  return parts;
};

const callsOf = (parts: Parts): readonly SpannedCall[] =>
  [...new Set(parts.map(({ span }) => span))].map((span) => {
    const own = parts.filter((part) => part.span === span);
    const value = own.map((part) => (part.kind === "poll" ? ["poll"] : ["send", "k", part.value]));
    const answer = own.map((part) =>
      part.kind === "poll"
        ? ["poll", { k: part.records }]
        : ["send", "k", part.offset === undefined ? part.value : [part.offset, part.value]],
    );
    return { ...span, f: own.length > 1 ? "txn" : own[0]!.kind, value, answer };
  });

/** Every log that has the acknowledged offsets and the polled records, each from a send of its own. */
const logsOf = (parts: Parts): readonly Log[] => {
  const sends = sendsOf(parts).filter(({ span }) => span.outcome !== "fail");
  const named = sends.filter(({ offset }) => offset !== undefined);
  const known: Log = new Map(named.map((send) => [send.offset!, send]));
  let logs = known.size === named.length ? [known] : [];
  for (const [offset, value] of pollsOf(parts).flatMap(({ records }) => records)) {
    logs = logs.flatMap((log) => {
      if (log.has(offset)) return log.get(offset)!.value === value ? [log] : [];
      const free = sends.filter((send) => send.value === value && ![...log.values()].includes(send));
      return free.map((send): Log => new Map([...log, [offset, send]]));
    });
  }
  return logs;
};

const keepsSendOrder = (parts: Parts, log: Log): boolean =>
  [...log].every(([offset, send]) =>
    [...log].every(([later, other]) => {
      const isEarlier =
        other.span === send.span ? parts.indexOf(other) < parts.indexOf(send) : isBefore(other.span, send.span);
      return later <= offset || other.span.process !== send.span.process || !isEarlier;
    }),
  );

/** Polls show only what was sent by then, and no transactions poll each other's records in a circle. */
const isCausal = (parts: Parts, log: Log): boolean => {
  const flows = pollsOf(parts).flatMap((poll) => poll.records.map(([offset]) => [log.get(offset)!, poll] as const));
  const isEarly = ([send, poll]: readonly [Send, Poll]): boolean =>
    send.span === poll.span ? parts.indexOf(send) < parts.indexOf(poll) : send.span.start < poll.span.end;
  const hasCircle = (path: readonly Span[]): boolean =>
    flows.some(
      ([{ span: from }, { span: to }]) =>
        from === path.at(-1) && from !== to && (path.includes(to) || hasCircle([...path, to])),
    );
  return flows.every(isEarly) && !parts.some(({ span }) => hasCircle([span]));
};

/** Each client goes from one record to the next, unless one of its polls had no answer or its group may rebalance. */
const pollsInTurn = (parts: Parts, log: Log, isGroup: boolean): boolean => {
  const positions = new Map<number, number>();
  return parts.every((part, at) => {
    const { process, outcome } = part.span;
    if (isGroup && parts[at - 1]?.span !== part.span) positions.clear();
    if (outcome === "info" && (part.kind === "poll" || parts.some((one) => one !== part && one.span === part.span)))
      positions.delete(process);
    return (part.kind === "poll" ? part.records : []).every(([offset]) => {
      const before = positions.get(process);
      positions.set(process, offset);
      return before === undefined || (before < offset && ![...log.keys()].some((one) => before < one && one < offset));
    });
  });
};

const polledOf = (parts: Parts): readonly number[] =>
  pollsOf(parts).flatMap(({ records }) => records.map(([offset]) => offset));

/** Whether the polls show every send that was acknowledged, or of whose transaction they show a part. */
const isAllSeen = (parts: Parts, log: Log): boolean => {
  const seen = polledOf(parts).map((offset) => log.get(offset)!);
  return sendsOf(parts).every(
    (send) => seen.includes(send) || (send.span.outcome !== "ok" && !seen.some(({ span }) => span === send.span)),
  );
};

/** The acknowledged records that no poll shows, although one shows a later record. */
const holesOf = (parts: Parts): readonly Send[] => {
  const polled = polledOf(parts);
  return sendsOf(parts).filter(({ offset }) => offset! < Math.max(...polled) && !polled.includes(offset!));
};

/** Whether a poll without an answer may have returned a record: it lay ahead of the client, and was sent in time. */
const mayBeTaken = (parts: Parts, { offset, span: sent }: Send, isGroup: boolean): boolean =>
  pollsOf(parts).some(({ span }) => {
    if (span.outcome === "ok" || span.outcome === "fail") return false;
    const own = parts.filter((part) => part.span.process === span.process);
    const earlier = own.filter((part) => part.span.start < span.start);
    const isTransaction = (part: Send | Poll): boolean => own.some((one) => one !== part && one.span === part.span);
    const movedAt = earlier.findLastIndex(
      (part) => part.span.outcome === "info" && (part.kind === "poll" || isTransaction(part)),
    );
    const position = isGroup ? undefined : polledOf(earlier.slice(movedAt + 1)).at(-1);
    const next = pollsOf(own).find((poll) => poll.span.start > span.start && poll.records.length > 0);
    return (position ?? -1) < offset! && (next === undefined || sent.start < next.span.end);
  });

it("the log check agrees with a search of all logs", () => {
  const draw = drawing(firstSeed);
  const seen = { holds: 0, violated: 0, unknown: 0, lost: 0, taken: 0 };
  for (let run = 0; run < runsOf(3_000, 100_000); run++) {
    const isGroup = run % 2 === 1;
    const parts = randomParts(draw, isGroup);
    const logs = logsOf(parts).filter(
      (log) => keepsSendOrder(parts, log) && isCausal(parts, log) && pollsInTurn(parts, log, isGroup),
    );
    const holes = holesOf(parts);
    const isLost = holes.some((send) => !mayBeTaken(parts, send, isGroup));
    const isShown = polledOf(parts).length > 0 && logs.some((log) => isAllSeen(parts, log));
    if (logs.length > 0 && holes.length > 0) seen[isLost ? "lost" : "taken"]++;
    const lines = [
      isGroup ? [0, 1, 2, 3].map((process) => call(process, "subscribe", ["k"])) : [],
      linesOf(callsOf(parts)),
    ].flat();
    const { verdict, reason = "", culprit } = checked(lines, { model: "kafka" });
    const label = `${verdict}: ${culprit?.sentence ?? reason}\n${textOf(lines)}`;
    seen[verdict]++;
    expect(verdict, label).toBe(logs.length === 0 || isLost ? "violated" : isShown ? "holds" : "unknown");
  }
  expect(Math.min(seen.lost, seen.taken)).toBeGreaterThan(20);
  expect(Math.min(seen.holds, seen.violated)).toBeGreaterThan(200);
});
