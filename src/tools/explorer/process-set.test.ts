import { describe, expect, it } from "vitest";
import { type Links, type Module, network, type Port, stack } from "../../model/index.ts";
import { property } from "../checkers/index.ts";
import { type Process, prepare, scenario } from "../simulator/index.ts";
import { explore } from "./explore.ts";

interface Guest extends Port {
  readonly requests: Record<never, never>;
  readonly indications: { readonly welcomed: () => void };
}

/** Greets its contacts at boot and answers every greeting. */
const guest: Module<{ provides: Guest; uses: { links: Links<"hello" | "welcome"> }; state: Record<never, never> }> = {
  name: "guest",
  source: "a test",
  init: () => ({}),
  start(_s, io) {
    for (const node of io.nodes) if (node !== io.self) io.links.send(node, "hello");
  },
  upon: {
    request: {},
    links: {
      deliver(_s, io, from, word) {
        if (word === "hello") io.links.send(from, "welcome");
        else io.up.welcomed();
      },
    },
  },
};

const party = (host: Partial<Process>, newcomer: Partial<Process>) =>
  scenario({
    id: "test/party",
    title: "A process that joins late",
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => {
      const one = stack(guest, { links: network("words") });
      return {
        processes: [
          { name: "host", stack: one, knows: [], ...host },
          { name: "newcomer", stack: one, knows: [0], ...newcomer },
        ],
        workload: () => [],
        properties: [
          property({
            id: "ALONE",
            kind: "safety",
            text: "Nobody is welcomed.",
            init: () => ({}),
            on: (_s, { kind, event }, report) => {
              report.premise();
              if (kind === "indication") report.violated("somebody is welcomed", event);
            },
          }),
        ],
        faults: { crashes: 0 },
      };
    },
  });

describe("an exhaustive search with joining and leaving processes", () => {
  const search = (host: Partial<Process>, newcomer: Partial<Process>) => explore(prepare(party(host, newcomer)));

  it("lets a process join at any time", () => {
    const { counterexamples } = search({}, { startsAtMs: 10 });
    const { events } = counterexamples.get("ALONE")!.trace;
    const ports = ["request", "indication"];
    expect(events.filter(({ kind }) => !ports.includes(kind)).map(({ kind, node }) => [kind, node])).toEqual([
      ["boot", 0],
      ["boot", 1],
      ["send", 1],
      ["deliver", 0],
      ["send", 0],
      ["deliver", 1],
      ["answer", 1],
    ]);
  });

  it("delivers a message to a process that joins while it is in transit", () => {
    expect(search({ startsAtMs: 10 }, {}).verdicts[0]!.verdict).toBe("violated");
  });

  it("lets a process leave at any time after it joined", () => {
    const quiet = (newcomer: Partial<Process>) => search({ knows: [] }, { knows: [], ...newcomer });
    expect(quiet({}).distinct).toBe(1);
    expect(quiet({ startsAtMs: 10 }).distinct).toBe(2);
    expect(quiet({ startsAtMs: 10, leavesAtMs: 20 }).distinct).toBe(3);
  });
});
