import type { Trace } from "../../../../model/index.ts";
import { isError } from "../../../../model/plain/realm.ts";
import type { Violation } from "../../../../tools/simulator/index.ts";
import { actions } from "./actions.ts";
import { expectations } from "./expectations.ts";
import { parseLine } from "./line-patterns.ts";
import { ScriptedCluster } from "./scripted-cluster.ts";
import type { Situation } from "./situation.ts";

/** The result of running a script. */
export interface Performance {
  /** The transcript: each line of the script, followed by its effects. */
  readonly text: string;
  /** One message for each `then` line that failed. It quotes the line and describes the actual state. */
  readonly wrong: readonly string[];
  /** The number of `then` lines in the script. */
  readonly claims: number;
  /** The violated safety properties of Raft. */
  readonly violations: readonly Violation[];
  /**
   * True if every `then` line passed, and the violated properties are exactly those that the script lists in `breaks`.
   */
  readonly passed: boolean;
  /** How often each safety property was checked. */
  readonly exercised: ReadonlyMap<string, number>;
  readonly trace: Trace;
}

const widthMax = 80;
const indent = "    ";

/** Wraps a line between words. Continuation lines start with `margin`. */
const wrapped = (line: string, margin: string): string => {
  const lines: string[] = [];
  let rest = line;
  while (rest.length > widthMax) {
    const at = rest.lastIndexOf(" ", widthMax);
    if (at <= margin.length) break;
    lines.push(rest.slice(0, at));
    rest = margin + rest.slice(at + 1);
  }
  return [...lines, rest].join("\n");
};

/** Runs the lines of a script on a cluster, and builds the transcript. */
class ScriptRunner {
  readonly cluster: ScriptedCluster;
  readonly transcript: string[] = [];
  readonly wrong: string[] = [];
  claims = 0;
  #violationsReported = 0;

  constructor({ servers, options, fault }: Situation) {
    this.cluster = new ScriptedCluster(servers, options ?? {}, fault);
    this.cluster.lines.length = 0;
  }

  /**
   * Runs one line of a script. A line that starts with `#` is a comment, and one that starts with `then` is an
   * assertion. Any other line is an action. Actions in parentheses run too, but their effects are left out of the
   * transcript.
   */
  line(line: string): void {
    this.cluster.lineNumber++;
    if (line.startsWith("#")) {
      this.transcript.push("", wrapped(line, "# "));
      return;
    }
    this.transcript.push(wrapped(line, " "));
    if (line.startsWith("(")) {
      for (const part of line.slice(1, -1).split("; ")) this.#act(part);
      this.cluster.lines.length = 0;
    } else if (line.startsWith("then ")) this.#expect(line.slice("then ".length));
    else this.#act(line);
    this.#reportEffects();
  }

  #reportEffects(): void {
    for (const effect of this.cluster.lines.splice(0)) this.transcript.push(wrapped(indent + effect, indent + indent));
    const { violations } = this.cluster;
    for (const { property, clause } of violations.slice(this.#violationsReported))
      this.transcript.push(wrapped(`${indent}!! ${property}: ${clause}`, indent + indent));
    this.#violationsReported = violations.length;
  }

  #act(line: string): void {
    const { handler, parts } = parseLine(line, actions);
    handler(this.cluster, parts);
  }

  #expect(line: string): void {
    this.claims++;
    const { handler, parts } = parseLine(line, expectations);
    const actual = handler(this.cluster, parts);
    if (actual === line) return;
    this.transcript.push(`${indent}!! failed: ${actual}`);
    this.wrong.push(`"${line}", but ${actual}`);
  }
}

/** Runs a script. Throws if a line is invalid, or its action is impossible in the current state. */
export const perform = (situation: Situation, code = "unknown"): Required<Performance> => {
  const runner = new ScriptRunner(situation);
  for (const line of situation.play.trim().split("\n")) {
    const words = line.trim();
    if (words === "") continue;
    try {
      runner.line(words);
    } catch (thrown) {
      const why = isError(thrown) ? thrown.message : String(thrown);
      throw new Error(`${situation.name}, at "${words}": ${why}`, { cause: thrown });
    }
  }
  const { cluster, transcript, wrong, claims: count } = runner;
  const { violations, exercised } = cluster;
  const trace = cluster.trace(`raft/${situation.name}`, code);
  const broken = new Set(violations.map(({ property }) => property));
  const { breaks = [] } = situation;
  const passed = wrong.length === 0 && broken.size === breaks.length && breaks.every((one) => broken.has(one));
  const text = `${transcript.join("\n").trim()}\n`;
  return { text, wrong, claims: count, violations, passed, exercised, trace };
};
