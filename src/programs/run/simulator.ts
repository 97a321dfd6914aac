// The argument of a system's test.
import { constants } from "node:os";
import type { NodeId } from "../../model/index.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import { checkChanges, unknownText } from "../check-system.ts";
import { running } from "../process/simulated-process.ts";
import type { Exit, Simulator } from "../system.ts";
import { type Calls, testNode } from "./calls.ts";
import { type CrashLoops, crashLoopText } from "./crash-loops.ts";
import type { RunPlan } from "./fault-plan.ts";
import type { Faults } from "./faults.ts";
import { type Machine, restartUs } from "./machine.ts";

/** What the test needs of its run. */
export interface TestSite extends Pick<RunPlan, "sizeShareMin"> {
  readonly engine: BoxEngine;
  readonly machines: readonly Machine[];
  readonly calls: Calls;
  readonly faults: Faults;
  readonly crashLoops: CrashLoops;
  /** By host: the callbacks that wait for the end of its process. */
  readonly exitWaiters: Map<NodeId, ((exit: Exit) => void)[]>;
  /** Programs may fail for this long after the faults, for example until a lease has expired. */
  readonly recoveryUsMax: number;
  /** How many promises of `sim`, other than those of calls, are pending. */
  waits: number;
  /** How often the test has called `sim.draw`. */
  draws: number;
  leaveOut(what: string): void;
  /** The test makes a call, or looks at a host. */
  looked(): void;
  /** The test sends a signal to a program, or starts one that it has stopped. Calls may then fail for a while. */
  interfered(): void;
  /** Ends the run, because the test has used the simulator wrongly. */
  misused(error: Error): never;
}

/** The name of the decisions of `sim.draw`. */
export const drawDecision = "draw";
/** The time that a program gets to start listening. */
export const warmUpUs = 1_000_000;

const machineOf = ({ machines, misused }: TestSite, host: string): Machine => {
  const programs = machines.filter(({ node }) => node !== testNode);
  const names = programs.map(({ name }) => name);
  return (
    programs.find(({ name }) => name === host) ??
    misused(new Error(unknownText("there is no host", String(host), names)))
  );
};

/** Resolves in a step of the test's host, whichever host calls the function that `wait` gets. */
const waitFor = <Value>(site: TestSite, wait: (done: (value: Value) => void) => void): Promise<Value> =>
  new Promise((resolve) => {
    const test = running();
    site.waits++;
    wait((value) =>
      site.machines[testNode]!.after(0, () => {
        site.waits--;
        test.run(() => resolve(value));
      }),
    );
  });

const exited = (site: TestSite, machine: Machine): Promise<Exit> =>
  waitFor(site, (done) => {
    const { node, process, exit, isStarting, isHeldDown } = machine;
    const isAboutToRun = isStarting && exit === null;
    if (process === null && !isAboutToRun)
      done(exit ?? (isHeldDown ? { code: null, signal: null } : site.misused(neverStarted(machine))));
    else site.exitWaiters.set(node, [...(site.exitWaiters.get(node) ?? []), done]);
  });

/** A server's files, output and command line are real, and not those of its simulated host. */
const programOn = ({ misused }: TestSite, machine: Machine, what: string): Machine =>
  machine.host.database === undefined
    ? machine
    : misused(new Error(`${what} doesn't work for the database host ${machine.name}: use its driver, or its settings`));

const neverStarted = ({ name }: Machine): Error => new Error(`${name} has not been started: call sim.start first`);

const sendSignal = (site: TestSite, machine: Machine, signal: string): void => {
  if (!(signal in constants.signals))
    site.misused(new Error(`there is no signal ${signal}: use a name such as "SIGTERM"`));
  site.interfered();
  machine.after(0, () => {
    if (machine.process !== null) site.engine.record("note", machine.node, `gets ${signal}`);
    machine.process?.signalFromOutside(signal);
  });
};

const start = (site: TestSite, machine: Machine, changes: Parameters<Simulator["start"]>[1]): Promise<void> => {
  try {
    checkChanges(changes);
  } catch (thrown) {
    site.misused(new Error((thrown as Error).message));
  }
  if (Object.keys(changes ?? {}).length > 0) programOn(site, machine, "sim.start with args or env");
  if (machine.process !== null) site.misused(new Error(`${machine.name} is running already: call sim.stop first`));
  if (machine.isHeldDown) site.interfered();
  machine.isHeldDown = false;
  machine.exit = null;
  machine.startAfter(0, changes);
  return waitFor(site, (done) => machine.after(0, () => done()));
};

