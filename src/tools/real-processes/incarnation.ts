import type { Message } from "../../model/index.ts";
import { exceptionClause, thrownId } from "../checkers/properties/thrown-id.ts";
import type { OutputRouter } from "../simulator/engine/output-router.ts";
import type { SimulatedNode } from "../simulator/engine/simulated-node.ts";
import type { World } from "../simulator/engine/world.ts";
import type { Call } from "../simulator/index.ts";
import type { SimulatedNetwork } from "../simulator/network/simulated-network.ts";
import type { RemoteProcess } from "./process-pool.ts";
import type { Entry } from "./relay-agenda.ts";
import type { Effect, StepBegin, Trigger } from "./relay-protocol.ts";
import type { TimingMonitor } from "./timing-monitor.ts";

/** The parts of the relay that the steps of a process pass through. */
export interface StepRoute {
  readonly world: World;
  readonly network: SimulatedNetwork;
  readonly outputs: OutputRouter;
  readonly timing: TimingMonitor;
}

/**
 * One incarnation of a node, running in one real process. It gives the process its inputs, and records and routes the
 * process's reports.
 */
export class Incarnation {
  readonly node: SimulatedNode;
  readonly remote: RemoteProcess;
  /** The messages that it was given and has not handled, by ticket. */
  readonly unhandled: Map<number, Entry<Message>> = new Map();
  /** All its steps before this time are recorded. */
  reachedUs: number;
  hasWork = true;
  /** When it last reported, by the machine's clock. */
  heardAtMs: number = performance.now();
  /** Set while a planned crash of the process is pending. */
  crash: { readonly recoverAt: number | undefined } | undefined;
  readonly #route: StepRoute;
  readonly #calls = new Map<number, Call>();
  readonly #ownMessages: Message[] = [];
  readonly #eventOfStep: number[] = [];
  #tickets = 0;

  constructor(node: SimulatedNode, remote: RemoteProcess, route: StepRoute) {
    this.node = node;
    this.remote = remote;
    this.#route = route;
    this.reachedUs = route.world.agenda.now;
  }

  get hasUnhandledCalls(): boolean {
    return this.#calls.size > 0;
  }

  get isIdle(): boolean {
    return !this.hasWork && this.unhandled.size === 0 && !this.hasUnhandledCalls;
  }

  deliver(entry: Entry<Message>): void {
    const { from, channel, keys, body } = entry.item;
    const ticket = this.#tickets++;
    this.unhandled.set(ticket, entry);
    this.remote.send({ kind: "message", ticket, dueUs: entry.dueUs, from, channel, keys, body });
  }

  call(call: Call, dueUs: number): void {
    const ticket = this.#tickets++;
    this.#calls.set(ticket, call);
    this.remote.send({ kind: "call", ticket, dueUs, request: call.request, args: call.args });
  }

  /** Records a step. The caller must have set the agenda's time to the time of the step. */
  record(begin: StepBegin, effects: readonly Effect[]): void {
    const { outputs, timing } = this.#route;
    this.reachedUs = begin.atUs;
    this.hasWork = true;
    timing.step(this.node, begin);
    const event = this.#recordTrigger(begin.trigger);
    this.#eventOfStep.push(event);
    outputs.beginBatch(this.node, event);
    for (const effect of effects) this.#recordEffect(effect, event);
    outputs.endBatch(this.node, begin.trigger.kind === "sync" ? "sync" : "step");
  }

  #recordTrigger(trigger: Trigger): number {
    const { node } = this;
    const { reporter } = this.#route.world;
    switch (trigger.kind) {
      case "boot":
        return reporter.event(node.incarnation === 0 ? "boot" : "recover", node, node.name, node.incarnation);
      case "settled":
        return reporter.event("settled", node, "", undefined);
      case "sync":
        return reporter.event("disk", node, "sync", trigger.position);
      case "timer":
      case "durable": {
        const { kind, name, args, step, path } = trigger;
        return reporter.event(kind, node, name, args, this.#eventOfStep[step], { path });
      }
      case "call": {
        const { request, args } = this.#calls.get(trigger.ticket)!;
        this.#calls.delete(trigger.ticket);
        return reporter.event("call", node, request, args);
      }
      case "own message":
        return this.#recordDelivery(this.#ownMessages.shift()!);
      case "message": {
        const entry = this.unhandled.get(trigger.ticket)!;
        this.unhandled.delete(trigger.ticket);
        this.#route.timing.undelivered(entry, this.reachedUs);
        return this.#recordDelivery(entry.item);
      }
    }
  }

  #recordDelivery(message: Message): number {
    const { world, network } = this.#route;
    const event = world.reporter.delivery(this.node, message);
    if (this.node.behaviour !== null) network.showToAdversary(message);
    return event;
  }

  #recordEffect(effect: Effect, cause: number): void {
    const { node } = this;
    const { reporter, recorder } = this.#route.world;
    switch (effect.kind) {
      case "request":
      case "indication":
        return reporter.portEvent(effect.kind, node, cause, effect.path, effect.name, effect.args);
      case "note":
        return reporter.note(node, cause, effect.path, effect.name, effect.args);
      case "write":
        node.syncs++;
        return void reporter.event("disk", node, "write", effect.frame, cause);
      case "answer":
        return this.#route.outputs.route(node, { ...effect, event: 0 });
      case "send":
        return this.#send({ ...effect, kind: "message", from: node.id, due: 0, order: 0, event: 0 }, cause);
      case "thrown":
        if (node.behaviour === null) recorder.fail(thrownId, exceptionClause(node.name, effect.text));
    }
  }

  #send(message: Message, cause: number): void {
    if (message.to !== message.from) return this.#route.outputs.route(this.node, message);
    // The process has already delivered this message to itself, so only record it.
    message.event = this.#route.world.reporter.send(this.node, message, cause);
    this.#ownMessages.push(message);
  }
}
