// What the simulator needs to know of a kind of server.
import type { Dialogue } from "../network/dialogue.ts";
import type { Launch, Link, Peer, Supervisor } from "./supervisor.ts";

export type Settings = { readonly [name: string]: string | number | boolean };

/** A client's connection, as the simulated host has it. */
export interface Client extends Peer {
  /** Its name in the story, such as `#2`. */
  readonly name: string;
}

/** No fault hits a server's disk, so a full one is due to this machine, and not to the programs. */
export const fullDisk = "has filled the real disk: set TMPDIR to a folder with more room";

/** Connects the clients to one start of a server. */
export interface Relay {
  connect(client: Client): Link;
  /** Called whenever the server has done all that it can for now. */
  settled?(): void;
}

/** A server of this machine, with the options of one host. */
export interface Server extends Launch {
  /** Such as `postgres 15.8`. */
  readonly version: string;
  readonly isTested: boolean;
  readonly port: number;
  /** The signal that a service manager sends in place of SIGTERM. */
  readonly stopSignal: string;
  /** When the server probes an idle connection, if it does. */
  readonly keepAlive: { readonly idleUs: number; readonly intervalUs: number; readonly count: number } | null;
  /** Fills the data folder, and returns a hash of the user's part in it. */
  prepare(supervisor: Supervisor, seed: number): Promise<string>;
  relay(supervisor: Supervisor, remark: (text: string) => void): Relay;
  dialogue(name: string): Dialogue;
}
