import { expect, it } from "vitest";
import { manualHost } from "../../../../../test/support/manual-host.ts";
import { freshSeeds, runsOf } from "../../../../../test/support/scale.ts";
import { network, stack } from "../../../../model/index.ts";
import { Dice } from "../../../../tools/simulator/faults/traitors/dice.ts";
import { pacemaker, type ViewWish } from "./pacemaker.ts";

const viewTimeoutMs = 80;

/** The highest view that at least `count` replicas wish for. */
const wishedBy = (wishes: readonly number[], count: number): number =>
  Math.max(0, ...wishes.filter((view) => wishes.filter((other) => other >= view).length >= count));

const check = (n: number, f: number, dice: Dice): void => {
  const nodes = Array.from({ length: n }, (_, node) => node);
  const host = manualHost(stack(pacemaker({ viewTimeoutMs }), { links: network("views") }), { nodes });
  const wishes = nodes.map(() => 0);
  let [view, failedViews] = [0, 0];
  host.machine.boot();
  for (let step = 0; step < 100; step++) {
    const [before, ownWish] = [view, wishes[0]!];
    const near = Math.max(0, view - 1 + dice.below(4));
    const move = step === 0 ? "advance" : dice.pick(["advance", "reset", "timeout", "junk", "wish", "wish", "wish"]);
    const timer = host.armed.find(({ armed }) => armed);
    const timesOut = move === "timeout" && timer !== undefined;
    if (move === "advance") {
      host.machine.request("advance", [near]);
      view = Math.max(view, near);
    } else if (move === "reset") {
      host.machine.request("resetTimeout", []);
      failedViews = 0;
    } else if (timesOut) {
      timer.armed = false;
      host.machine.fire(timer);
      wishes[0] = Math.max(ownWish, view + 1);
    } else if (move === "wish") {
      const from = 1 + dice.below(n);
      host.deliver("views", from, { kind: "wish", view: near });
      if (from < n) wishes[from] = Math.max(wishes[from]!, near);
    } else host.deliver("views", 1, { kind: "wish", view: dice.pick([near + 0.5, `${near}`, null]) });
    wishes[0] = Math.max(wishes[0]!, wishedBy(wishes, f + 1));
    if (wishedBy(wishes, n - f) > view) [view, failedViews] = [wishedBy(wishes, n - f), failedViews + 1];
    const sent = host.messages.splice(0).filter(({ to }) => to !== 0);
    const told = timesOut || wishes[0] > ownWish ? nodes.slice(1) : [];
    expect(sent.map(({ to, body }) => [to, (body as ViewWish).view])).toEqual(told.map((to) => [to, wishes[0]]));
    expect(host.answers.splice(0).map(({ args }) => args[0])).toEqual(view > before ? [view] : []);
    const dueMs = host.armed.find(({ armed }) => armed)?.due;
    if (view > before) expect(dueMs).toBe(viewTimeoutMs * (1 + failedViews / 2));
    else expect(dueMs !== undefined, "a timer runs in every view").toBe(view > 0);
  }
};

it.each([
  [4, 1],
  [5, 1],
  [7, 2],
])("a pacemaker among %i replicas, of which %i may lie, enters ascending views as its model does", (n, f) => {
  for (const seed of freshSeeds(runsOf(8, 300))) check(n, f, new Dice(seed));
});
