import { join } from "node:path";
import { AssertionError, type Message, type NodeId, type TraceEvent } from "../../model/index.ts";
import type { CallItem } from "../simulator/engine/agenda.ts";
import { CallScheduler } from "../simulator/engine/call-scheduler.ts";
import { createNodes, createTraitors, scheduleLife } from "../simulator/engine/create-nodes.ts";
import { deadlineUs } from "../simulator/engine/liveness.ts";
import { OutputRouter } from "../simulator/engine/output-router.ts";
import type { RunInput, RunSource } from "../simulator/engine/run-input.ts";
import type { SimulatedNode } from "../simulator/engine/simulated-node.ts";
import { microseconds } from "../simulator/engine/virtual-time.ts";
import { createWorld, type World } from "../simulator/engine/world.ts";
import type { Fault } from "../simulator/faults/fault.ts";
import { FaultInjector } from "../simulator/faults/fault-injector.ts";
import { SimulatedNetwork } from "../simulator/network/simulated-network.ts";
import { type Call, knownTo } from "../simulator/scenario/scenario.ts";
import { Alarm } from "./alarm.ts";
import { Incarnation, type StepRoute } from "./incarnation.ts";
import type { ProcessPool } from "./process-pool.ts";
import { type Entry, RelayAgenda } from "./relay-agenda.ts";
import type { Death, Effect, Report, StepBegin } from "./relay-protocol.ts";
import { lagUsMaxOf, machineUs, msUntil, nowUs, type TimeBase } from "./scaled-clock.ts";
import { TimingMonitor } from "./timing-monitor.ts";

/** Real time for the processes to build their stacks before time 0. */
const preparationMs = 100;
const alarmMsMax = 1_000;

export interface RelayOptions {
  readonly input: RunInput;
  readonly source: RunSource;
  readonly plan: readonly Fault[];
  /** The pool must have an idle process for each start and restart. */
  readonly pool: ProcessPool;
  /** An empty directory for the logs. */
  readonly directory: string;
  readonly timeScale: number;
  /** A process that reports nothing for this long is given up. */
  readonly silenceMsMax: number;
}

/**
 * Runs a scenario's links, clients and faults around real processes. It uses the simulator's code for them, driven by
 * the machine's clock. The simulator's nodes only keep track of the real processes, and never take a step.
 */
export class Relay {
  readonly world: World;
  readonly faults: FaultInjector;
  readonly calls: CallScheduler;
  readonly timing: TimingMonitor;
  readonly #options: RelayOptions;
  readonly #agenda: RelayAgenda;
  readonly #route: StepRoute;
  readonly #time: TimeBase;
  readonly #running = new Map<NodeId, Incarnation>();
  readonly #downSinceUs = new Map<NodeId, number>();
  readonly #alarm = new Alarm(() => this.#guard(() => this.#turn()));
  #lost: string | undefined;
  #failure: { readonly thrown: unknown } | undefined;
  #isClosed = false;

