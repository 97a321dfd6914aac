/*
 * Compares the interval checks with their definition, by trying every view: every set of updates that a read may see.
 */

import { expect, it } from "vitest";
import { type Below, drawing } from "../../../../test/support/drawing.ts";
import { firstSeed, runsOf } from "../../../../test/support/scale.ts";
import { isBefore, linesOf, randomSpans, type Span, type SpannedCall } from "../test-support/random-calls.ts";
import { checked, textOf } from "../test-support/recorded-lines.ts";

type View = readonly SpannedCall[];

interface Kind<State> {
  initial(draw: Below): State;
  call(draw: Below, span: Span): SpannedCall;
  /** The answers that a call can give if it sees these updates. */
  answers(initial: State, view: View, call: SpannedCall): readonly unknown[];
}

const subsetsOf = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.reduce<Item[][]>((subsets, item) => subsets.flatMap((some) => [some, [...some, item]]), [[]]);

const pick = <Item>(draw: Below, items: readonly Item[]): Item => items[draw(items.length)]!;

const counter: Kind<number> = {
  initial: (draw) => draw(2),
  call: (draw, span) => {
    if (draw(2) === 0 && span.outcome === "ok") return { ...span, f: "read", value: null, answer: null };
    const value = pick(draw, [-2, -1, 0, 1, 1, 1, 2, 5]);
    return draw(5) === 0 ? { ...span, f: "fetchadd", value, answer: null } : { ...span, f: "add", value };
  },
  answers: (initial, view) => [view.reduce((sum, { value }) => sum + (value as number), initial)],
};

const elements = [1, 2];

const set: Kind<readonly number[]> = {
  initial: (draw) => elements.filter(() => draw(3) === 0),
  call: (draw, span) => {
    const f = pick(draw, ["add", "remove", ...(span.outcome === "ok" ? ["read", "read", "contains"] : [])]);
    const value = f === "read" ? null : pick(draw, [1, 1, 1, 2]);
    return f === "read" || f === "contains" || draw(6) === 0
      ? { ...span, f, value, answer: null }
      : { ...span, f, value };
  },
  answers: (initial, view, { f, value }) => {
    const states = (element: unknown): readonly boolean[] => {
      const changes = view.filter((change) => change.value === element);
      const latest = changes.filter((change) => !changes.some((other) => isBefore(change, other)));
      return changes.length === 0 ? [initial.includes(element as number)] : latest.map((change) => change.f === "add");
    };
    if (f !== "read") return states(value).map((isMember) => isMember === (f !== "add"));
    return subsetsOf(elements).filter((some) => elements.every((one) => states(one).includes(some.includes(one))));
  },
};

const isQuery = ({ f }: SpannedCall): boolean => f === "read" || f === "contains";
const isAnswered = ({ outcome, answer }: SpannedCall): boolean => outcome === "ok" && answer !== undefined;

/** The views that a call may have on its own. An update of a set that returns false has changed nothing. */
const viewsOf = (calls: View, call: SpannedCall, isSettled: boolean): readonly View[] => {
  const updates = calls.filter(
    (one) => one !== call && !isQuery(one) && one.outcome !== "fail" && !(isAnswered(one) && one.answer === false),
  );
  const required = updates.filter((update) => isSettled && isBefore(update, call));
  const optional = updates.filter((update) => update.start < call.end && !required.includes(update));
  return subsetsOf(optional).map((some) => [...required, ...some]);
};

const accepts = <State>(kind: Kind<State>, initial: State, calls: View, isFinalOnly: boolean): boolean => {
  const reads = calls.filter(isAnswered);
  const options = reads.map((read) =>
    viewsOf(calls, read, !isFinalOnly || read.final === true).filter((view) =>
      kind.answers(initial, view, read).some((answer) => `${answer}` === `${read.answer}`),
    ),
  );
  const search = (chosen: readonly View[]): boolean => {
    const read = reads[chosen.length];
    if (read === undefined) return true;
    const shown = chosen.flatMap((view, at) => (read.final === true && isBefore(reads[at]!, read) ? view : []));
    return options[chosen.length]!.some(
      (view) => shown.every((one) => view.includes(one)) && search([...chosen, view]),
    );
  };
  return options.every((views) => views.length > 0) && (!isFinalOnly || search([]));
};

/** Most answers are possible on their own, so that most violations take several reads. */
const randomCalls = <State>(kind: Kind<State>, initial: State, draw: Below, isFinalOnly: boolean): View => {
  const blank = randomSpans(draw, 4 + draw(5)).map((span) => kind.call(draw, span));
  const lastRead = blank.findLast(isQuery);
  return blank.map((call) => {
    if (!isAnswered(call)) return call;
    const final = isQuery(call) && (call === lastRead || draw(2) === 0);
    const isWild = draw(10) === 0;
    const views = isWild
      ? subsetsOf(blank.filter((one) => !isQuery(one)))
      : viewsOf(blank, call, final || !isFinalOnly);
    const answer = pick(draw, kind.answers(isWild ? kind.initial(draw) : initial, pick(draw, views), call));
    return { ...call, answer, ...(final ? { final } : {}) };
  });
};

it.each<[string, string, Kind<unknown>]>([
  ["interval", "counter", counter],
  ["final-interval", "counter", counter],
  ["interval", "set", set],
  ["final-interval", "set", set],
])("%s of a %s agrees with a search of all views", (consistency, model, kind) => {
  const draw = drawing(firstSeed);
  const isFinalOnly = consistency === "final-interval";
  const seen = { holds: 0, violated: 0, unknown: 0 };
  for (let run = 0; run < runsOf(700, 50_000); run++) {
    const initial = kind.initial(draw);
    const calls = randomCalls(kind, initial, draw, isFinalOnly);
    if (!calls.some(isQuery)) continue;
    const { verdict, reason = "" } = checked(linesOf(calls), { model, consistency, initial });
    const label = `${reason}, initial ${initial}\n${textOf(linesOf(calls))}`;
    seen[verdict]++;
    expect(verdict !== "violated", label).toBe(accepts(kind, initial, calls, isFinalOnly));
    if (verdict === "unknown") expect(reason, label).toMatch(/never exercised|final reads differ/);
  }
  expect(Math.min(seen.holds, seen.violated)).toBeGreaterThan(40);
});
