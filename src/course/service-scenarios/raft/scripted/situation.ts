import type { RaftOptions } from "../../../../service/consensus/raft/raft-options.ts";
import type { Fault } from "../faulty-servers.ts";

/** A scripted scenario of Raft: a script determines every event of the run. */
export interface Situation {
  /** The script's name, as passed to `quorate play`. Its expected transcript is `golden/NAME.golden.txt`. */
  readonly name: string;
  /** What the script shows, in one sentence. */
  readonly title: string;
  /** The test or paper that the script follows, and how it differs from that source. */
  readonly like: string;
  readonly servers: number;
  readonly options?: RaftOptions<string>;
  /** A deliberate bug to inject into every server. It applies in addition to any changed rules in `options`. */
  readonly fault?: Fault;
  /** The safety properties that the script is expected to violate. */
  readonly breaks?: readonly string[];
  /** The script. README.md lists the lines that it may contain. */
  readonly play: string;
}
