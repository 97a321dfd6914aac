// Connects the state machine to sockets and to the clock. No other file of this folder knows either.
import type { Socket } from "node:net";
import { atIterationEnd } from "../../../../host/timers/iteration-end.ts";
import { Http2Connection } from "./connection.ts";
import { sharedStreamsMax, tickMs } from "./limits.ts";
import type { Census, StreamHandler } from "./stream-table.ts";

/** What one connection may do in one iteration of the event loop, so that it can't hold up the others, or Raft. */
const framesPerIterationMax = 1_024;
const writesPerIterationMax = 16;
/** How long a client has to read the last bytes. Closing a socket with unread input would discard them. */
const lingerMs = 3_000;
/**
 * How long the reply to a PING frame may wait for other output. gRPC's clients send one after each response, to size
 * their windows, so a prompt reply would double the writes. The row "gets, 256 separate clients" measures this.
 */
const pingDelayMsMax = 50;

export interface Http2ServerOptions {
  /** The time within which a new connection must send its settings. */
  readonly helloMsMax: number;
  /** An exception has ended a connection. */
  readonly onError: (error: unknown, socket: Socket) => void;
  /** The server has ended a connection, or `count` of its streams, for an error or a limit. */
  readonly onRefusal: (socket: Socket, why: string, count: number) => void;
}

/** What a connection needs of its server. */
interface Site extends Http2ServerOptions {
  readonly census: Census;
  /** A connection has handled frames. */
  readonly onRead: () => void;
}

class Http2Socket {
  readonly #socket: Socket;
  readonly #connection: Http2Connection;
  readonly #site: Site;
  /** The refusals of this iteration, counted by reason, so that a flood of them makes few reports. */
  #refusals: Map<string, number> | undefined;
  #framesLeft = framesPerIterationMax;
  #isScheduled = false;
  #deadline: NodeJS.Timeout;
  #isLingering = false;
  #pingTimer: NodeJS.Timeout | undefined;
  #ping: "none" | "delayed" | "due" = "none";

