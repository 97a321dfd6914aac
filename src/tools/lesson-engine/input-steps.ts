/*
 * Translates the inputs of a move into steps of the simulator, for lessons and playgrounds alike.
 */
import { describe, equal, type Message, type NodeId } from "../../model/index.ts";
import { type Fault, microseconds, type SavedStep, UsageError } from "../simulator/index.ts";
import type { Input, Messages } from "./moves.ts";
import type { ScriptedRun } from "./run-script.ts";
import { idOf, selectorOf } from "./select-messages.ts";

/** The end of a fault that lasts until a move ends it. No run gets there. */
export const neverMs: number = 1e9;

const impossibleMoves = new WeakSet<UsageError>();

/** The error for a move that is well formed, but whose message, timer or signature does not exist at this point. */
export const impossibleMove = (message: string): UsageError => {
  const error = new UsageError(message);
  impossibleMoves.add(error);
  return error;
};

export const isImpossibleMove = (error: UsageError): boolean => impossibleMoves.has(error);

const matcherOf = (messages: Messages, run: ScriptedRun): ((step: SavedStep) => boolean) => {
  const unknown = Object.keys(messages).find((field) => !["from", "to", "message"].includes(field));
  if (unknown !== undefined) throw new UsageError(`messages have no field "${unknown}": use from, to or message`);
  const selects = selectorOf(messages, run.snapshot.names);
  return (step) => step.step === "receive" && selects({ from: step.from, to: step.process, message: step.message });
};

/** The messages in transit that match, oldest first. */
export const onTheirWay = (
  messages: Messages,
  run: ScriptedRun,
): readonly { readonly item: Message; readonly step: SavedStep }[] => {
  const matches = matcherOf(messages, run);
  return run.pending.flatMap(({ item, step }) => (item.kind === "message" && matches(step) ? { item, step } : []));
};

/** The error for a move that matches no existing message. */
export const noSuchMessage = ({ from = "anyone", to = "anyone", message }: Messages, run: ScriptedRun): UsageError => {
  const pattern = message === undefined || typeof message === "function" ? "" : ` ${describe(message, 80)}`;
  const others = run.pending.flatMap(({ step }) =>
    step.step === "receive" ? `${step.from} to ${step.process}: ${describe(step.message, 100)}` : [],
  );
  return impossibleMove(
    `no message${pattern} from ${from} to ${to} is on its way. On their way are: ${others.slice(0, 20).join("; ") || "none"}`,
  );
};

const arrivalSteps = (
  { messages, which }: Extract<Input, { readonly kind: "arrival" }>,
  run: ScriptedRun,
  earlier: readonly SavedStep[],
): readonly SavedStep[] => {
  const steps =
    which === "copy"
      ? run.taken.filter(matcherOf(messages, run)).map((step) => ({ ...step }))
      : onTheirWay(messages, run).flatMap(({ step }) => (earlier.includes(step) ? [] : step));
  if (steps.length === 0) throw noSuchMessage(messages, run);
  return which === "all" ? steps : steps.slice(0, 1);
};

const timerOf = (
  { process, timer, args }: Extract<Input, { readonly kind: "timer" }>,
  run: ScriptedRun,
): ScriptedRun["pending"][number] => {
  idOf(process, run.snapshot.names);
  const timers = run.pending.flatMap((one) =>
    one.step.step === "timer" && one.step.process === process ? { ...one, step: one.step } : [],
  );
  const found = timers.find(({ step }) => step.timer === timer && (args.length === 0 || equal(step.args, args)));
  if (found !== undefined) return found;
  const names = timers.map(({ step }) => `${step.timer}${step.args.length > 0 ? describe(step.args, 40) : ""}`);
  throw impossibleMove(`${process} has no running timer "${timer}". Its timers are: ${names.join(", ") || "none"}`);
};

/** When the last of the inputs' timers is due. */
export const dueMsOf = (inputs: readonly Input[], run: ScriptedRun): number =>
  Math.max(0, ...inputs.map((one) => (one.kind === "timer" ? timerOf(one, run).timeUs / microseconds : 0)));

const refuseUnknownIds = (fault: object, names: readonly string[]): void => {
  const { node = [], nodes = [], left = [], right = [] } = fault as Record<string, NodeId | readonly NodeId[]>;
  const unknown = [node, nodes, left, right].flat().find((id) => names[id] === undefined);
  if (unknown !== undefined) throw new UsageError(`there is no process with the id ${unknown}: ids count from 0`);
};

/** An input that brings something new into a run. The others choose among what is already pending. */
type OutsideInput = Exclude<Input, { readonly kind: "timer" | "arrival" | "heal" }>;

/** Throws `UsageError` if the input names a process that does not exist. */
export const outsideStep = (input: OutsideInput, ms: number, names: readonly string[]): SavedStep => {
  const fault = (one: object): SavedStep => ({ ms, step: "fault", fault: { ...one, at: ms } as Fault });
  switch (input.kind) {
    case "call":
      idOf(input.process, names);
      return { ms, step: "call", process: input.process, request: input.request, args: input.args };
    case "crash":
      return fault({ kind: "crash", node: idOf(input.process, names), outputs: input.outputs, recoverAt: neverMs });
    case "recover":
    case "leave":
      return { ms, step: input.kind, process: input.process };
    case "partition": {
      const left = input.group.map((process) => idOf(process, names));
      const right = [...names.keys()].filter((node) => !left.includes(node));
      return fault({ kind: "partition", form: "full", left, right, until: neverMs });
    }
    case "fault":
      refuseUnknownIds(input.fault, names);
      return fault({ ...input.fault, until: input.lastsMs === undefined ? neverMs : ms + input.lastsMs });
  }
};

const stepsOf = (input: Input, ms: number, run: ScriptedRun, earlier: readonly SavedStep[]): readonly SavedStep[] => {
  if (input.kind === "timer") return [timerOf(input, run).step];
  if (input.kind === "arrival") return arrivalSteps(input, run, earlier);
  if (input.kind !== "heal") return [outsideStep(input, ms, run.snapshot.names)];
  const end = run.pending.find(({ item }) => item.kind === "end" && item.fault.kind === "partition");
  if (end === undefined) throw new UsageError("there is no partition to heal");
  return [end.step];
};

/** The steps for inputs at one time. Throws `UsageError` if a process, message or timer does not exist. */
export const inputSteps = (inputs: readonly Input[], ms: number, run: ScriptedRun): readonly SavedStep[] => {
  const steps: SavedStep[] = [];
  for (const input of inputs) steps.push(...stepsOf(input, ms, run, steps));
  return steps.map((step) => ({ ...step, ms }));
};
