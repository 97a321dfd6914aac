import type { EventId } from "../../model/index.ts";
import {
  backlogBytesMax,
  endText,
  lineBytesMax,
  type OutputStream,
  type ProcessEnd,
  type ProcessOptions,
  SupervisedProcess,
} from "../child-processes/supervised-process.ts";
import { type Envelope, readEnvelope } from "./envelope.ts";
import type { Journal } from "./journal.ts";
import type { Endpoint, Network } from "./network.ts";
import type { NodeLog } from "./node-log.ts";
import { PacedInput } from "./paced-input.ts";

export const megabytes = (bytes: number): string => `${bytes / 1024 / 1024} MB`;

/** What the nodes of a run share. */
export interface NodeContext {
  readonly program: Omit<ProcessOptions, "onLine">;
  readonly network: Network;
  readonly journal: Journal;
  /** The node broke the protocol. `predicate` says how, as the rest of a sentence about the node. */
  onFailure(node: NodeProcess, predicate: string, end?: ProcessEnd): void;
  /** The node's input is full. */
  onBacklog(node: NodeProcess, predicate: string): void;
  readonly onLog?: ((node: string, line: string) => void) | undefined;
}

/** One node: its current process, and the messages on its standard streams. */
export class NodeProcess implements Endpoint {
  readonly role = "node";
  readonly name: string;
  readonly #context: NodeContext;
  readonly #log: NodeLog;
  #process: SupervisedProcess | undefined;
  readonly #input = new PacedInput((text) => this.#write(text));
  #lastDelivery: EventId | undefined;
  #state: "down" | "starting" | "restarting" | "running" | "paused" = "down";
  incarnation = 0;
  /** The total length of the messages that the node has sent, in characters. */
  sentLength = 0;

  constructor(name: string, context: NodeContext, log: NodeLog) {
    this.name = name;
    this.#context = context;
    this.#log = log;
  }

  get isDown(): boolean {
    return this.#state === "down";
  }

  lastLines(stream: OutputStream): readonly string[] {
    return this.#process?.lastLines(stream) ?? [];
  }

  start(): void {
    const { program, journal, onFailure } = this.#context;
    const incarnation = ++this.incarnation;
    const isCurrent = (): boolean => incarnation === this.incarnation && !this.isDown;
    this.#state = incarnation === 1 ? "starting" : "restarting";
    this.#lastDelivery = journal.add({ kind: incarnation === 1 ? "boot" : "recover", node: this.name });
    if (incarnation > 1) this.#log.add("[quorate restarted the node here]");
    this.#process = new SupervisedProcess({
      ...program,
      onLine: (stream, line, isWhole) => {
        if (stream === "stderr") this.#logLine(line);
        else if (isCurrent()) this.#send(line, isWhole);
      },
    });
    void this.#process.ended.then((end) => {
      if (isCurrent()) onFailure(this, `${endText(end)} before the test was over. A node must keep running.`, end);
    });
  }

  /** Called when the node has answered the requests that set it up. */
  markReady(): void {
    this.#state = "running";
  }

  /** Ends its process. Resolves after its last line of output. */
  async stop(): Promise<void> {
    this.#state = "down";
    this.#input.clear();
    this.#process?.signal("SIGKILL");
    await this.#process?.ended;
  }

  /** Kills the node's process. Returns whether it was running. */
  crash(): boolean {
    if (this.isDown) return false;
    if (this.#state === "paused") this.#context.journal.add({ kind: "pause", node: this.name, name: "pause end" });
    this.#context.journal.add({ kind: "crash", node: this.name });
    void this.stop();
    return true;
  }

  /** Pauses or resumes the node. Returns whether its state changed. */
  setPaused(isPaused: boolean): boolean {
    if (this.#state !== (isPaused ? "running" : "paused")) return false;
    this.#state = isPaused ? "paused" : "running";
    this.#process!.signal(isPaused ? "SIGSTOP" : "SIGCONT");
    this.#context.journal.add({ kind: "pause", node: this.name, name: isPaused ? "pause begin" : "pause end" });
    return true;
  }

  /** A restarted node receives no messages from its peers until it knows its name and its neighbours. */
  refusal(from: Endpoint["role"]): string | undefined {
    return this.isDown || (this.#state === "restarting" && from === "node") ? "down" : undefined;
  }

  get isRestarting(): boolean {
    return this.#state === "restarting";
  }

  receive({ line }: Envelope, id: number, event: EventId | undefined): void {
    this.#input.push(`{"id":${id},${line.slice(1)}\n`);
    this.#lastDelivery = event;
  }

  #write(text: string): void {
    // A paused node can't read, so a full input is not its fault. Messages that don't fit are dropped.
    if (this.#process!.write(text) || this.#state === "paused") return;
    this.#context.onBacklog(this, `has left ${megabytes(backlogBytesMax)} of its standard input unread`);
  }

  #logLine(line: string): void {
    this.#log.add(line);
    this.#context.onLog?.(this.name, line);
  }

  #send(line: string, isWhole: boolean): void {
    const { network, onFailure } = this.#context;
    const message = isWhole
      ? readEnvelope(line, network.isAddress)
      : `printed more than ${megabytes(lineBytesMax)} without a newline. End each message with one.`;
    this.sentLength += line.length;
    if (typeof message === "string") onFailure(this, message);
    // The runner cannot see why a node sends a message. It records the last delivery as the cause: that is the
    // likeliest one, and happened before the send in any case.
    else network.send(this.name, message, this.#lastDelivery);
  }
}