  constructor(socket: Socket, onStream: StreamHandler, site: Site) {
    this.#socket = socket;
    this.#site = site;
    this.#connection = new Http2Connection(site.census, onStream, this.#schedule, this.#onRefused);
    this.#deadline = setTimeout(this.#onHelloDue, site.helloMsMax).unref();
    socket.once("close", () => {
      this.run((connection) => connection.close("none", ""));
      clearTimeout(this.#deadline);
      clearTimeout(this.#pingTimer);
    });
    socket.setNoDelay(true).on("data", this.#onData).resume();
  }

  get surplus(): number {
    return this.#connection.surplus;
  }

  /** An exception ends this connection, and not the process. */
  run(work: (connection: Http2Connection) => void): void {
    try {
      work(this.#connection);
    } catch (error) {
      this.#site.onError(error, this.#socket);
      this.#socket.destroy();
    }
  }

  readonly #onHelloDue = (): void => {
    if (this.#connection.hasGreeted) return;
    this.#onRefused(`the connection was closed: the client sent no HTTP/2 settings within ${this.#site.helloMsMax} ms`);
    this.#socket.destroy();
  };

  readonly #onRefused = (why: string): void => {
    if (this.#refusals === undefined) atIterationEnd(this.#reportRefusals);
    this.#refusals ??= new Map();
    this.#refusals.set(why, (this.#refusals.get(why) ?? 0) + 1);
  };

  readonly #reportRefusals = (): void => {
    for (const [why, count] of this.#refusals!) this.#site.onRefusal(this.#socket, why, count);
    this.#refusals = undefined;
  };

  readonly #onData = (bytes: Buffer): void => {
    this.#connection.receive(bytes);
    this.run(this.#read);
  };

  readonly #read = (connection: Http2Connection): void => {
    const frames = connection.process(this.#framesLeft);
    this.#framesLeft -= frames;
    this.#site.onRead();
    if (frames > 0) this.#schedule();
    if (connection.hasInput) this.#socket.pause();
    else if (this.#socket.isPaused()) this.#socket.resume();
  };

  /** All responses of one iteration leave in one write. */
  readonly #schedule = (): void => {
    if (!this.#isScheduled) atIterationEnd(this.#onIterationEnd);
    this.#isScheduled = true;
  };

  readonly #onIterationEnd = (): void => this.run(this.#endIteration);

  readonly #endIteration = (connection: Http2Connection): void => {
    const socket = this.#socket;
    if (socket.destroyed) return;
    if (connection.hasOnlyPingReply && this.#ping !== "due") this.#delayPing();
    else this.#write(connection);
    this.#isScheduled = false;
    this.#framesLeft = framesPerIterationMax;
    if (socket.isPaused()) this.#read(connection);
    if (connection.isClosed) this.#linger();
  };

  #write(connection: Http2Connection): void {
    const socket = this.#socket;
    this.#ping = "none";
    for (let writes = 0; writes < writesPerIterationMax && socket.writableLength === 0 && socket.writable; writes++) {
      const bytes = connection.takeOutput();
      if (bytes === null) break;
      socket.write(bytes, this.#onWritten);
    }
  }

  #delayPing(): void {
    if (this.#ping === "delayed") return;
    this.#ping = "delayed";
    this.#pingTimer = this.#pingTimer?.refresh() ?? setTimeout(this.#onPingDue, pingDelayMsMax).unref();
  }

  readonly #onPingDue = (): void => {
    if (this.#ping !== "delayed") return;
    this.#ping = "due";
    this.#schedule();
  };

  readonly #onWritten = (): void => {
    if (this.#connection.hasOutput) this.#schedule();
  };

  #linger(): void {
    if (!this.#connection.hasOutput) this.#socket.end();
    if (this.#isLingering) return;
    this.#isLingering = true;
    clearTimeout(this.#deadline);
    this.#deadline = setTimeout(() => this.#socket.destroy(), lingerMs).unref();
  }
}

/** Serves HTTP/2 on connections that a listener has accepted. */
export class Http2Server {
  readonly #site: Site;
  readonly #sockets = new Set<Http2Socket>();
  #clock: NodeJS.Timeout | undefined;
  #isGoingAway = false;

  constructor(options: Http2ServerOptions) {
    this.#site = { ...options, census: { streams: 0 }, onRead: () => this.#shed() };
  }

  /** Takes over a paused socket, which must have a listener for errors. */
  accept(socket: Socket, onStream: StreamHandler): void {
    const served = new Http2Socket(socket, onStream, this.#site);
    if (this.#sockets.size === 0) this.#clock = setInterval(() => this.#each((one) => one.tick()), tickMs).unref();
    this.#sockets.add(served);
    if (this.#isGoingAway) served.run((connection) => connection.goAway());
    socket.once("close", () => {
      this.#sockets.delete(served);
      if (this.#sockets.size === 0) clearInterval(this.#clock);
    });
  }

  /** Tells all clients to move, also those whose handshake is not complete. Each connection ends after its last response. */
  goAway(): void {
    this.#isGoingAway = true;
    this.#each((connection) => connection.goAway());
  }

  /** Ends all connections, and discards the data that their streams have not sent. */
  close(): void {
    this.#each((connection) => connection.close("none", ""));
  }

  /** Frees a tenth of the shared limit once it is exceeded. Refusing new streams instead would let idle ones keep others out. */
  #shed(): void {
    const { census } = this.#site;
    if (census.streams <= sharedStreamsMax) return;
    const ranked = [...this.#sockets].map((socket) => ({ socket, surplus: socket.surplus }));
    const why = `the replica has more than ${sharedStreamsMax} open streams, counted by the size of their header fields`;
    for (const { socket } of ranked.sort((one, other) => other.surplus - one.surplus))
      if (census.streams > 0.9 * sharedStreamsMax) socket.run((connection) => connection.close("enhanceYourCalm", why));
  }

  #each(work: (connection: Http2Connection) => void): void {
    for (const socket of this.#sockets) socket.run(work);
  }
}
