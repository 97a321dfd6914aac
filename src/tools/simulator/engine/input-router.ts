import type { Message, NodeId, TimerBox } from "../../../model/index.ts";
import type { SimulatedNetwork } from "../network/simulated-network.ts";
import type { Call } from "../scenario/scenario.ts";
import type { CallItem, Item, NoticeItem, SettleItem, SyncItem, TimerItem } from "./agenda.ts";
import type { CallScheduler } from "./call-scheduler.ts";
import { scheduleLife } from "./create-nodes.ts";
import type { OutputRouter } from "./output-router.ts";
import type { SimulatedNode } from "./simulated-node.ts";
import { type Handler, StepRunner } from "./step-runner.ts";
import type { World } from "./world.ts";

const onMessage: Handler<Message> = ({ machine }, message, { recorder }) => {
  if (!machine.deliver(message)) recorder.strike("message for nobody");
};

const onTimer: Handler<TimerBox> = ({ machine }, box) => machine.fire(box);

const onSettle: Handler<null> = (node) => {
  // Clear the flag here, after the step runner has called `rebuild`. If the flag were cleared earlier, `rebuild` would
  // schedule a second settle event.
  node.settleScheduled = false;
  node.machine.settle();
};

const onNotice: Handler<NoticeItem> = ({ machine, behaviour }, { instance, name, args }, { input }) => {
  const current = input.laws.rebuild && behaviour !== "twins" ? machine.at(instance.path) : instance;
  if (current !== undefined) machine.durable(current, name, args);
};

const onRequest: Handler<Call> = ({ machine }, { request, args }) => machine.request(request, args);

const onBoot: Handler<null> = ({ machine }) => machine.boot();

/**
 * Delivers inputs to nodes: boots, messages, timeouts, disk syncs and client calls. For each, it checks that the node
 * can receive it now, records the event, and runs the node's step.
 */
export class InputRouter {
  /** Number of messages delivered so far. */
  deliveries = 0;
  /** Number of timers that have fired so far. */
  timeouts = 0;
  readonly #world: World;
  readonly #network: SimulatedNetwork;
  readonly #outputs: OutputRouter;
  readonly #calls: CallScheduler;
  readonly #steps: StepRunner;

  constructor(world: World, network: SimulatedNetwork, outputs: OutputRouter, calls: CallScheduler) {
    this.#world = world;
    this.#network = network;
    this.#outputs = outputs;
    this.#calls = calls;
    this.#steps = new StepRunner(world, outputs);
  }

  /** Boots a node at the start of the run, or schedules its late join. Also schedules its departure, if it has one. */
  start(node: SimulatedNode): void {
    if (scheduleLife(this.#world, node)) this.#boot(node, "boot");
  }

  /** Boots a node that is down, because it crashed or because it joins late. */
  restart(node: SimulatedNode): void {
    const kind = node.awaitsFirstBoot ? "boot" : "recover";
    node.restart();
    this.#boot(node, kind);
    const request = this.#world.input.setup.faults?.setBackRequest;
    if (request !== undefined && node.lastRestore !== null && node.up) this.#request(node, request, node.lastRestore);
    this.#calls.onRestart(node.id);
  }

  message(message: Message): void {
    if (this.#network.dropsOnArrival(message)) return;
    const node = this.#receiver(message.to, message);
    if (node === undefined) return;
    const event = this.#world.reporter.delivery(node, message);
    this.deliveries++;
    if (node.behaviour !== null) this.#network.showToAdversary(message);
    this.#steps.run(node, event, onMessage, message);
  }

  timer(item: TimerItem): void {
    const { recorder, agenda, reporter } = this.#world;
    if (!agenda.isDue(item)) return;
    const node = this.#receiver(item.node, item, item.incarnation);
    if (node === undefined) return;
    const { box } = item;
    box.armed = false;
    this.timeouts++;
    const event = recorder.event("timer", node.id, agenda.now, 0, box.key, box.args);
    if (reporter.isTracing)
      reporter.trace("timer", event, node, box.event, { path: box.instance.path, name: box.name, data: box.args });
    this.#steps.run(node, event, onTimer, box);
  }

  /** A sync runs no protocol code. It releases the outputs that were waiting for the synced writes. */
  sync(item: SyncItem): void {
    const node = this.#receiver(item.node, item, item.incarnation);
    if (node === undefined) return;
    const { agenda, reporter, input } = this.#world;
    const now = input.schedule === "ordered" ? Number.POSITIVE_INFINITY : agenda.now;
    const position = node.disk.sync(now, item.framesLeft);
    this.#outputs.beginBatch(node, reporter.event("disk", node, "sync", position));
    node.gate.advance(position);
    this.#outputs.endBatch(node, "sync");
  }

  settle(item: SettleItem): void {
    const node = this.#receiver(item.node, item, item.incarnation);
    if (node === undefined) return;
    const event = this.#world.reporter.event("settled", node, "", undefined);
    this.#steps.run(node, event, onSettle, null);
  }

  notice(item: NoticeItem): void {
    const node = this.#receiver(item.node, item, item.incarnation);
    if (node === undefined) return;
    const { reporter } = this.#world;
    const details = reporter.isTracing ? { path: item.instance.path } : undefined;
    const event = reporter.event("durable", node, item.name, item.args, item.cause, details);
    this.#steps.run(node, event, onNotice, item);
  }

  call(item: CallItem): void {
    const client = item.running;
    if (!this.#calls.isDue(client, item.next)) return;
    const node = this.#receiver(client.node, item);
    if (node === undefined) return;
    const { request, args, until } = this.#calls.take(client);
    this.#request(node, request, args);
    if (until === undefined) this.#calls.scheduleNext(client);
  }

  #request(node: SimulatedNode, request: string, args: readonly unknown[]): void {
    const { reporter } = this.#world;
    this.#world.witness.requested(node.name);
    const event = reporter.event("call", node, request, args);
    reporter.observe("request", event, node, "", request, args);
    this.#steps.run(node, event, onRequest, { request, args });
  }

  #boot(node: SimulatedNode, kind: "boot" | "recover"): void {
    const { reporter } = this.#world;
    const event = reporter.event(kind, node, node.name, node.incarnation);
    reporter.observe(kind, event, node, "", "", []);
    this.#steps.run(node, event, onBoot, null);
  }

  /**
   * The node, if it can handle the item now. The item is discarded if the node is down or in another incarnation, and
   * rescheduled if the node is paused.
   */
  #receiver(id: NodeId, item: Item, incarnation?: number): SimulatedNode | undefined {
    const { nodes, agenda } = this.#world;
    const node = nodes[id]!;
    if (!node.up || (incarnation !== undefined && node.incarnation !== incarnation)) return undefined;
    if (node.pausedUntil <= agenda.now) return node;
    agenda.push(node.pausedUntil, item);
    return undefined;
  }
}
