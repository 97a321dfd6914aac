import type { StoryFacts } from "../../tools/trace/view/story-facts.ts";
import type { FileSystem } from "../disk/file-system.ts";
import type { Addresses } from "../network/addresses.ts";
import type { TcpStack } from "../network/tcp-stack.ts";
import type { Exit } from "../system.ts";

/** What a process needs of the machine that runs it. */
export interface MachineSite {
  readonly name: string;
  readonly node: number;
  readonly addresses: Addresses;
  readonly files: FileSystem;
  readonly tcp: TcpStack;
  /** The most descriptors that the process may have open. */
  readonly descriptorsMax: number;
  /** The longest time that a sync of its disk takes. */
  readonly syncUsMax: number;
  /** The least time that the network takes for a segment. */
  readonly delayUsMin: number;
  /** Whether the run has a story. */
  readonly isTracing: boolean;
  /** The stand-ins that its processes have loaded. */
  readonly usedStandIns: Set<StandIn>;
  nowUs(): number;
  /** The wall clock minus `nowUs`. */
  wallOffsetUs(): number;
  /** Comes before each effect of the process. A fault may strike here, and end the process. `change` names a change of a file. */
  moment(change?: string): void;
  print(text: string): void;
  /** Adds a remark to the story. */
  remark(text: string, facts?: StoryFacts): void;
  /** Notes something that the verdict must name as not tried. */
  leaveOut(what: string): void;
  /** Ends the run without a verdict. */
  escape(why: string): void;
  threw(error: unknown): void;
  exited(exit: Exit): void;
}

/** One of Node's own options. */
export interface NodeOption {
  readonly kind: "import" | "require" | "env-file" | "env-file-if-exists";
  readonly value: string;
}

/** A host's `cwd` and `nodeOptions`, after they were checked. */
export interface Startup {
  readonly folder: string;
  readonly execArgv: readonly string[];
  readonly options: readonly NodeOption[];
  /** The files that the options name, for the code hash. */
  readonly realFiles: readonly string[];
  /** The host's disk needs a copy of these. */
  readonly realFolders: readonly string[];
}

/** A file that is loaded in place of a module. */
export interface StandIn {
  readonly path: string;
  /** Its specifier, with the name of the host if only that host has it. */
  readonly label: string;
}

export interface HostStandIns {
  /** Who loads them. They are `unread` while the system's file is evaluated for the first time. */
  readonly kind: "program" | "test" | "unread";
  readonly bySpecifier: ReadonlyMap<string, StandIn>;
}

/** How a process is started. */
export interface Command {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: { readonly [name: string]: string };
  readonly folder: string;
  readonly startup?: Startup | undefined;
  readonly standIns?: HostStandIns | undefined;
  readonly pid: number;
  readonly seed: number;
}
