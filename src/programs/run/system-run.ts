import { dirname } from "node:path";
import { forgetWarnings } from "../../model/arguments/unknown-options.ts";
import { assert, type EventId, type NodeId } from "../../model/index.ts";
import { Remarks, withoutIds, withTally } from "../../tools/simulator/campaign/box-summary.ts";
import type { BoxEngine, BoxRun } from "../../tools/simulator/engine/black-box.ts";
import type { BoxCaveats } from "../../tools/simulator/engine/run-input.ts";
import type { StoryFacts } from "../../tools/trace/view/story-facts.ts";
import { DatabaseProcess } from "../databases/database-process.ts";
import { type Database, failureText } from "../databases/prepare-database.ts";
import { modules } from "../modules/module-set.ts";
import type { Namespace } from "../modules/namespaces.ts";
import { tellsOfMissingAddon, withAddonAdvice } from "../modules/optional-addons.ts";
import { Addresses } from "../network/addresses.ts";
import type { Segment } from "../network/connection.ts";
import type { Network } from "../network/tcp-stack.ts";
import { resetGlobals } from "../node/globals.ts";
import { canDrain } from "../node/node-internals.ts";
import { resetShared } from "../node/shared-objects.ts";
import { type SimulatedProcess, shutdownUsMax } from "../process/simulated-process.ts";
import { shortened } from "../shortened.ts";
import type { Exit, System } from "../system.ts";
import { Calls, testNode } from "./calls.ts";
import { CrashLoops, provenUs } from "./crash-loops.ts";
import type { FaultKind, RunPlan } from "./fault-plan.ts";
import { Faults } from "./faults.ts";
import type { Host } from "./hosts.ts";
import { Machine, type RunSite } from "./machine.ts";
import type { SystemProperty } from "./properties.ts";
import { simulatorOf, type TestSite, warmUpUs } from "./simulator.ts";
import { StartWatch } from "./start-watch.ts";
import type { KnownSteps } from "./sweep.ts";
import { errorText, framesOf, valueText, withPlace } from "./texts.ts";
import { TimeWatch } from "./time-watch.ts";
import { Traffic } from "./traffic.ts";
import { remarkOnStandIns } from "./unused-stand-ins.ts";

/** What all runs of a system share. */
export interface SystemPlan extends Pick<System, "faults" | "timeoutMs" | "linearizable"> {
  readonly hosts: readonly Host[];
  /** Finds the test among the exports of the system's file, which each run evaluates anew. */
  testOf(exports: Namespace): System["test"];
  readonly steps?: KnownSteps;
  /** The probe is a run without faults before the search. It goes on after the test, to see whether the programs stay up. */
  readonly isProbe?: boolean;
  /** Why a program didn't start in the probe. No further run is worth its cost then. */
  readonly failureToStart?: string | undefined;
  /** What every verdict has to name as not tried. */
  readonly notTried?: readonly string[];
}

/** The name of the decisions that vary the network and the disks from run to run. Alternative 0 is the plainest. */
export const settingDecision = "setting";
/** The number of the setting that splits writes. */
export const splitSetting = 1;

/** A database server has a real disk, and real descriptors. */
const ofSimulatedFiles: readonly (FaultKind | undefined)[] = ["fullDisks", "damagedDisks", "descriptorLimits"];

/** The hosts that faults may hit: those of one kind, or of any. */
export const victimsOf = ({ hosts, faults }: SystemPlan, kind?: FaultKind): readonly NodeId[] =>
  hosts.flatMap(({ name, group, database }, node) => {
    const isNamed = faults?.hosts?.some((one) => one === name || one === group) ?? true;
    const isSpared = node === testNode || (database !== undefined && ofSimulatedFiles.includes(kind));
    return isNamed && !isSpared ? node : [];
  });

const startGapUs = 100_000;
const timeoutMsDefault = 120_000;

/** The headings of the remarks on a test that passes. */
const headings = {
  noFault: "No fault is injected",
  noOverlap: "No fault strikes during a call",
  noCheck: "No call or request follows the end of the faults, sim.healed()",
  pending: "Pending when the test returns",
  exits: "Programs that exit by themselves",
  returns: "The test returns a result that nobody reads",
  printed: "An assertion of the test fails, but is only printed",
} as const;

