import { isObject } from "../../model/arguments/check-argument.ts";
import { warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
import { describe, equal, type SystemModel, type Trace } from "../../model/index.ts";
import type { Parameters } from "../checkers/index.ts";
import { impossibleMove, isImpossibleMove, onTheirWay } from "../lesson-engine/input-steps.ts";
import { type Lie, lieRequest, refuseWrapper, signedByTraitors, withLiars } from "../lesson-engine/lies.ts";
import { makeMoves, type Progress, startOf } from "../lesson-engine/make-moves.ts";
import { arrives, calls, injects, type Move, summary } from "../lesson-engine/moves.ts";
import { idOf } from "../lesson-engine/select-messages.ts";
import { traitorsMaxOf } from "../simulator/faults/fault-plan.ts";
import { type AnyScenario, prepare, UsageError, type Violation } from "../simulator/index.ts";
import type { DiagramOptions } from "../trace/index.ts";
import { drawScripted, type Skip, withoutEndlessTimes } from "./draw-scripted.ts";
import { widthDefault } from "./text/terminal-text.ts";

/** Options of `runMoves`. */
export interface RunMovesOptions {
  /** Values for the scenario's parameters and the simulator's settings. */
  readonly parameters?: Parameters;
  /** Changes to the scenario's system model. */
  readonly model?: Partial<SystemModel>;
  /**
   * Skips the moves that are not possible, as when a repair prevents a message, and lists them in `skipped`. Default:
   * such a move throws.
   */
  readonly skips?: boolean;
}

/** What happened in a scripted run. */
export interface MovesResult {
  /** The violations of safety properties. A script may end anywhere, so liveness is not checked. */
  readonly violations: readonly Violation[];
  /** The moves that `skips` left out, counted from 1. Assert them, because a misspelt move is skipped too. */
  readonly skipped: readonly { readonly move: number; readonly reason: string }[];
  /** The whole run, for `writeTrace`. */
  readonly trace: Trace;
  /** Draws the whole run as `quorate run` draws a counterexample, and marks the first violation. */
  diagram(options?: Pick<DiagramOptions, "width" | "ascii" | "colour">): string;
}

const moveKinds: { readonly [Kind in (Move | Lie)["kind"]]: true } = {
  inputs: true,
  loss: true,
  decisions: true,
  drain: true,
  summary: true,
  lie: true,
};

/** Throws if a value is not a move. `name` says where it is in the script. */
const refuseMalformed = (move: Move | Lie, name: string): void => {
  if (Array.isArray(move)) throw new UsageError(`${name} is a list: spread it with ... into the moves around it`);
  if (!isObject(move) || !Object.hasOwn(moveKinds, move.kind))
    throw new UsageError(`${name} is ${describe(move, 60)}: call a function such as arrives or lies to make a move`);
  if (move.kind !== "summary") return;
  for (const [at, part] of (move.moves as readonly (Move | Lie)[]).entries()) {
    refuseMalformed(part, `part ${at + 1} of ${name}`);
    if (part.kind === "lie") throw new UsageError(`part ${at + 1} of ${name} is a lie: put it outside the summary`);
  }
};

/** Why a lie that was sent is not in transit. */
const notSentError = ({ from, to }: Lie, { run }: Progress): UsageError => {
  const sender = idOf(from, run.snapshot.names);
  const receiver = idOf(to, run.snapshot.names);
  const isCutOff = run.pending.some(({ item }) => {
    if (item.kind !== "end" || item.fault.kind !== "partition") return false;
    const { left, right } = item.fault;
    return (left.includes(sender) && right.includes(receiver)) || (right.includes(sender) && left.includes(receiver));
  });
  return new UsageError(
    isCutOff
      ? `a partition separates ${from} from ${to}, so the lie does not arrive: put heals() before it`
      : `the lie does not leave ${from}: its port needs a request send(to, message), and a link to ${to}`,
  );
};

const afterLie = (before: Progress, lie: Lie, traitors: readonly number[]): Progress => {
  const { from, to, port } = lie;
  const { names, events } = before.run.snapshot;
  refuseWrapper(lie, before.prepared.setup);
  if (!before.run.snapshot.isUp(idOf(to, names)))
    throw impossibleMove(`${to} is down, so the lie does not arrive: put starts("${to}") before it`);
  const message = signedByTraitors(lie.message, traitors, events, names);
  const sent = makeMoves(before, [
    calls(from, lieRequest, idOf(to, names), message, ...(port === undefined ? [] : [port])),
  ]);
  // The traitor's honest messages may be in transit too, and a lower layer may have wrapped the lie.
  const inTransit = onTheirWay({ from, to }, sent.run);
  if (inTransit.length === onTheirWay({ from, to }, before.run).length) throw notSentError(lie, sent);
  const newest = inTransit.at(-1)!.item.body;
  return makeMoves(sent, [arrives(from, to, (body: unknown) => equal(body, newest))]);
};

const afterMove = (before: Progress, move: Move | Lie, traitors: readonly number[]): Progress => {
  if (move.kind === "lie") return afterLie(before, move, traitors);
  return makeMoves(before, [move.kind === "drain" ? summary("", move) : move]);
};

/**
 * Runs a scenario by a script of moves, such as the counterexample of a paper. Nothing else happens: the scenario's
 * workload and random faults are left out. Every process that `lies` is a traitor. Throws `UsageError` if a move is not
 * possible.
 */
export const runMoves = (
  scenario: AnyScenario,
  moves: readonly (Move | Lie)[],
  options: RunMovesOptions = {},
): MovesResult => {
  warnOfUnknownOptions("runMoves", options, { parameters: true, model: true, skips: true });
  if (!Array.isArray(moves as unknown)) throw new UsageError("runMoves takes a list of moves as its second argument");
  for (const [at, move] of moves.entries()) refuseMalformed(move, `move ${at + 1}`);
  const prepared = prepare(scenario, options.parameters, options.model);
  const { processes, properties, f, faults } = prepared.setup;
  const names = processes.map(({ name }) => name);
  const allLies = moves.filter((move) => move.kind === "lie");
  const traitors = [...new Set(allLies.map(({ from }) => idOf(from, names)))];
  const traitorsMax = traitorsMaxOf({ ...prepared.model, nodes: "byzantine" }, f, faults);
  if (traitors.length > traitorsMax)
    throw new UsageError(`${traitors.length} processes lie, but the setup allows at most ${traitorsMax}: raise its f`);
  // An `arbitrary` traitor follows its protocol until a decision says otherwise, and this run has no such decision.
  const treason = traitors.map((node) => injects({ kind: "byzantine", node, behaviour: "arbitrary" }));
  let progress = makeMoves(startOf(withLiars(prepared, allLies), []), treason);
  const skips: Skip[] = [];
  for (const [at, move] of moves.entries()) {
    try {
      progress = afterMove(progress, move, traitors);
    } catch (thrown) {
      if (!(thrown instanceof UsageError)) throw thrown;
      if (options.skips !== true || !isImpossibleMove(thrown))
        throw new UsageError(`move ${at + 1}: ${thrown.message}`);
      skips.push({ move: at + 1, reason: thrown.message, afterMs: progress.run.snapshot.nowMs });
    }
  }
  const { result } = progress.run;
  const isLiveness = (id: string): boolean => properties.some((one) => one.id === id && one.kind === "liveness");
  const violations = result.violations.filter(({ property }) => !isLiveness(property));
  const trace = withoutEndlessTimes(result.trace!);
  return {
    violations,
    skipped: skips.map(({ move, reason }) => ({ move, reason })),
    trace,
    diagram(drawing = {}) {
      warnOfUnknownOptions("diagram", drawing, { width: true, ascii: true, colour: true });
      const { width = widthDefault, ascii = false, colour = false } = drawing;
      return drawScripted(progress, trace, violations[0], skips, { width, ascii, colour });
    },
  };
};
