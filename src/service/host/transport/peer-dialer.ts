import type { Socket } from "node:net";
import type { NodeId } from "../../../model/index.ts";
import { onAbort } from "../abort-actions.ts";
import type { Address } from "../address.ts";
import { HandshakeError } from "../errors.ts";
import type { HostObserver } from "../host-observer.ts";
import type { TransportLimits } from "../node-host-options.ts";
import { timerMs } from "../timers/timer-limit.ts";
import type { Credentials } from "../tls/credentials.ts";
import type { Handshake } from "./handshake.ts";
import { handshakeFailureText, isUnreachable } from "./handshake-failure.ts";
import { openSocket, silenceText } from "./open-socket.ts";
import { withTls } from "./peer-tls.ts";

/** A member that this node connects to. */
interface Target {
  /** Tried in turn, since one of them may be out of date. */
  addresses: readonly Address[];
  /** Index of the current address. */
  at: number;
  failures: number;
  /** One side refused the other, and would do so again, so reconnecting can wait. */
  isRefused: boolean;
  timer: NodeJS.Timeout | null;
  /** The current connection, including one that is being opened. */
  attempt: Attempt | null;
}

/** An outgoing connection. */
interface Attempt {
  /** Ends the connection in any state. */
  readonly controller: AbortController;
  /** Whether this node's greeting was sent. */
  hasGreeted: boolean;
  /** The first reason why the attempt has failed; null once the member has accepted it. */
  failure?: string | null;
}

/** Delay before reconnecting after a refusal, as a multiple of the maximum delay. */
const refusedDelayFactor = 4;

export interface PeerDialerOptions {
  readonly self: NodeId;
  readonly limits: TransportLimits;
  readonly handshake: Handshake;
  /** The current credentials; null without TLS. */
  readonly credentials: () => Credentials | null;
  readonly hasSession: (peer: NodeId) => boolean;
  readonly onRefused: (error: HandshakeError) => void;
  readonly onFailed: HostObserver["onDialFailed"];
}

/** Connects to each member with a higher id, and reconnects with exponential back-off. */
export class PeerDialer {
  readonly #options: PeerDialerOptions;
  readonly #targets = new Map<NodeId, Target>();
  readonly #closing = new AbortController();

  constructor(options: PeerDialerOptions) {
    this.#options = options;
  }

