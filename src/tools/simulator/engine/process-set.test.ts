import { describe, expect, it } from "vitest";
import { type Links, type Module, network, type Port, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { prepare } from "../scenario/prepare.ts";
import { type AnyScenario, type Process, scenario } from "../scenario/scenario.ts";
import { runOnce } from "./run.ts";

interface Say extends Port {
  readonly requests: { readonly say: (word: string) => void };
  readonly indications: { readonly heard: (word: string) => void };
}

const speaker: Module<{ provides: Say; uses: { links: Links<string> }; state: Record<never, never> }> = {
  name: "speaker",
  source: "a test",
  init: () => ({}),
  upon: {
    request: {
      say(_s, io, word) {
        for (const node of io.nodes) if (node !== io.self) io.links.send(node, word);
      },
    },
    links: { deliver: (_s, io, _from, word) => io.up.heard(word) },
  },
};

const noProperty: AnyProperty = property({ id: "none", kind: "safety", text: "", init: () => null });

const late = (startsAtMs: number): AnyScenario =>
  scenario({
    id: "test/late",
    title: "A process that starts later",
    model: { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      processes: ["one", "two"].map((name, at) => ({
        name,
        stack: stack(speaker, { links: network("words") }),
        startsAtMs: at * startsAtMs,
      })),
      workload: () => [
        { node: 0, calls: [10, 500].map((afterMs) => ({ request: "say", args: [`after ${afterMs}`], afterMs })) },
        { node: 1, calls: [{ request: "say", args: ["here"], afterMs: 5 }] },
      ],
      properties: [noProperty],
      faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 },
      dials: { loss: 0, duplication: 0 },
      windowMs: 1_000,
    }),
  });

describe("a process that starts later", () => {
  const { trace, struck } = runOnce(prepare(late(300)), { kind: "seed", seed: 1, edits: [] }, { trace: true });
  const events = trace!.events.filter(({ node }) => node === 1);

  it("a late-starting process boots once, at its start time, as incarnation 0", () => {
    expect(events[0]).toMatchObject({ kind: "drop", name: "node is down" });
    const boots = events.filter(({ kind }) => kind === "boot" || kind === "recover");
    expect(boots.map(({ kind, at, incarnation }) => [kind, at, incarnation])).toEqual([["boot", 300, 0]]);
    expect(struck.has("recovery")).toBe(false);
  });

  it("a late-starting process receives only later messages, and its client waits until it is up", () => {
    expect(events.flatMap(({ kind, name, data }) => (kind === "answer" ? [[name, data]] : []))).toEqual([
      ["heard", ["after 500"]],
    ]);
    expect(events.flatMap(({ kind, at }) => (kind === "call" ? [at] : []))).toEqual([305]);
  });

  it("a negative start time is rejected", () => {
    expect(() => prepare(late(-1))).toThrow(/process two must start at time 0 or later/);
  });
});

/** Greets the processes that it knows, and adds every sender to them. */
const gossip: Module<{ provides: Say; uses: { links: Links<string> }; state: { known: number[] } }> = {
  name: "gossip",
  source: "a test",
  init: () => ({ known: [] }),
  start(s, io) {
    s.known = io.nodes.filter((node) => node !== io.self);
    for (const node of s.known) io.links.send(node, "hello");
  },
  upon: {
    request: {
      say(s, io, word) {
        for (const node of s.known) io.links.send(node, word);
      },
    },
    links: {
      deliver(s, io, from, word) {
        if (!s.known.includes(from)) s.known.push(from);
        io.up.heard(word);
      },
    },
  },
};

const growing = (changes: Partial<Process> = {}): AnyScenario =>
  scenario({
    id: "test/growing",
    title: "Two processes join one by one, and the second leaves",
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => {
      const one = stack(gossip, { links: network("words") });
      return {
        processes: [
          { name: "founder", stack: one, knows: [] },
          { name: "second", stack: one, knows: [0], startsAtMs: 100, leavesAtMs: 300, ...changes },
          { name: "third", stack: one, knows: [0], startsAtMs: 200 },
        ],
        workload: () => [
          { node: 0, calls: [50, 100, 100, 200].map((afterMs) => ({ request: "say", args: [`${afterMs}`], afterMs })) },
        ],
        properties: [noProperty],
        faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 },
      };
    },
  });

describe("a set of processes that grows and shrinks", () => {
  const { trace, struck } = runOnce(prepare(growing()), { kind: "seed", seed: 1, edits: [] }, { trace: true });
  const events = trace!.events;

  it("a new process knows only its contacts, and becomes known when it sends", () => {
    const sends = events.filter(({ kind, node, data }) => kind === "send" && node === 0 && data !== "hello");
    expect(sends.map(({ data, peer }) => [data, peer])).toEqual([
      ["100", 1],
      ["100", 1],
      ["100", 2],
      ["200", 1],
      ["200", 2],
    ]);
  });

  it("a process that left receives nothing and does not count as crashed", () => {
    expect(events.filter(({ kind }) => kind === "crash")).toMatchObject([{ node: 1, at: 300, name: "leaves" }]);
    expect([struck.has("crash"), struck.get("leave")]).toEqual([false, 1]);
    expect(events.filter(({ kind, node, at }) => kind === "answer" && node === 1 && at > 300)).toEqual([]);
  });

  it("rejects a departure before the start, and a contact that does not exist", () => {
    expect(() => prepare(growing({ leavesAtMs: 100 }))).toThrow(/process second must leave after it starts/);
    expect(() => prepare(growing({ knows: [7] }))).toThrow(/process second knows process 7, but the highest id is 2/);
  });
});