/** After a power loss, a peer may keep a dead connection for hours. The test's own must not spoil its last checks. */
const resetDeadConnections = ({ machines }: TestSite): void => {
  const { tcp } = machines[testNode]!;
  for (const connection of tcp.connections.values()) {
    if (machines[connection.peer]!.tcp.connections.get(connection.key ^ 1)?.state !== "forgotten") continue;
    connection.break();
    tcp.advance(connection);
  }
};

const pass = (site: TestSite, waitUs: number): Promise<void> => {
  site.calls.noteActivity(waitUs);
  return waitFor(site, (done) =>
    site.machines[testNode]!.after(waitUs, () => {
      resetDeadConnections(site);
      done();
    }),
  );
};

const awaitRecovery = async (site: TestSite): Promise<void> => {
  const { engine, faults, machines, crashLoops } = site;
  const untilUs = engine.nowUs() + site.recoveryUsMax;
  while (machines.some((machine) => crashLoops.isRecovering(machine))) {
    const failing = machines.find((machine) => crashLoops.hasFailedSince(machine, untilUs));
    if (failing !== undefined && faults.hasDamaged) return;
    if (failing !== undefined) throw new Error(crashLoopText(failing, "although all faults are over"));
    await pass(site, restartUs);
  }
};

const healed = async (site: TestSite): Promise<void> => {
  const { faults, engine, machines } = site;
  const { unspent } = faults;
  faults.end();
  for (const fault of unspent)
    await waitFor<void>(site, (done) => machines[fault.node]!.after(0, () => done(faults.hit(fault))));
  // A program may have ended itself at the last moment of a fault.
  await pass(site, faults.hasStruck ? Math.max(0, faults.lastEndUs + restartUs + warmUpUs - engine.nowUs()) : 0);
  if (faults.hasStruck) engine.record("note", testNode, "all faults are over");
  await awaitRecovery(site);
  site.calls.isHealed = true;
};

const asyncOnDisk =
  "sim.onDisk takes a synchronous function, because the host's disk is in use only until it returns: use readFileSync and the like";

const onDisk = <Result>({ misused }: TestSite, { files }: Machine, work: () => Result): Result => {
  const test = running();
  const own = test.files;
  test.files = files;
  try {
    const result = work();
    if (!(result instanceof Promise)) return result;
    // Its rejection would hide the cause.
    result.catch(() => undefined);
    return misused(new Error(asyncOnDisk));
  } finally {
    test.files = own;
  }
};

/** So many draws before the first call count as sizes. Any further ones are probably data. */
const sizeDrawsMax = 3;

const draw = (site: TestSite, below: number): number => {
  if (!Number.isInteger(below) || below < 1 || below > 2 ** 32)
    site.misused(new Error(`sim.draw takes a whole number from 1 to 2 ** 32, not ${below}`));
  const isSize = site.draws < (site.faults.hasBegun ? 1 : sizeDrawsMax);
  const least = isSize ? Math.max(0, Math.ceil(site.sizeShareMin * below) - 1) : 0;
  return least + site.engine.choices.below(drawDecision, 0, site.draws++, below - least);
};

export const simulatorOf = (site: TestSite): Simulator => {
  const { calls, faults, misused } = site;
  const lookAt = (host: string): Machine => {
    site.looked();
    return machineOf(site, host);
  };
  let healing: Promise<void> | undefined;
  return {
    call(name: string, ...rest: readonly unknown[]) {
      const work = rest.at(-1);
      if (typeof name !== "string" || typeof work !== "function" || rest.length > 2)
        return misused(
          new Error('sim.call takes a name, perhaps an input, and a function: sim.call("buy", () => fetch(url))'),
        );
      faults.begin();
      site.looked();
      return calls.make(name, rest.slice(0, -1), work as () => unknown) as Promise<never>;
    },
    healed() {
      if (calls.isHealed) site.leaveOut("faults after the first sim.healed()");
      healing ??= healed(site);
      return healing;
    },
    draw: (below) => draw(site, below),
    faults: () => faults.list,
    start: (host, changes = {}) => start(site, machineOf(site, host), changes),
    stop(host, signal = "SIGTERM") {
      const machine = machineOf(site, host);
      machine.isHeldDown = true;
      machine.cancelStart();
      sendSignal(site, machine, signal);
      return exited(site, machine);
    },
    signal: (host, signal) => sendSignal(site, machineOf(site, host), signal),
    exited: (host) => exited(site, lookAt(host)),
    output: (host) => programOn(site, lookAt(host), "sim.output").output,
    onDisk: (host, work) => onDisk(site, programOn(site, lookAt(host), "sim.onDisk"), work),
  };
};
