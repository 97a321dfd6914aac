import { type Decision, type Message, observing, type Trace } from "../../../model/index.ts";
import type { Prospect } from "../../checkers/index.ts";
import type { Fault } from "../faults/fault.ts";
import { FaultInjector } from "../faults/fault-injector.ts";
import { faultPlanOf, traitorsIn } from "../faults/fault-plan.ts";
import { RoundFaults } from "../faults/rounds/round-faults.ts";
import { isByRound, withTwins } from "../faults/rounds/round-runs.ts";
import type { FaultControl } from "../harsh/fault-control.ts";
import { drawHarshVariant, type HarshVariant } from "../harsh/harsh-variant.ts";
import { Nemesis } from "../harsh/nemesis.ts";
import { drawFlips } from "../harsh/shapes/flips.ts";
import { Lanes } from "../harsh/shapes/lanes.ts";
import { Reigns } from "../harsh/shapes/reigns.ts";
import { shapeOfRun } from "../harsh/shapes/shape.ts";
import { drawTactics, planBeside, type Tactics } from "../harsh/tactics.ts";
import { SimulatedNetwork } from "../network/simulated-network.ts";
import { UsageError } from "../scenario/usage-error.ts";
import type { Item } from "./agenda.ts";
import { type BoxRun, blackBoxesOf } from "./black-box.ts";
import { CallScheduler } from "./call-scheduler.ts";
import { createNodes, createTraitors } from "./create-nodes.ts";
import { deliveriesPerTimeoutMax, EndlessWatch, isEndless } from "./endless-runs.ts";
import { InputRouter } from "./input-router.ts";
import { deadlineUs, livenessPollUs, prospectOf, resolvePending, type Timing } from "./liveness.ts";
import { AgendaFullError } from "./ordered-agenda.ts";
import { OutputRouter } from "./output-router.ts";
import type { Owed, Violation } from "./recorder.ts";
import { type RunInput, type RunResult, traceHeaderOf } from "./run-input.ts";
import type { SimulatedNode } from "./simulated-node.ts";
import { drawSwarmVariant } from "./swarm.ts";
import { microseconds } from "./virtual-time.ts";
import { type ActionWatcher, createWorld, type World } from "./world.ts";

/*
 * A deterministic discrete-event simulation. The main loop pops the next item from the agenda, which advances virtual
 * time. A fault goes to the FaultInjector. Any other item goes to the InputRouter, which runs one step of a node. The
 * OutputRouter passes the step's outputs to the network and the clients, and they push new items onto the agenda. The
 * Recorder observes every event and checks the properties. All randomness comes from `choices`.
 */

/** What an agenda needs to decide as the run goes. The arrays keep growing. */
export interface Controls {
  readonly trace: Trace;
  readonly violations: readonly Violation[];
  /** Records the loss of a message that the agenda will not deliver. */
  lose(message: Message): void;
  /** For an agenda that takes the run over on its way. */
  readonly world: World;
  unscheduled(): SimulatedNetwork["unscheduled"];
}

/** It is no method, because the package exports `Simulation`, and the controls are internal. */
export let controlsOf: (simulation: Simulation) => Controls;

/** Runs a simulation up to a time, and takes the obligations that are pending then for violations. It is internal too. */
export let runUntil: (simulation: Simulation, endMs: number) => RunResult;

/** One run of a scenario in virtual time. The same input and the same choices always give the same run. */
export class Simulation {
  readonly #world: World;
  readonly #nodes: SimulatedNode[] = [];
  readonly #plan: Fault[];
  readonly #network: SimulatedNetwork;
  readonly #faults: FaultInjector;
  readonly #calls: CallScheduler;
  readonly #outputs: OutputRouter;
  readonly #inputs: InputRouter;
  readonly #boxes: BoxRun | undefined;
  readonly #harsh: HarshVariant | undefined;

