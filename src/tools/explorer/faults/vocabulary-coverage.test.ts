import { describe, expect, it } from "vitest";
import { perfectLink } from "../../../course/textbook/links/perfect-link.ts";
import {
  type AnyBound,
  type Links,
  type Module,
  network,
  type Port,
  type Signed,
  stack,
} from "../../../model/index.ts";
import { invariant, type Verdict } from "../../checkers/index.ts";
import { prepare, type Setup, scenario } from "../../simulator/index.ts";
import { explore } from "../explore.ts";

type Vote = Signed<{ readonly view: number; readonly value: string }>;
type Message = { readonly kind: "vote"; readonly vote: Vote };
type State = { accepted: string | null; isRestarted: boolean };

interface Votes extends Port {
  readonly requests: { readonly vote: () => void };
}

interface Orders extends Votes {
  readonly indications: { readonly obey: () => void };
}

/** Sends a signed vote for x to process 2, and accepts the first vote that process 0 has signed. */
const voter: Module<{ provides: Votes; uses: { links: Links<Message> }; state: State }> = {
  name: "voter",
  source: "this test",
  init: () => ({ accepted: null, isRestarted: false }),
  upon: {
    request: { vote: (_s, io) => io.links.send(2, { kind: "vote", vote: io.sign({ view: 1, value: "x" }) }) },
    links: {
      deliver(s, io, _from, message) {
        if (message?.kind !== "vote" || message.vote.signer !== 0 || !io.verify(message.vote)) return;
        s.accepted ??= message.vote.body.value;
        s.isRestarted = io.incarnation > 0;
      },
    },
  },
};

const voteOf = (signer: number, value: string) => ({ kind: "vote", vote: { signer, body: { view: 1, value } } });
const overNetwork = stack(voter, { links: network() });
const overLinks = stack(voter, { links: stack(perfectLink<Message>(), { stubborn: network() }) });

/** Process 2 is the traitor. The invariant fails if it gets process 1 to accept a vote. */
const verdictWith = (bodies: readonly unknown[], one: AnyBound = overNetwork, more: Partial<Setup> = {}): Verdict => {
  const voting = scenario({
    id: "test/voting",
    title: "Voting",
    model: { network: "reliable", nodes: "byzantine", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      processes: ["a", "b", "c"].map((name) => ({ name, stack: one })),
      workload: () => [{ node: 0, calls: [{ request: "vote", args: [] }] }],
      properties: [invariant<State>("NONE", "No vote is accepted.", (all) => all.every((s) => s.accepted === null))],
      faults: { candidates: [2] },
      vocabulary: bodies.map((body) => ({ body })),
      ...more,
    }),
  });
  return explore(prepare(voting), { liesMax: 1 }).verdicts[0]!;
};

describe("a vocabulary", () => {
  it("finds the bug if it is written as the network carries messages", () => {
    expect(verdictWith([voteOf(0, "x")]).verdict).toBe("violated");
    expect(verdictWith([{ sequence: 0, message: voteOf(0, "x") }], overLinks).verdict).toBe("violated");
  });

  it("gets its signatures even if it has more than 256 entries", () => {
    const filler = Array.from({ length: 256 }, (_, at) => at);
    expect(verdictWith([...filler, voteOf(0, "x")]).verdict).toBe("violated");
  });

  it.each([
    [
      "a misspelt field",
      { type: "vote", vote: voteOf(0, "x").vote },
      overNetwork,
      'such as {kind: "vote", vote: {signer: 0, body: {view: 1, value: "x"}}}.',
    ],
    ["no envelope", voteOf(0, "x"), overLinks, "such as {sequence: 0"],
    ["only lies that are ignored", voteOf(2, "x"), overNetwork, "If the protocol is right to ignore them all"],
    [
      "signed fields in another order",
      { kind: "vote", vote: { signer: 0, body: { value: "x", view: 1 } } },
      overNetwork,
      'signs them: {view: 1, value: "x"}',
    ],
  ])("leaves the verdict undecided if it has %s", (_, body, one, why) => {
    expect(verdictWith([body], one)).toMatchObject({ verdict: "unknown", clause: expect.stringContaining(why) });
  });

  it.each([
    ["writes to disk", "holds"],
    ["indicates", "holds"],
    ["only changes its state", "unknown"],
  ])(
    "may have only kinds that no correct process sends: if the receiver %s, the verdict is %s",
    (reaction, verdict) => {
      const obeying: Module<{
        provides: Orders;
        uses: { links: Links<unknown> };
        state: State & { hasObeyed: boolean };
        disk: { obeyed: boolean };
      }> = {
        name: "obeying",
        source: "this test",
        disk: { obeyed: false },
        init: () => ({ accepted: null, isRestarted: false, hasObeyed: false }),
        upon: {
          request: { vote: (_s, io) => io.links.send(1, { kind: "vote" }) },
          links: {
            deliver(s, io, _from, message) {
              if (message !== "order" || s.hasObeyed) return;
              s.hasObeyed = true;
              if (reaction === "writes to disk") io.disk.obeyed.set(true);
              if (reaction === "indicates") io.up.obey();
            },
          },
        },
      };
      expect(verdictWith(["order"], stack(obeying, { links: network() })).verdict).toBe(verdict);
    },
  );

  it("has its idle entries named in a verdict of holds", () => {
    const properties = [invariant<State>("X", "Only x is accepted.", (all) => all.every((s) => s.accepted !== "y"))];
    const { verdict, notTried } = verdictWith([voteOf(0, "x"), voteOf(0, "y"), voteOf(2, "y")], overNetwork, {
      properties,
    });
    expect(verdict).toBe("holds");
    expect(notTried).toMatch(/: item 1 never had valid signatures .* item 2 had no effect/);
  });
});

it("a search with traitors restarts correct processes if the scenario says so", () => {
  const properties = [invariant<State>("UP", "No process restarts.", (all) => all.every((s) => !s.isRestarted))];
  const verdictOf = (restarts: boolean): string =>
    verdictWith([voteOf(0, "x")], overNetwork, { properties, faults: { restarts } }).verdict;
  expect([verdictOf(false), verdictOf(true)]).toEqual(["holds", "violated"]);
});

it("a search is undecided if only a traitor could restart", () => {
  const properties = [invariant<State>("UP", "No process restarts.", (all) => all.every((s) => !s.isRestarted))];
  const verdictOf = (candidates: readonly number[]): Verdict =>
    verdictWith([voteOf(0, "x")], overNetwork, { properties, faults: { restarts: true, candidates } });
  expect(verdictOf([2])).toMatchObject({ verdict: "unknown", clause: expect.stringContaining("faults.candidates") });
  expect(verdictOf([1, 2]).verdict).toBe("violated");
});
