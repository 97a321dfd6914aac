import type { Message, Output } from "../../../model/index.ts";
import { programOf } from "../../../model/runtime/program.ts";
import { senderOf } from "../../../model/runtime/sender.ts";
import { thrownBy } from "../../../model/runtime/thrower.ts";
import { thrownId } from "../../checkers/properties/thrown-id.ts";
import type { FaultInjector } from "../faults/fault-injector.ts";
import type { SimulatedNetwork } from "../network/simulated-network.ts";
import type { CallScheduler } from "./call-scheduler.ts";
import { factsOfException, unknownReceiverText } from "./exception-text.ts";
import type { SimulatedNode } from "./simulated-node.ts";
import type { World } from "./world.ts";

/**
 * Routes the outputs of nodes: messages to the network, indications to the clients and the properties, and durability
 * notices back to the node. Outputs come in batches, one for each step or disk sync. A crash can cut a batch short, and
 * the adversary replaces the messages in the batch of a Byzantine node.
 */
export class OutputRouter {
  readonly #world: World;
  readonly #network: SimulatedNetwork;
  readonly #faults: FaultInjector;
  readonly #calls: CallScheduler;
  /** The messages of the current batch that are held for the adversary; null unless the node is Byzantine. */
  #intercepted: Message[] | null = null;
  /** Number of messages and indications in the current batch so far. */
  #emitted = 0;

  constructor(world: World, network: SimulatedNetwork, faults: FaultInjector, calls: CallScheduler) {
    this.#world = world;
    this.#network = network;
    this.#faults = faults;
    this.#calls = calls;
  }

  /** Starts the batch of outputs that the event `cause` triggers at a node. */
  beginBatch(node: SimulatedNode, cause: number): void {
    this.#world.cause = cause;
    this.#emitted = 0;
    this.#intercepted = node.behaviour === null ? null : [];
  }

  /**
   * Hands intercepted messages to the adversary, then crashes the node if a crash is due. After a step, a Byzantine
   * node may send even if its protocol sent nothing; after a sync, it may not.
   */
  endBatch(node: SimulatedNode, trigger: "step" | "sync"): void {
    const intercepted = this.#intercepted;
    this.#intercepted = null;
    if (intercepted !== null && (trigger === "step" || intercepted.length > 0))
      this.#network.sendByzantine(node, intercepted);
    if (node.outputsLeft === 0 && node.up) this.#faults.crash(node);
  }

  route(node: SimulatedNode, output: Output): void {
    if (output.kind === "durable") return this.#scheduleNotice(node, output);
    this.#emitted++;
    if (this.#emitted > 1) this.#faults.mayCrashMidStep(node);
    if (node.outputsLeft === 0) return;
    if (node.outputsLeft > 0) node.outputsLeft--;
    if (output.kind === "message") this.#send(node, output);
    else this.#indicate(node, output.name, output.args);
  }

  #scheduleNotice({ id, incarnation }: SimulatedNode, output: Extract<Output, { kind: "durable" }>): void {
    const { agenda, cause } = this.#world;
    const { instance, name, args } = output;
    agenda.push(agenda.now, { kind: "notice", node: id, incarnation, instance, name, args, cause });
  }

  #send(node: SimulatedNode, message: Message): void {
    this.#world.rounds?.produced(message);
    const hasReceiver = typeof message.to === "number" && this.#world.nodes[message.to] !== undefined;
    if (!hasReceiver) this.#reportUnknownReceiver(node, message);
    else if (this.#intercepted !== null && message.to !== node.id) this.#intercepted.push(message);
    else this.#network.transmit(node, message);
  }

  /**
   * Records a violation for a message to a process that does not exist. It does not throw, because a message that
   * waited for a disk sync is sent outside any protocol handler.
   */
  #reportUnknownReceiver({ id, name, behaviour }: SimulatedNode, { to, channel }: Message): void {
    if (behaviour !== null) return;
    const { nodes, recorder, input, channels } = this.#world;
    const { processes } = input.setup;
    const error = new Error(`process ${name} ${unknownReceiverText(to, nodes.length)}`);
    thrownBy(error, senderOf(programOf(processes[id]!.stack, channels), channel));
    recorder.fail(thrownId, error.message, factsOfException(error, processes));
  }

  #indicate(node: SimulatedNode, name: string, args: readonly unknown[]): void {
    const { reporter, cause } = this.#world;
    const event = reporter.event("answer", node, name, args, cause);
    reporter.observe("indication", event, node, "", name, args);
    this.#world.witness.indicated(name);
    this.#calls.onIndication(node.id, name);
    this.#world.nemesis?.answered(node.id, name);
  }
}
