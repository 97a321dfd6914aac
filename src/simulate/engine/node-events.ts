import type { Message, TimerBox } from "../../model/index.ts";
import type { Item } from "./agenda.ts";
import type { SimulatedNode } from "./simulated-node.ts";
import type { World } from "./world.ts";

/** What happens inside a node at one of its events. Functions with an argument, so that no event makes a closure. */
export type Step<I> = (node: SimulatedNode, item: I, world: World) => void;

/** A message arrives. */
export const deliver: Step<Message> = ({ machine }, message, { recorder }) => {
  if (!machine.deliver(message)) recorder.strike("message for nobody");
};
/** A timer expires. */
export const fire: Step<TimerBox> = ({ machine }, box) => machine.fire(box);
/** No more input is waiting. */
export const settle: Step<null> = (node) => {
  // Not before: a node that is rebuilt for this step asks again for what it was about to get.
  node.settleAsked = false;
  node.machine.settle();
};
/** A write has become durable. */
export const notify: Step<Extract<Item, { kind: "notice" }>> = ({ machine }, { instance, name, args }, { input }) => {
  const present = input.laws.rebuild ? machine.at(instance.path) : instance;
  if (present !== undefined) machine.durable(present, name, args);
};
/** A request arrives at the top of the stack. */
export const call: Step<{ readonly request: string; readonly args: readonly unknown[] }> = (
  { machine },
  { request, args },
) => machine.request(request, args);
/** The node starts. */
export const boot: Step<null> = ({ machine }) => machine.boot();