  constructor(given: RunInput) {
    // The swarm variant and the workload are drawn before the recorder exists, so their decisions are not traced.
    const onDecision = (decision: Decision): void => (this.#world as World | undefined)?.recorder.decided(decision);
    const drawn = drawSwarmVariant(given.trace ? { ...given, choices: observing(given.choices, onDecision) } : given);
    const byRound = isByRound(drawn);
    const variant = byRound ? withTwins(drawn) : drawn;
    // A pinned run asks for its shape too. So its replay string keeps that edit, and the studio finds the original run.
    const shape = given.schedule === "timed" ? shapeOfRun(variant) : undefined;
    const harsh = given.timescale && drawHarshVariant(variant, given.timescale, byRound ? "rounds" : shape);
    this.#harsh = harsh;
    const input = harsh?.input ?? variant;
    const tactics = harsh === undefined ? undefined : drawTactics(harsh);
    const world = createWorld(input, this.#nodes);
    this.#world = world;
    this.#plan = planBeside(tactics, faultPlanOf(input), input.setup);
    if (harsh?.style === "flips") this.#plan.push(...drawFlips(input, tactics!));
    this.#nodes.push(...createNodes(world, (node, output) => this.#outputs.route(node, output)));
    if (byRound) world.rounds = new RoundFaults(world, traitorsIn(this.#plan));
    const network = new SimulatedNetwork(world, createTraitors(world, this.#plan));
    this.#network = network;
    this.#faults = new FaultInjector(world, network, (node) => this.#inputs.restart(node));
    this.#calls = new CallScheduler(world.workload, world.agenda, (client) => world.nemesis?.holdOf(client) ?? 0);
    this.#outputs = new OutputRouter(world, network, this.#faults, this.#calls);
    this.#inputs = new InputRouter(world, network, this.#outputs, this.#calls);
    if (tactics !== undefined) world.nemesis = this.#nemesisWith(tactics);
    this.#boxes = blackBoxesOf(input.setup)?.host(world, this.#outputs, this.#faultControl().inject);
  }

  #nemesisWith(tactics: Tactics): ActionWatcher {
    if (this.#harsh?.style === "lanes") return new Lanes(this.#world, tactics);
    if (this.#harsh?.style === "reigns") return new Reigns(this.#world, tactics, this.#calls, this.#faultControl());
    return new Nemesis(this.#world, tactics, this.#calls, this.#faultControl());
  }

  /** The liveness timeout of a harsh run grows with the fault window, and a shape may end that window very early. */
  get #timing(): Timing {
    const { healedAtUs } = this.#faults;
    if (healedAtUs === null || this.#harsh === undefined) return this.#world.input.setup;
    return this.#harsh.timingAfter(healedAtUs / microseconds);
  }

  #faultControl(): FaultControl {
    return {
      beginPartition: (sides) => this.#faults.beginPartition(sides),
      endPartition: () => this.#faults.endPartition(),
      inject: (fault) => {
        this.#plan.push(fault);
        this.#faults.schedule(fault);
      },
      lastsUntilUs: () =>
        Math.ceil(
          Math.max(0, ...this.#plan.map((fault) => ("until" in fault ? fault.until : fault.at))) * microseconds,
        ),
    };
  }

  /** Runs the simulation to its end and checks the properties. */
  run(): RunResult {
    const world = this.#world;
    const { recorder, workload, input } = world;
    const ended = this.#guardedLoop(deadlineUs(input.setup, 1));
    const misspelling = workload.findMisspelling();
    if (misspelling !== undefined) throw new UsageError(misspelling);
    if (ended === "violated") return this.#result(ended, false);
    const isFair = ended === "patience" || (ended === "quiet" && world.healed);
    const judged = isFair && this.#faults.withinTolerance;
    const pending = recorder.finish(prospectOf(world), judged);
    // Take the result before any extension of the run. Its `violations` is the recorder's array, and can still grow.
    const result = this.#result(ended, judged);
    let { overdue } = result;
    if (ended === "patience" && pending.length > 0)
      overdue = [
        ...overdue,
        ...resolvePending(world, this.#timing, pending, this.#calls, (item) => this.#dispatch(item)),
      ];
    else recorder.breach(pending);
    const storm = this.#isStorm() && { isStorm: true };
    return { ...result, ended: recorder.violations.length > 0 ? "violated" : ended, overdue, ...storm };
  }

  #isStorm(): boolean {
    const { recorder, input } = this.#world;
    const { deliveries, timeouts } = this.#inputs;
    return recorder.processed > input.eventsMax && deliveries > deliveriesPerTimeoutMax * timeouts;
  }

  /**
   * The obligations that are pending now, assuming that no further fault occurs. They are not violations, because a
   * scripted run may simply end early.
   */
  outstanding(correct: Prospect["correct"] = prospectOf(this.#world).correct): readonly Owed[] {
    return this.#world.recorder.pending({ ...prospectOf(this.#world), correct, healed: true });
  }

  static {
    runUntil = (simulation, endMs) => {
      const ended = simulation.#guardedLoop(endMs * microseconds);
      if (ended !== "violated" && simulation.#faults.withinTolerance)
        simulation.#world.recorder.breach(simulation.outstanding());
      return simulation.#result(ended, false);
    };
    controlsOf = (simulation) => {
      const { recorder, input } = simulation.#world;
      return {
        trace: { header: traceHeaderOf(input, simulation.#nodes), events: recorder.trace ?? [] },
        violations: recorder.violations,
        lose: (message) => simulation.#network.drop(message, "lost"),
        world: simulation.#world,
        unscheduled: () => simulation.#network.unscheduled,
      };
    };
  }

  #guardedLoop(endUs: number): RunResult["ended"] {
    const { agenda, input } = this.#world;
    for (const fault of this.#plan) this.#faults.schedule(fault);
    if (input.schedule === "timed") agenda.push(deadlineUs(input.setup, 0), { kind: "heal" });
    try {
      return this.#loop(endUs);
    } catch (thrown) {
      if (thrown instanceof AgendaFullError) return "budget";
      throw thrown;
    } finally {
      this.#boxes?.end();
    }
  }

  #loop(plannedEndUs: number): RunResult["ended"] {
    const { agenda, recorder, input } = this.#world;
    this.#world.inspector.afterBoots(() => {
      for (const node of this.#nodes) this.#inputs.start(node);
    });
    this.#calls.start();
    const { eventsMax, stopAtViolation } = input;
    const watch = isEndless(stopAtViolation) ? new EndlessWatch(this.#world, this.#inputs) : undefined;
    let polledAtUs = 0;
    let endUs = plannedEndUs;
    for (;;) {
      if (recorder.violations.length > 0 && recorder.stops(stopAtViolation)) return "violated";
      if (this.#boxes?.isOver === true) return "quiet";
      if (recorder.processed > eventsMax) return "budget";
      // An exhaustive run may reach the liveness timeout while it still holds back a message. Such a run is unfair, so
      // it gives no verdict on liveness.
      if (agenda.nextTime > endUs) return agenda.size === 0 ? "quiet" : agenda.isIdle ? "patience" : "budget";
      // A protocol that retransmits forever never empties the agenda, so stop as soon as no work is pending.
      if (this.#world.healed && agenda.now - polledAtUs > livenessPollUs) {
        polledAtUs = agenda.now;
        if (this.#isQuiescent()) return "quiet";
      }
      if (this.#faults.mayCrash()) continue;
      const item = agenda.pop();
      if (item === undefined) return "quiet";
      this.#dispatch(item);
      watch?.after(item);
      if (item.kind === "heal" && this.#harsh !== undefined) endUs = Math.min(endUs, deadlineUs(this.#timing, 1));
    }
  }

  #isQuiescent(): boolean {
    const { agenda, workload, recorder } = this.#world;
    return agenda.isIdle && workload.done && this.#faults.allEnded && !recorder.owes(prospectOf(this.#world));
  }

  #dispatch(item: Item): void {
    switch (item.kind) {
      case "message":
        return this.#inputs.message(item);
      case "timer":
        return this.#inputs.timer(item);
      case "sync":
        return this.#inputs.sync(item);
      case "settle":
        return this.#inputs.settle(item);
      case "notice":
        return this.#inputs.notice(item);
      case "call":
        return this.#inputs.call(item);
      case "begin":
        return this.#faults.begin(item.fault);
      case "end":
        return this.#faults.end(item.fault);
      case "recover":
        return this.#faults.recover(this.#nodes[item.node]!);
      case "leave":
        return this.#faults.leave(this.#nodes[item.node]!);
      case "heal":
        return this.#faults.heal();
    }
  }

  #result(ended: RunResult["ended"], judged: boolean): RunResult {
    const { recorder, agenda, input } = this.#world;
    const { notes } = this.#world.reporter.printed;
    const printed = notes.length > 0 && { printed: notes };
    const trace = recorder.trace && { header: traceHeaderOf(input, this.#nodes), events: recorder.trace, ...printed };
    return {
      violations: recorder.violations,
      hash: recorder.hash,
      events: recorder.events,
      deliveries: this.#inputs.deliveries,
      ...(this.#world.reporter.hasRounds && { hasRounds: true }),
      writes: this.#nodes.map(({ syncs }) => syncs),
      durationMs: agenda.now / microseconds,
      windowMs: (this.#faults.healedAtUs ?? deadlineUs(input.setup, 0)) / microseconds,
      ended,
      judged,
      exercised: recorder.exercised(),
      struck: new Map(recorder.struck),
      marks: recorder.marks,
      overdue: recorder.undecided,
      trace: trace && (blackBoxesOf(input.setup)?.storyOf(trace) ?? trace),
      plan: this.#plan,
      ...(this.#boxes ? { caveats: this.#boxes.caveats } : { occurrences: this.#world.witness.occurrences }),
    };
  }
}