  /** Connects to new members, and stops reconnecting to former ones. */
  setAddresses(addresses: ReadonlyMap<NodeId, readonly Address[]>): void {
    for (const [peer, target] of [...this.#targets]) if (!addresses.has(peer)) this.#forget(peer, target);
    for (const [peer, all] of addresses) {
      if (peer <= this.#options.self) continue;
      const target = this.#targets.get(peer);
      if (target !== undefined) target.addresses = all;
      else {
        const fresh: Target = { addresses: all, at: 0, failures: 0, isRefused: false, timer: null, attempt: null };
        this.#targets.set(peer, fresh);
        this.#dial(peer, fresh);
      }
    }
  }

  /** Reconnects without delay, to send a new greeting. Without `peer`, to all members. */
  reconnect(peer?: NodeId): void {
    for (const [other, target] of this.#targets) {
      if (peer !== undefined && peer !== other) continue;
      target.failures = 0;
      // Abort only an attempt that has already sent its greeting, which is outdated. Any other attempt will send a
      // current greeting.
      if (target.attempt?.hasGreeted === true) target.attempt.controller.abort();
      if (target.timer === null) continue;
      clearTimeout(target.timer);
      this.#dial(other, target);
    }
  }

  /** Delays the next attempt, since it would be refused again. */
  backOff(peer: NodeId): void {
    const target = this.#targets.get(peer);
    if (target !== undefined) target.isRefused = true;
  }

  /** Stops connecting. Open sessions are not affected. */
  close(): void {
    for (const [peer, target] of [...this.#targets]) this.#forget(peer, target);
    this.#closing.abort();
  }

  /** Connects to a member. When the connection is closed or has failed, reconnects after a delay. */
  #dial(peer: NodeId, target: Target): void {
    const attempt: Attempt = { controller: new AbortController(), hasGreeted: false };
    target.timer = null;
    target.attempt = attempt;
    const address = target.addresses[target.at % target.addresses.length]!;
    void this.#connect(peer, target, attempt, address).then((isGreeted) => {
      const { failure } = attempt;
      if (failure !== null && this.#targets.get(peer) === target) this.#options.onFailed(peer, address, failure);
      this.#dialLater(peer, target, isGreeted);
    });
  }

  /** Resolves when the connection is closed or has failed, with whether the member sent a greeting. */
  async #connect(peer: NodeId, target: Target, attempt: Attempt, address: Address): Promise<boolean> {
    const { signal } = attempt.controller;
    const timeoutMs = timerMs(this.#options.limits.handshakeMsMax);
    let isOpen = false;
    const late = setTimeout(() => {
      attempt.failure ??= `${isOpen ? "connected, but no greeting" : silenceText(address)} within ${timeoutMs / 1_000} s`;
      attempt.controller.abort();
    }, timeoutMs);
    try {
      const opened = await openSocket(address, signal, { timeoutMs, owner: this.#closing.signal }).catch(
        (error: Error) => {
          attempt.failure ??= handshakeFailureText(error);
          return null;
        },
      );
      if (opened === null) return false;
      isOpen = true;
      opened.setNoDelay(true);
      return await this.#greet(peer, target, attempt, withTls(opened, this.#options.credentials()), () => {
        clearTimeout(late);
        attempt.failure = null;
      });
    } finally {
      clearTimeout(late);
    }
  }

  /** Exchanges greetings on a new connection. Resolves when it is closed, with whether the member sent a greeting. */
  #greet(peer: NodeId, target: Target, attempt: Attempt, socket: Socket, onAccepted: () => void): Promise<boolean> {
    let isGreeted = false;
    const removeAbortAction = onAbort(attempt.controller.signal, () => socket.destroy());
    socket.on("error", (cause) => {
      // A broken connection is not a refusal, but a problem with a certificate is.
      if (isUnreachable(cause)) return;
      const why = handshakeFailureText(cause);
      if (attempt.failure === undefined) attempt.failure = why;
      this.#options.onRefused(new HandshakeError("certificate", `cannot connect to member ${peer}: ${why}`, peer));
    });
    const sendGreeting = this.#options.handshake.initiate(socket, peer, {
      onResponse: () => {
        isGreeted = true;
      },
      onAccepted: () => {
        onAccepted();
        target.failures = 0;
      },
    });
    const greet = (): void => {
      attempt.hasGreeted = true;
      sendGreeting();
    };
    if (this.#options.credentials() === null) greet();
    else socket.once("secureConnect", greet);
    return new Promise((resolve) => {
      socket.once("close", () => {
        removeAbortAction();
        resolve(isGreeted);
      });
    });
  }

  /** Schedules the next connection after one was closed or has failed. */
  #dialLater(peer: NodeId, target: Target, isGreeted: boolean): void {
    const { reconnectMsMin, reconnectMsMax } = this.#options.limits;
    target.attempt = null;
    if (this.#targets.get(peer) !== target) return;
    if (!isGreeted) target.at++;
    const waitMs = target.isRefused
      ? refusedDelayFactor * reconnectMsMax
      : Math.min(reconnectMsMax, reconnectMsMin * 2 ** Math.min(target.failures++, 20));
    target.isRefused = false;
    target.timer = setTimeout(() => this.#dial(peer, target), timerMs(waitMs * (0.5 + Math.random() / 2)));
    target.timer.unref();
  }

  #forget(peer: NodeId, target: Target): void {
    this.#targets.delete(peer);
    if (target.timer !== null) clearTimeout(target.timer);
    if (!this.#options.hasSession(peer)) target.attempt?.controller.abort();
  }
}
