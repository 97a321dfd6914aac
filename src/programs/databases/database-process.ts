import { Buffer } from "node:buffer";
import type { Connection } from "../network/connection.ts";
import { outside, type SimulatedProcess } from "../process/simulated-process.ts";
import type { Task } from "../process/task-queue.ts";
import type { Exit } from "../system.ts";
import type { Client, Relay } from "./database.ts";
import { type Database, failureText } from "./prepare-database.ts";
import type { Supervisor } from "./supervisor.ts";

/** A server that takes this much real time for one event is taken to hang. */
const secondsMax = 30;

/** The signals with which a test can end a server or make it reload. */
const signals = ["SIGTERM", "SIGINT", "SIGQUIT", "SIGHUP"];

/**
 * Data must not arrive before the simulator has reached the server's time, or a client could get a reply from the future.
 * The network's delay covers a small lead. A step of its own for each reply would dilute the moments of faults.
 */
const whenDue = ({ loop, machine }: SimulatedProcess, { nowUs }: Supervisor, work: () => void): void => {
  const waitUs = nowUs - machine.delayUsMin - loop.nowUs;
  if (waitUs <= 0) loop.poll(work);
  else loop.after(waitUs, () => outside(work));
};

/** The simulated connection, as the server sees it. It takes any amount of data, so the server never waits for room. */
const clientOf = (
  process: SimulatedProcess,
  supervisor: Supervisor,
  connection: Connection,
  name: string,
): Client & { flush(): void } => {
  // The server's writes wait in `early` until they are due, and then in `unsent` for room. Null is the end.
  const early: (Buffer | null)[] = [];
  const unsent: (Buffer | null)[] = [];
  const flush = (): void => {
    while (connection.owner !== null && connection.flush() !== "pending" && unsent.length > 0) {
      const bytes = unsent.shift()!;
      process.machine.moment();
      if (connection.owner === null) return;
      if (bytes === null) connection.close();
      else connection.write(bytes);
    }
  };
  const send = (bytes: Buffer | null): void => {
    early.push(bytes);
    whenDue(process, supervisor, () => {
      unsent.push(early.shift()!);
      flush();
    });
  };
  return { name, write: send, end: () => send(null), flush };
};

/** One start of a real server, as the process of a simulated host. */
export class DatabaseProcess {
  readonly #process: SimulatedProcess;
  readonly #database: Database;
  readonly #relay: Relay;
  #timer: Task = { work: null };
  #timerUs = Number.POSITIVE_INFINITY;

  /** `nextName` names the connections of this host, through all its starts. */
  constructor(process: SimulatedProcess, database: Database, isFirstStart: boolean, nextName: () => string) {
    const { machine, loop, events } = process;
    const { server, supervisor } = database;
    this.#process = process;
    this.#database = database;
    this.#relay = server.relay(supervisor, (text) => machine.remark(text));
    loop.holds++;
    for (const name of signals)
      events.on(name, () => this.#step(() => supervisor.signal(name === "SIGTERM" ? server.stopSignal : name)));
    const accept = (connection: Connection): void => {
      const name = nextName();
      connection.conversation?.follow(server.dialogue(name));
      loop.poll(() => this.#step(() => this.#accept(connection, name)));
    };
    machine.tcp.listen({ address: "::", port: server.port, accept });
    this.#step(() => {
      if (isFirstStart) supervisor.restore();
      // This kills the processes of the previous start. They have had no turn since its simulated crash.
      supervisor.start({
        seed: process.random.word(),
        syncUsMax: machine.syncUsMax,
        secondsMax: () => database.stepSecondsMax ?? secondsMax,
        nowUs: () => machine.nowUs(),
        wallOffsetUs: () => machine.wallOffsetUs(),
        exited: (exit) => this.#exited(exit),
      });
    });
  }

  #step(work: () => void): void {
    const process = this.#process;
    if (!process.isAlive) return;
    outside(() => {
      try {
        work();
        if (process.isAlive) this.#relay.settled?.();
      } catch (thrown) {
        this.#fail((thrown as Error).message);
      }
    });
    this.#setTimer();
  }

  #setTimer(): void {
    const { loop } = this.#process;
    const { supervisor } = this.#database;
    if (supervisor.nextUs === this.#timerUs) return;
    this.#timer.work = null;
    this.#timerUs = supervisor.nextUs;
    if (this.#timerUs < Number.POSITIVE_INFINITY)
      this.#timer = loop.after(Math.max(0, this.#timerUs - loop.nowUs), () => this.#step(() => supervisor.tick()));
  }

  #fail(what: string): void {
    const { machine } = this.#process;
    machine.escape(failureText(machine.name, this.#database, what));
  }

  #exited(exit: Exit): void {
    if (exit.code !== 0) this.#fail(exit.code === null ? `is ended by ${exit.signal}` : `exits with ${exit.code}`);
    whenDue(this.#process, this.#database.supervisor, () => this.#process.end(exit));
  }

  #accept(connection: Connection, name: string): void {
    const { server, supervisor } = this.#database;
    const { loop } = this.#process;
    const client = clientOf(this.#process, supervisor, connection, name);
    let hasEnded = false;
    const readAll = (): void => {
      for (let read = connection.read(); read !== null && connection.owner !== null; read = connection.read()) {
        if (typeof read !== "string") link.write(Buffer.from(read.buffer, read.byteOffset, read.length));
        else if (read === "EOF" && connection.isLive) {
          if (!hasEnded) link.end();
          hasEnded = true;
          return;
        } else {
          connection.close();
          return link.close();
        }
      }
    };
    connection.timer.setKeepAlive(server.keepAlive);
    connection.owner = {
      connected: () => undefined,
      readable: () => loop.poll(() => this.#step(readAll)),
      writable: () => loop.poll(() => this.#step(client.flush)),
    };
    const link = this.#relay.connect(client);
    readAll();
  }
}