  constructor(options: RelayOptions) {
    const { input, plan, timeScale: scale } = options;
    this.#options = options;
    this.#agenda = new RelayAgenda(lagUsMaxOf(input));
    const nodes: SimulatedNode[] = [];
    // Properties see the events later, in the order of their times.
    const world = createWorld({ ...input, agenda: this.#agenda, setup: { ...input.setup, properties: [] } }, nodes);
    nodes.push(...createNodes(world, () => undefined));
    const network = new SimulatedNetwork(world, createTraitors(world, plan));
    this.world = world;
    this.faults = new FaultInjector(world, network, (node) => this.#restart(node));
    this.calls = new CallScheduler(world.workload, world.agenda, () => 0);
    this.timing = new TimingMonitor(world);
    const outputs = new OutputRouter(world, network, this.faults, this.calls);
    this.#route = { world, network, outputs, timing: this.timing };
    this.#time = { originUs: machineUs() + preparationMs * 1_000, scale };
    this.#start();
  }

  get nowUs(): number {
    return nowUs(this.#time);
  }

  /** All events before this time are recorded. */
  get reachedUs(): number {
    const reached = [...this.#running.values()].map(({ reachedUs }) => reachedUs);
    return Math.min(this.nowUs, this.#agenda.nextTime, ...reached);
  }

  /** Whether the faults have ended and the clients have finished. */
  get isDone(): boolean {
    const { healed, workload } = this.world;
    const isBusy = [...this.#running.values()].some(({ hasUnhandledCalls }) => hasUnhandledCalls);
    return healed && workload.done && this.faults.allEnded && !isBusy;
  }

  /** Whether no message is on its way, and no node is about to restart. */
  get isSilent(): boolean {
    return this.#agenda.size === 0 && [...this.#running.values()].every(({ unhandled }) => unhandled.size === 0);
  }

  /** Whether nothing will ever happen again. */
  get isStill(): boolean {
    return this.#agenda.size === 0 && [...this.#running.values()].every(({ isIdle }) => isIdle);
  }

  /** Why the run cannot go on: a process has ended or hangs, although no fault was planned. Throws internal errors. */
  lostProcess(): string | undefined {
    if (this.#failure !== undefined) throw this.#failure.thrown;
    return this.#lost;
  }

  /** The events since the last call, in the order of their arrival. */
  takeEvents(): readonly TraceEvent[] {
    return this.world.recorder.trace!.splice(0);
  }

  /** Runs an action on the nodes, the clients or the agenda, at the present time. */
  intervene(action: () => void): void {
    this.#agenda.now = this.nowUs;
    action();
    this.#alarm.set(0);
  }

  /** Makes a call that is in no client's script. The node must be up. */
  request(node: NodeId, call: Call): void {
    this.intervene(() => this.#running.get(node)!.call(call, this.#agenda.now));
  }

  /** Ends the run at a time that all processes have reached, and gives them back to the pool. */
  async close(endUs: number): Promise<void> {
    this.#isClosed = true;
    this.#alarm.cancel();
    const running = [...this.#running.values()];
    for (const { unhandled } of running) for (const entry of unhandled.values()) this.timing.undelivered(entry, endUs);
    await Promise.all(running.map(({ remote }) => this.#options.pool.giveBack(remote)));
  }

  #start(): void {
    const { nodes, agenda, input } = this.world;
    for (const fault of this.#options.plan) this.faults.schedule(fault);
    agenda.push(deadlineUs(input.setup, 0), { kind: "heal" });
    for (const node of nodes) if (scheduleLife(this.world, node)) this.#boot(node);
    this.calls.start();
    this.#turn();
  }

  #restart(node: SimulatedNode): void {
    node.restart();
    this.#boot(node);
    this.calls.onRestart(node.id);
  }

  #boot(node: SimulatedNode): void {
    const { pool, source, plan, directory, input } = this.#options;
    const remote = pool.take();
    const life = new Incarnation(node, remote, this.#route);
    this.#running.set(node.id, life);
    remote.onReport = this.#listenerOf(life);
    void remote.ended.then((how) => {
      if (this.#running.get(node.id) === life) this.#lost ??= `the process of ${node.name} ${how}`;
    });
    remote.send({
      kind: "boot",
      dueUs: this.#agenda.now,
      node: node.id,
      knows: knownTo(input.setup.processes, node.id),
      incarnation: node.incarnation,
      source,
      plan,
      time: this.#time,
      logFile: join(directory, `${node.id}.log`),
    });
  }

  #guard(action: () => void): void {
    if (this.#isClosed || this.#failure !== undefined) return;
    try {
      action();
    } catch (thrown) {
      this.#failure = { thrown };
    }
  }

  #listenerOf(life: Incarnation): (report: Report) => void {
    let step: { readonly begin: StepBegin; readonly effects: Effect[] } | undefined;
    return (report) =>
      this.#guard(() => {
        if (report.kind === "begin") step = { begin: report, effects: [] };
        else if (report.kind === "end") {
          // A partition that began or ended before the step applies to its messages.
          this.#runDue();
          this.#agenda.now = step!.begin.atUs;
          life.record(step!.begin, step!.effects);
          this.#alarm.set(0);
        } else if (report.kind === "progress") {
          life.reachedUs = report.atUs;
          life.hasWork = report.hasWork;
          life.heardAtMs = performance.now();
        } else if (report.kind === "death") this.#died(life, report);
        else if (report.kind !== "stopped") step!.effects.push(report);
      });
  }

  #died({ node, unhandled, crash }: Incarnation, { atUs, leaves, unsyncedFrames }: Death): void {
    this.#running.delete(node.id);
    this.#downSinceUs.set(node.id, atUs);
    this.#agenda.now = atUs;
    for (const entry of unhandled.values()) this.#agenda.postpone(entry);
    if (unsyncedFrames > 0) this.world.recorder.strike("unsynced write lost");
    // Nodes that are down restart at the end of the fault window. If this report of a crash arrives after that, restart
    // the node at once.
    const recoverAt = crash?.recoverAt ?? (this.world.healed ? atUs / microseconds : undefined);
    if (leaves) this.faults.leave(node);
    else this.faults.crash(node, recoverAt);
    this.#alarm.set(0);
  }

  #turn(): void {
    this.#runDue();
    const { silenceMsMax } = this.#options;
    for (const life of this.#running.values()) {
      life.remote.flush();
      if (life.node.pausedUntil > this.nowUs) life.heardAtMs = performance.now();
      if (performance.now() - life.heardAtMs > silenceMsMax)
        this.#lost ??= `the process of ${life.node.name} did not respond for ${silenceMsMax / 1_000} s: a handler loops forever, or the machine is overloaded`;
    }
    this.#alarm.set(Math.min(alarmMsMax, msUntil(this.#agenda.nextTime, this.#time)));
  }

  #runDue(): void {
    const limitUs = this.nowUs;
    while (this.#agenda.nextTime <= limitUs) this.#dispatch(this.#agenda.popEntry()!);
  }

  #dispatch(entry: Entry): void {
    const { item, dueUs } = entry;
    const { nodes } = this.world;
    switch (item.kind) {
      case "message":
        return this.#forward({ ...entry, item });
      case "call":
        return this.#call(item, dueUs);
      case "begin":
        return this.#begin(item.fault, entry);
      case "end":
        return this.#end(item.fault);
      case "recover":
        return this.faults.recover(nodes[item.node]!);
      case "leave": {
        const life = this.#running.get(item.node);
        if (life !== undefined) return life.remote.send({ kind: "crash", dueUs, outputs: 0, leaves: true });
        return this.#isEarly(entry) ? this.#agenda.postpone(entry) : this.faults.leave(nodes[item.node]!);
      }
      case "heal":
        for (const { remote } of this.#running.values()) remote.send({ kind: "heal", dueUs });
        return this.faults.heal();
      default:
        throw new AssertionError(`processes schedule their own ${item.kind}`);
    }
  }

  #isEarly({ dueUs }: Entry): boolean {
    return dueUs > this.nowUs;
  }

  #forward(entry: Entry<Message>): void {
    const { item: message } = entry;
    const life = this.#running.get(message.to);
    if (life === undefined) {
      // The receiver is down, but may be up again by the time the message is due.
      if (this.#isEarly(entry)) return this.#agenda.postpone(entry);
      // If the receiver was still up when the message was due, the message was late.
      this.#agenda.now = Math.max(entry.dueUs, this.#downSinceUs.get(message.to) ?? 0);
      this.timing.undelivered(entry, this.#agenda.now);
    }
    if (!this.#route.network.dropsOnArrival(message)) life!.deliver(entry);
  }

  #call({ running: client, next }: CallItem, dueUs: number): void {
    const life = this.#running.get(client.node);
    // If the node is down, its restart schedules the call again.
    if (life === undefined || !this.calls.isDue(client, next)) return;
    const call = this.calls.take(client);
    life.call(call, dueUs);
    if (call.until === undefined) this.calls.scheduleNext(client);
  }

  #begin(fault: Fault, entry: Entry): void {
    const life = "node" in fault ? this.#running.get(fault.node) : undefined;
    if (fault.kind === "crash" && life !== undefined) {
      this.faults.delegate();
      life.crash = { recoverAt: fault.recoverAt };
      return life.remote.send({ kind: "crash", dueUs: entry.dueUs, outputs: fault.outputs ?? 0, leaves: false });
    }
    this.faults.begin(fault);
    if (fault.kind !== "pause") return;
    life?.remote.child.signal("SIGSTOP");
    this.#agenda.push(fault.until * microseconds, { kind: "end", fault });
  }

  #end(fault: Fault): void {
    if (fault.kind !== "pause") return this.faults.end(fault);
    const life = this.#running.get(fault.node);
    if (life !== undefined && life.node.pausedUntil <= this.#agenda.now) life.remote.child.signal("SIGCONT");
  }
}
