import { describe, equal } from "../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../tools/checkers/properties/property.ts";

const decides = ({ kind, name }: PropertyEvent): boolean => kind === "indication" && name === "decide";
const includes = (values: readonly unknown[], value: unknown): boolean => values.some((one) => equal(one, value));

/** Collects the different proposals. Properties see no events of liars. */
const collect = (proposed: unknown[], { kind, name, args }: PropertyEvent): void => {
  if (kind === "request" && name === "propose" && !includes(proposed, args[0])) proposed.push(args[0]);
};

/**
 * WBC2, weak validity. It says nothing about runs with a faulty process. Cachin, Guerraoui, Rodrigues 2011, section
 * 5.6.
 */
export const weakValidity = (): AnyProperty =>
  property<{
    readonly n: number;
    readonly proposed: unknown[];
    readonly decisions: { node: number; value: unknown; event: number }[];
  }>({
    id: "WBC2",
    name: "Weak validity",
    kind: "safety",
    text: "If all processes are correct, the decided value was proposed by one of them.",
    init: ({ nodes }) => ({ n: nodes.length, proposed: [], decisions: [] }),
    on({ proposed, decisions }, event) {
      collect(proposed, event);
      if (decides(event)) decisions.push({ node: event.node, value: event.args[0], event: event.event });
    },
    end({ n, proposed, decisions }, { correct }, report) {
      if (correct.length < n) return;
      for (const { node, value, event } of decisions) {
        report.premise();
        if (!includes(proposed, value))
          report.violated(`process ${node} decides ${describe(value, 60)}, which was never proposed`, event);
      }
    },
  });

/** BC2, strong validity, with null for the book's □. Cachin, Guerraoui, Rodrigues 2011, section 5.6. */
export const strongValidity = (): AnyProperty =>
  property<{ readonly proposed: unknown[] }>({
    id: "BC2",
    name: "Strong validity",
    kind: "safety",
    text: "If all honest processes propose one value, only it is decided. Otherwise the decision is one of their values, or null.",
    init: () => ({ proposed: [] }),
    on({ proposed }, event, report) {
      collect(proposed, event);
      if (!decides(event)) return;
      report.premise();
      const [value] = event.args;
      if (includes(proposed, value) || (value === null && proposed.length > 1)) return;
      const reason = value === null ? "although no honest processes disagree" : "which no honest process proposed";
      report.violated(`process ${event.node} decides ${describe(value, 60)}, ${reason}`, event.event);
    },
  });
