import { describe, type Incarnation, type NodeId } from "../../../model/index.ts";
import { processNames } from "../../../tools/checkers/properties/process-names.ts";
import {
  type AnyProperty,
  type PropertyEvent,
  property,
  type Report,
} from "../../../tools/checkers/properties/property.ts";

const textOf = (value: unknown): string => describe(value, 10_000);
const decides = ({ kind, name }: PropertyEvent): boolean => kind === "indication" && name === "decide";
const proposes = ({ kind, name }: PropertyEvent): boolean => kind === "request" && name === "propose";

/** A recorded decision. */
interface Decision {
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  readonly value: string;
  readonly event: number;
}

const decisionOf = ({ node, incarnation, args, event }: PropertyEvent): Decision => ({
  node,
  incarnation,
  value: textOf(args[0]),
  event,
});

/** Which processes must propose for termination: only the one that decides, or all (the book's assumption). */
export type TerminationPremise = "it proposes" | "all propose";

const allPropose = (correct: readonly NodeId[], owed: readonly NodeId[], decided: readonly NodeId[]): boolean =>
  correct.every((node) => owed.includes(node) || decided.includes(node));

/**
 * Termination. A process that crashes right after proposing may lose its proposal. It must decide only if it proposes
 * again.
 */
const termination = (provided: TerminationPremise): AnyProperty =>
  property<{ readonly owed: NodeId[]; readonly decided: NodeId[] }>({
    id: "C1",
    kind: "liveness",
    text:
      provided === "all propose"
        ? "If every correct process proposes, every correct process eventually decides some value."
        : "Every correct process that proposes eventually decides some value.",
    init: () => ({ owed: [], decided: [] }),
    on(s, event, report) {
      const { node, kind } = event;
      if (kind === "crash" && s.owed.includes(node)) s.owed.splice(s.owed.indexOf(node), 1);
      if (proposes(event)) {
        if (provided === "it proposes") report.premise();
        if (!s.owed.includes(node)) s.owed.push(node);
      } else if (decides(event) && !s.decided.includes(node)) s.decided.push(node);
    },
    end({ owed, decided }, { correct }, report) {
      if (provided === "all propose" && allPropose(correct, owed, decided)) report.premise();
    },
    pending({ owed, decided }, { correct }) {
      if (provided === "all propose" && !allPropose(correct, owed, decided)) return null;
      const waiting = owed.filter((node) => correct.includes(node) && !decided.includes(node));
      return waiting.length === 0
        ? null
        : `process ${processNames(...waiting)} proposed, is correct, and never decides`;
    },
  });

const validity = (): AnyProperty =>
  property<{ readonly proposed: string[] }>({
    id: "C2",
    kind: "safety",
    text: "If a process decides v, then v was proposed by some process.",
    init: () => ({ proposed: [] }),
    on(s, event, report) {
      if (proposes(event)) s.proposed.push(textOf(event.args[0]));
      if (!decides(event)) return;
      report.premise();
      const value = textOf(event.args[0]);
      if (!s.proposed.includes(value))
        report.violated(`process ${event.node} decides ${value}, which was never proposed`, event.event);
    },
  });

/** Integrity holds per incarnation: a process that recovers may have to learn its decision again. */
const integrity = (): AnyProperty =>
  property<{ readonly decisions: Decision[] }>({
    id: "C3",
    kind: "safety",
    text: "No process decides twice (in one incarnation).",
    init: () => ({ decisions: [] }),
    on(s, event, report) {
      if (!decides(event)) return;
      report.premise();
      const decision = decisionOf(event);
      const before = s.decisions.find(
        ({ node, incarnation }) => node === decision.node && incarnation === decision.incarnation,
      );
      if (before !== undefined)
        report.violated(
          `process ${decision.node} decides ${before.value} and then ${decision.value}`,
          before.event,
          decision.event,
        );
      s.decisions.push(decision);
    },
  });

/** A single decision can't violate agreement, so the premise holds only once there is a second decision. */
const compare = (first: Decision, other: Decision, report: Report): void => {
  report.premise();
  if (first.value !== other.value)
    report.violated(
      `process ${first.node} decides ${first.value} and process ${other.node} decides ${other.value}`,
      first.event,
      other.event,
    );
};

/** Uniform, and across incarnations: a decision before a crash binds all processes, including the crashed one. */
const agreement = (): AnyProperty =>
  property<{ first: Decision | null }>({
    id: "C4",
    kind: "safety",
    text: "No two processes decide differently, whether they are correct or not.",
    init: () => ({ first: null }),
    on(s, event, report) {
      if (!decides(event)) return;
      const decision = decisionOf(event);
      if (s.first === null) {
        s.first = decision;
        return;
      }
      compare(s.first, decision, report);
    },
  });

/**
 * C2–C4: the safety properties of consensus, which hold under any timing. Cachin, Guerraoui, Rodrigues 2011, module
 * 5.2.
 */
export const consensusSafety = (): readonly AnyProperty[] => [validity(), integrity(), agreement()];

/** C1–C4, with uniform agreement. Cachin, Guerraoui, Rodrigues 2011, module 5.2. */
export const consensusProperties = (provided: TerminationPremise = "it proposes"): readonly AnyProperty[] => [
  termination(provided),
  ...consensusSafety(),
];

/**
 * Agreement among correct processes. It is checked at the end of a run, because only then is it known which processes
 * are correct.
 */
const regularAgreement = (): AnyProperty =>
  property<{ readonly decisions: Decision[] }>({
    id: "C4",
    kind: "safety",
    text: "No two correct processes decide differently.",
    init: () => ({ decisions: [] }),
    on(s, event) {
      if (decides(event)) s.decisions.push(decisionOf(event));
    },
    end({ decisions }, { correct }, report) {
      const [first, ...others] = decisions.filter(({ node }) => correct.includes(node));
      for (const other of others) compare(first!, other, report);
    },
  });

/** C1–C4, where a process that crashes may have decided differently. Cachin, Guerraoui, Rodrigues 2011, module 5.1. */
export const regularConsensusProperties = (): readonly AnyProperty[] => [
  termination("all propose"),
  validity(),
  integrity(),
  regularAgreement(),
];

/** UC4, what module 5.2 demands beyond regular consensus. */
export const uniformAgreement = (): AnyProperty => ({ ...agreement(), id: "UC4", name: "Uniform agreement" });

/** C1, C3 and C4 where processes lie. Validity has several forms there. */
export const consensusWithoutValidity = (): readonly AnyProperty[] => [
  termination("all propose"),
  integrity(),
  { ...agreement(), text: "No two processes that follow the protocol decide differently." },
];
