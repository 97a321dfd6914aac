import { expect, it } from "vitest";
import { calls, talking } from "../../../test/support/talk.ts";
import { explore } from "../../tools/explorer/explore.ts";
import { prepare, runCampaign } from "../../tools/simulator/index.ts";
import { type AnyBound, network, stack } from "../contract/stack.ts";

const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;
const places = ["start", "whenever", "settled", "tell", "deliver", "over"];

/** The clauses of both searches, if the function at `place` ends by calling `last`. */
const clausesWith = (place: string, last: () => unknown): readonly string[] => {
  // biome-ignore lint/suspicious/noExplicitAny: the files of users are not type-checked.
  const at = (name: string, work: (io: any) => unknown = () => undefined) => ({
    [name](_s: unknown, io: unknown) {
      const result = work(io);
      return name === place ? last() : result;
    },
  });
  const module = {
    name: "mine",
    source: "a test",
    ...at("init", () => ({})),
    ...at("start", (io) => io.timers.over.set(1)),
    ...at("whenever"),
    ...at("settled"),
    upon: { request: at("tell", (io) => io.links.send(1, "a")), links: at("deliver"), timer: at("over") },
  };
  const bound = (stack as (module: unknown, uses: unknown) => AnyBound)(module, { links: network() });
  const prepared = prepare(talking(model, [calls(0, ["tell"])], { stack: bound }));
  return [runCampaign(prepared, { runs: 3 }), explore(prepared, { timeoutsMax: 1 })].map(({ verdicts }) =>
    verdicts.flatMap(({ verdict, clause }) => (verdict === "violated" ? [clause] : [])).join(),
  );
};

it.each(places)("both searches refuse a promise from %s, even one that rejects", (place) => {
  const refusal = expect.stringContaining(`${place} of the module "mine" returns a promise`);
  expect(clausesWith(place, () => Promise.reject(new Error("late")))).toEqual([refusal, refusal]);
});

it("a promise is no initial state", () => {
  expect(() => clausesWith("init", () => Promise.resolve({}))).toThrow('init of the module "mine" returns a promise');
});

it.each([null, false, 1, {}])("a handler may return %j, as an arrow function does by accident", (result) => {
  expect(clausesWith("deliver", () => result)).toEqual(["", ""]);
});