/** One run of a system: its machines, its faults and its test. */
export class SystemRun implements BoxRun {
  isOver = false;
  /** What the test threw first, with its place. */
  testError: string | undefined;
  readonly faults: Faults;
  /** Only the probe has one. */
  readonly starts: StartWatch | undefined;
  readonly #plan: SystemPlan;
  readonly #sizeShareMin: number;
  readonly #timeoutMs: number;
  readonly #engine: BoxEngine;
  readonly #machines: readonly Machine[];
  readonly #calls: Calls;
  readonly #watch: TimeWatch;
  readonly #exitWaiters: TestSite["exitWaiters"] = new Map();
  readonly #crashLoops = new CrashLoops();
  readonly #notTried: Set<string>;
  readonly #remarks = new Remarks();
  readonly #traffic: Traffic;
  /** By node, through all starts of a database. */
  readonly #connectionCounts = new Map<NodeId, number>();
  #testSite: TestSite | undefined;
  /** When the test last sent a signal to a program, or started one that it had stopped. */
  #interferedAtUs: number | undefined;
  #escape: string | undefined;
  #idle: string | undefined;
  #violated: SystemProperty | undefined;
  /** Once the test has ended, only the programs can violate a property. */
  #hasTestEnded = false;

  constructor(plan: SystemPlan, engine: BoxEngine, { faults, sizeShareMin }: RunPlan) {
    assert(canDrain(), "a run of programs must not start inside a microtask");
    const { hosts, linearizable } = plan;
    this.#plan = plan;
    this.#sizeShareMin = sizeShareMin;
    this.#timeoutMs = plan.timeoutMs ?? timeoutMsDefault;
    this.#engine = engine;
    const inits = hosts.flatMap(({ database }) => database?.initCaveats ?? []);
    this.#notTried = new Set([...(plan.notTried ?? []), ...inits.flatMap(({ notTried }) => notTried)]);
    for (const { heading, key, item } of inits.flatMap(({ remarks }) => remarks)) this.#remarks.add(heading, key, item);
    this.#traffic = new Traffic(
      hosts.map(({ name }) => name),
      this.#remarks,
    );
    const site = this.#site();
    this.#machines = hosts.map((host, node) => new Machine(site, node, host));
    this.faults = new Faults(engine, this.#machines, victimsOf(plan), faults, this.#timeoutMs, plan.steps?.recurring);
    this.#calls = new Calls({
      engine,
      linearizable,
      escape: site.escape,
      leaveOut: site.leaveOut,
      failed: (error) => this.#threw(testNode, error),
      isUndisturbed: () => !this.faults.hasStruck,
      isExcused: ({ atUs }) =>
        this.#machines.some(({ isHeldDown }) => isHeldDown) ||
        (this.#interferedAtUs !== undefined && atUs < this.#interferedAtUs + provenUs),
      ended: ({ atUs }) => {
        if (this.faults.lastEndUs >= atUs) this.#remarks.refute(headings.noOverlap);
      },
    });
    this.#watch = new TimeWatch({
      engine,
      machine: this.#machines[testNode]!,
      calls: this.#calls,
      faults: this.faults,
      timeoutMs: this.#timeoutMs,
      stuck: (clause, marked) => this.#violate("calls", testNode, clause, { marked }),
    });
    this.starts = plan.isProbe === true ? this.#startWatch() : undefined;
    if (plan.failureToStart !== undefined) this.#undecided(plan.failureToStart);
  }

  get hasDrawn(): boolean {
    return (this.#testSite?.draws ?? 0) > 0;
  }

  #startWatch(): StartWatch {
    return new StartWatch({
      machines: this.#machines,
      crashLoops: this.#crashLoops,
      servers: this.#traffic.servers,
      isExplained: () => (this.#escape ?? this.#interferedAtUs) !== undefined || this.#violated === "exceptions",
    });
  }

  /** Lets the programs go on after the test, which can't fail any more. */
  #runOn(forUs: number, then: () => void): void {
    this.#hasTestEnded = true;
    this.faults.end();
    this.#machines[testNode]!.after(forUs, then);
  }

  #runOnWhileInDoubt(starts: StartWatch, passedUs: number = provenUs): void {
    const next = (): void =>
      starts.isInDoubt(passedUs) ? this.#runOnWhileInDoubt(starts, passedUs + provenUs) : this.#pass();
    this.#runOn(provenUs, next);
  }

  #site(): RunSite {
    const engine = this.#engine;
    const { hosts } = this.#plan;
    const setting = (which: number, values: readonly number[]): number =>
      values[engine.choices.below(settingDecision, which, 0, values.length)]!;
    const send: BoxEngine["send"] = (from, to, body) => {
      const segment = body as Segment;
      this.#traffic.sent(from, to, segment);
      engine.send(from, to, segment);
    };
    const network: Network = {
      engine: { ...engine, send },
      addresses: new Addresses(hosts.map(({ name }) => name)),
      windowBytes: setting(0, [4 << 20, 4 << 20, 256 << 10, 32 << 10]),
      splitEvery: setting(splitSetting, [0, 0, 16, 3]),
      conversations: [],
      stacks: [],
      wrote: (node, connection, bytes) => {
        if (node === testNode) this.#looked();
        this.faults.steps.wrote(node, connection, bytes);
        this.#traffic.wrote(connection, bytes, node === testNode && this.#calls.pending.size === 0);
      },
      beforeData: (node, connection) => this.faults.beforeData(node, connection),
    };
    return {
      network,
      folder: dirname(hosts[testNode]!.run),
      syncUsMax: setting(2, [1_000, 1_000, 5_000, 30_000]),
      launch: (process) => this.#launch(process),
      moment: (node, change) => this.faults.atMoment(node, change),
      leaveOut: (what) => this.#notTried.add(what),
      escape: (why) => this.#undecided(why),
      threw: (node, error) => this.#threw(node, error, "has an uncaught exception"),
      exited: (node, exit, lifeUs) => this.#exited(node, exit, lifeUs),
    };
  }

  get caveats(): BoxCaveats {
    const why = this.isOver ? this.#escape : "a run reached the limit on events before its end: shorten the test";
    const outcomes = this.#crashLoops.addTo(this.#calls.outcomes, this.#machines, this.faults.hasStruck);
    if (this.faults.hasStruck) this.#remarks.refute(headings.noFault);
    remarkOnStandIns(this.#machines, this.#remarks, this.#hasTestEnded);
    const { steps } = this.#plan;
    const swept = (keys: Iterable<string>): readonly string[] => [...keys].filter((key) => steps!.swept.has(key));
    const summary = {
      calls: this.#traffic.finish().reduce(withTally, this.#calls.tallies),
      remarks: this.#remarks.all,
      warnings: this.#calls.warnings,
      steps: steps?.swept.size ? { seen: swept(this.faults.stepsSeen), hit: swept(this.faults.stepsHit) } : undefined,
    };
    const logs = this.#plan.hosts.flatMap(({ name, database }) =>
      database ? failureText(name, database, "may be the cause") : [],
    );
    return {
      escape: why,
      suspects: logs.join("\n"),
      idle: this.#idle,
      ...outcomes,
      notTried: [...this.#notTried],
      summary,
      faults: this.faults.list.length,
    };
  }

  /** Identical hosts that start at the same instant would stay in step, which real ones never do. */
  boot(node: NodeId): void {
    const machine = this.#machines[node]!;
    const delayUs = node === testNode ? (this.#machines.length - 1) * startGapUs + warmUpUs : (node - 1) * startGapUs;
    if (machine.host.manual !== true) machine.startAfter(delayUs + machine.random.below(startGapUs / 10));
  }

  deliver(node: NodeId, from: NodeId, segment: unknown): void {
    const machine = this.#machines[node]!;
    machine.step(() => machine.tcp.receive(from, segment as Segment));
  }

  wake(node: NodeId): void {
    this.#machines[node]!.step();
  }

  end(): void {
    for (const machine of this.#machines) machine.dispose();
    resetGlobals();
    resetShared();
    forgetWarnings();
  }

  #launchDatabase(process: SimulatedProcess, database: Database): void {
    const { node } = process.machine;
    const counts = this.#connectionCounts;
    const nextName = (): string => {
      const count = (counts.get(node) ?? 0) + 1;
      counts.set(node, count);
      return `#${count}`;
    };
    new DatabaseProcess(process, database, this.#machines[node]!.starts === 1, nextName);
  }

  #launch(process: SimulatedProcess): void {
    const { database } = this.#plan.hosts[process.machine.node]!;
    if (database !== undefined) return this.#launchDatabase(process, database);
    const isTest = process.machine.node === testNode;
    if (isTest) this.#watch.start(process);
    modules().start((exports) => {
      if (isTest) void this.#test(process, exports);
    });
  }

  async #test(test: SimulatedProcess, exports: Namespace): Promise<void> {
    const engine = this.#engine;
    const calls = this.#calls;
    const misused = (error: Error): never => {
      this.#undecided(withPlace(error.message, error));
      throw error;
    };
    try {
      const site = {
        engine,
        calls,
        misused,
        recoveryUsMax: (Math.max(timeoutMsDefault, this.#timeoutMs) / 4) * 1_000,
        leaveOut: (what: string) => this.#notTried.add(what),
        looked: () => this.#looked(),
        interfered: () => {
          this.#interferedAtUs = engine.nowUs();
        },
        waits: 0,
        draws: 0,
        sizeShareMin: this.#sizeShareMin,
        machines: this.#machines,
        faults: this.faults,
        crashLoops: this.#crashLoops,
        exitWaiters: this.#exitWaiters,
      };
      this.#testSite = site;
      const result: unknown = await this.#plan.testOf(exports)(simulatorOf(site));
      if (typeof result === "boolean" || typeof result === "string")
        this.#remarks.add(headings.returns, valueText(result));
      for (const { name } of calls.pending.keys()) this.#remarks.add(headings.pending, withoutIds(name), `${name}()`);
      if (site.waits > 0) this.#remarks.add(headings.pending, "sim.healed() or another promise of sim");
      // Node reports an unhandled rejection only once the microtasks have run out.
      do await Promise.all(calls.pending.values()).then(() => new Promise((done) => setImmediate(done)));
      while (calls.pending.size > 0);
      if (Number(test.events.exitCode ?? 0) !== 0) throw new Error(`process.exitCode is ${test.events.exitCode}`);
    } catch (error) {
      return this.#threw(testNode, error);
    }
    this.#endTest();
  }

  /** The test has returned. What it has left behind may still fail it. */
  #endTest(): void {
    const { lateFailure } = this.#calls;
    if (lateFailure !== undefined && this.faults.hasDamaged) this.#notTried.add("calls that fail after a damaged disk");
    else if (lateFailure !== undefined) this.#violate("test", testNode, lateFailure);
    for (const { name } of this.#machines.filter((machine) => this.#crashLoops.keepsFailing(machine)))
      this.#notTried.add(`whether the host ${name} recovers, since it was still failing at the end of a run`);
    if (this.starts !== undefined) return this.#runOnWhileInDoubt(this.starts);
    const isInDoubt = this.#machines.some(({ host, process }) => host.mayThrow !== true && process?.mayBeShuttingDown);
    if (isInDoubt) return this.#runOn(shutdownUsMax, () => this.#pass());
    this.#hasTestEnded = true;
    this.#pass();
  }

  #pass(): void {
    if (this.isOver) return;
    this.isOver = true;
    const event = this.#engine.record("note", testNode, "the test passes");
    this.#idle = this.#calls.idleText;
    if (this.#idle !== undefined) return;
    this.#engine.observe(event, testNode, "passed", []);
    const [printed] = /\b(?:Assertion failed|AssertionError).*/.exec(this.#machines[testNode]!.output) ?? [];
    if (printed !== undefined) this.#remarks.add(headings.printed, "", shortened(printed));
    this.#traffic.passed(this.#machines.flatMap(({ node, name }) => (node === testNode ? [] : name)));
    const { noFault, noOverlap, noCheck } = headings;
    for (const heading of this.faults.hasStruck ? [noOverlap, noCheck] : [noFault]) this.#remarks.add(heading);
  }

  #looked(): void {
    this.#watch.looked();
    if (this.#calls.isHealed) this.#remarks.refute(headings.noCheck);
  }

  #threw(node: NodeId, error: unknown, how = "fails"): void {
    const { name, host } = this.#machines[node]!;
    const text = withPlace(errorText(error), error);
    if (tellsOfMissingAddon(error))
      return this.#undecided(withAddonAdvice(`${name} ${how} for lack of a native addon: ${text}`));
    if (node === testNode && !this.isOver) this.testError = text;
    const stack = framesOf(error);
    if (node === testNode) this.#violate("test", node, `the test ${how}: ${text}`, { stack });
    else if (host.mayThrow !== true) this.#violate("exceptions", node, `the host ${name} ${how}: ${text}`, { stack });
  }

  #exited(node: NodeId, exit: Exit, lifeUs: number): void {
    if (node === testNode) this.#undecided("the test ends its process: return from it instead");
    const machine = this.#machines[node]!;
    if (node !== testNode && exit.code !== null && !machine.isHeldDown && !this.isOver)
      this.#remarks.add(headings.exits, `${machine.name} (code ${exit.code})`);
    this.#crashLoops.exited(machine, exit, lifeUs, this.faults.hasStruck);
    const phase = this.faults.hasBegun ? "calling" : "before calls";
    const failure = this.starts?.exited(this.#hasTestEnded ? "ended" : phase);
    if (failure !== undefined) this.#undecided(failure);
    for (const done of this.#exitWaiters.get(node) ?? []) done(exit);
    this.#exitWaiters.delete(node);
  }

  #violate(
    property: SystemProperty,
    node: NodeId,
    clause: string,
    { marked = [], stack = [] }: { readonly marked?: readonly EventId[]; readonly stack?: readonly string[] } = {},
  ): void {
    if (this.isOver || (node === testNode && this.#hasTestEnded)) return;
    if (node === testNode && this.starts !== undefined) return this.#runOnWhileInDoubt(this.starts);
    this.isOver = true;
    this.#violated = property;
    this.#idle = "a run ends at its first violation";
    const details: StoryFacts = { stack };
    const event = this.#engine.record("note", node, clause, details);
    this.#engine.observe(event, testNode, "violated", [property, clause, ...marked]);
  }

  #undecided(why: string): void {
    if (!this.isOver) this.#escape = why;
    this.isOver = true;
  }
}
