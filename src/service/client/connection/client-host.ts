import {
  type AnyBound,
  type Bound,
  type ClockKind,
  type NodeHost as MachineHost,
  type NodeId,
  NodeMachine,
  type Output,
  OutputGate,
  programOf,
  type Sessions,
} from "../../../model/index.ts";
import { type Authenticator, hostSessions, type SessionNews, sessionChannelPrefix } from "../../host/index.ts";
import { atIterationEnd } from "../../host/timers/iteration-end.ts";
import { TimerQueue } from "../../host/timers/timer-queue.ts";
import { authenticatorOf } from "../../host/tls/signatures.ts";
import { listenerOf, type PortOf, requestsOf } from "../../host/typed-port.ts";

const clientSessions = "clients";
const clientChannel = `${sessionChannelPrefix}${clientSessions}`;

/** The sessions port at the bottom of a client's stack. */
export const sessionsOfClient = <M>(): Bound<Sessions<M>> => hostSessions<M>(clientSessions);

/** Sends a client's messages to replicas. */
export interface ClientCarrier {
  /**
   * Sends a message to a replica. If the replica is not connected, the message is dropped; the module knows that the
   * session has ended.
   */
  readonly send: (to: NodeId, message: unknown) => void;
  /** Sends buffered messages, at the end of an iteration of the event loop. */
  readonly flush: () => void;
}

/** Options of a client host. */
export interface ClientHostOptions<Stack extends AnyBound> {
  /** The client's modules, on top of a sessions port that the host provides. */
  readonly stack: Stack;
  /** The id of the client, which no replica has. */
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
  readonly carrier: ClientCarrier;
  /** Needed by modules that sign. */
  readonly authenticator?: Authenticator | undefined;
  /** Handlers for the indications of the stack. */
  readonly on: PortOf<Stack>["indications"];
  /** A handler threw: an internal error. */
  readonly onFailure: (error: unknown) => void;
  /** Called when a module takes one of the rare paths that it declares. */
  readonly onMark?: ((module: string, name: string) => void) | undefined;
}

/**
 * Runs the client side of a service: the modules that the simulator checks, with real clocks and connections. Nothing
 * is stored on disk.
 */
export class ClientHost<Stack extends AnyBound> {
  /** The requests at the top of the stack. */
  readonly requests: PortOf<Stack>["requests"];
  readonly #options: ClientHostOptions<Stack>;
  readonly #indicate: (name: string, args: readonly unknown[]) => void;
  readonly #machine: NodeMachine;
  readonly #timers = new TimerQueue((box) => this.#guard(() => this.#machine.fire(box)));
  readonly #channel: number;
  /** Clock readings of the current step, taken when a module first asks for them. */
  #readings: Readonly<Record<ClockKind, number>> | null = null;
  #settling = false;
  #stopped = false;

  constructor(options: ClientHostOptions<Stack>) {
    this.#options = options;
    this.#indicate = listenerOf(options.on);
    const program = programOf(options.stack);
    this.#machine = new NodeMachine(program, this.#host(), {
      self: options.self,
      nodes: [...options.servers, options.self],
      incarnation: 0,
      disk: new Map(),
      gate: new OutputGate((output) => this.#release(output)),
      freeze: false,
    });
    this.requests = requestsOf<PortOf<Stack>>(this.#machine.requestNames, (name, args) =>
      this.#guard(() => this.#machine.request(name, args)),
    );
    // A client communicates only through its sessions port.
    this.#channel = program.channels.numberOf(clientChannel);
    this.#guard(() => this.#machine.boot());
  }

  /** Delivers a message from a replica. */
  deliver(from: NodeId, body: unknown): void {
    this.#guard(() =>
      this.#machine.deliver({
        kind: "message",
        from,
        to: this.#options.self,
        channel: this.#channel,
        keys: null,
        body,
        due: 0,
        order: 0,
        event: 0,
      }),
    );
  }

  /** Reports that a session with a replica started or ended, as a message from the client to itself. */
  sessionChanged(sessionChanged: SessionNews): void {
    this.deliver(this.#options.self, sessionChanged);
  }

  /** Stops all timers and messages. */
  stop(): void {
    this.#stopped = true;
    this.#timers.stop();
  }

  #host(): MachineHost {
    const { authenticator } = this.#options;
    return {
      write: () => {
        throw new Error("a client of a service cannot write to disk");
      },
      arm: (box, delay) => this.#timers.arm(box, delay),
      disarm: (box) => this.#timers.disarm(box),
      wantSettled: () => this.#wantSettled(),
      clock: (which) => {
        this.#readings ??= { monotonic: performance.now(), wall: Date.now() };
        return this.#readings[which];
      },
      random: (_path, _name, below) => Math.floor(Math.random() * below),
      ...authenticatorOf(this.#options.self, authenticator),
      mark: this.#options.onMark,
    };
  }

  #release(output: Output): void {
    if (output.kind === "answer") this.#indicate(output.name, output.args);
    else if (output.kind === "message") {
      this.#options.carrier.send(output.to, output.body);
      // A full batch leaves at once, so that the replica works on it while the client fills the next one.
      if (this.#settling) this.#options.carrier.flush();
    } else setImmediate(() => this.#guard(() => this.#machine.durable(output.instance, output.name, output.args)));
  }

  #wantSettled(): void {
    if (this.#settling) return;
    this.#settling = true;
    atIterationEnd(this.#settle);
  }

  readonly #settle = (): void => {
    this.#settling = false;
    this.#guard(() => this.#machine.settle());
    this.#options.carrier.flush();
  };

  #guard(step: () => void): void {
    if (this.#stopped) return;
    this.#readings = null;
    try {
      step();
    } catch (error) {
      this.stop();
      this.#options.onFailure(error);
    }
  }
}
