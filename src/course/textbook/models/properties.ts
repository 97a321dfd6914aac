import type { NodeId } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

/** A roll call misses no process that is up. */
export const missesOnlyCrashed: AnyProperty = property<{ readonly up: Set<NodeId> }>({
  id: "ROLL1",
  name: "Accuracy",
  kind: "safety",
  text: "A process that is missing from a roll call is down.",
  init: ({ nodes }) => ({ up: new Set(nodes) }),
  on(s, { kind, node, name, args, event }, report) {
    if (kind === "crash") s.up.delete(node);
    if (kind === "recover") s.up.add(node);
    if (name !== "present") return;
    report.premise();
    const missed = [...s.up].find((one) => !(args[1] as readonly NodeId[]).includes(one));
    if (missed !== undefined) report.violated(`process ${missed} is up, but missing from the roll call`, event);
  },
});

/** A roll call lists only processes that took part in it. */
export const listsOnlyAsked: AnyProperty = property<{ readonly asked: Set<string> }>({
  id: "ROLL2",
  name: "Validity",
  kind: "safety",
  text: "A process that a roll call lists has received the ping of that roll call.",
  init: () => ({ asked: new Set() }),
  on(s, { node, name, args, event }, report) {
    const [round, present] = args as readonly [number, readonly NodeId[]];
    if (name === "ask" || name === "asked") s.asked.add(`${node}/${round}`);
    if (name !== "present") return;
    report.premise();
    const wrong = present.find((one) => !s.asked.has(`${one}/${round}`));
    if (wrong !== undefined)
      report.violated(`roll call ${round} lists process ${wrong}, which has not received its ping`, event);
  },
});
