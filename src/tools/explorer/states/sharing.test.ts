import { describe, expect, it } from "vitest";
import { clone, type Module, type Port, stack } from "../../../model/index.ts";
import { type AnyProperty, invariant, property } from "../../checkers/index.ts";
import { prepare, scenario } from "../../simulator/index.ts";
import { explore } from "../explore.ts";
import { restoreSharing, sharingOf } from "./sharing.ts";

interface State {
  a: number[];
  b: number[];
}

type Call = (s: State) => void;

interface Protocol {
  readonly init?: () => State;
  /** The calls of each client. Clients interleave. */
  readonly clients: readonly (readonly Call[])[];
  readonly settled?: Call;
  readonly checked?: AnyProperty;
}

const apart = (): State => ({ a: [], b: [] });
const joined = (): State => {
  const a: number[] = [];
  return { a, b: a };
};
const idle: Call = () => undefined;
const push: Call = (s) => void s.a.push(1);
const alias: Call = (s) => {
  s.b = s.a;
};

const bIsEmpty = invariant<State>("B", "b is empty.", ([s]) => s!.b.length === 0);

const explored = ({ init = apart, clients, settled, checked = bIsEmpty }: Protocol) => {
  const calls = clients.flat();
  const module: Module<{
    provides: { requests: { readonly go: (call: number) => void }; indications: Port["indications"] };
    uses: Record<never, never>;
    state: State;
  }> = {
    name: "sharer",
    source: "this test",
    init,
    ...(settled && { settled }),
    upon: { request: { go: (s, _io, call) => calls[call]!(s) } },
  };
  const sharer = scenario({
    id: "test/sharing",
    title: "Shared objects",
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      processes: [{ name: "p", stack: stack(module, {}) }],
      f: 0,
      properties: [checked],
      workload: () =>
        clients.map((own) => ({ node: 0, calls: own.map((call) => ({ request: "go", args: [calls.indexOf(call)] })) })),
    }),
  });
  const { verdicts, distinct } = explore(prepare(sharer));
  return { ...verdicts[0]!, distinct };
};

describe("two references to one object", () => {
  it("are joined again in arrays, objects, Maps and Sets", () => {
    const [key, bytes] = [{ list: [1] }, new Uint8Array(1)];
    const value = { map: new Map([[key, key.list]]), set: new Set([[], key]), pair: [bytes, bytes], other: [1] };
    const copy = clone(value);
    restoreSharing([copy], sharingOf([value]));
    expect(copy).toEqual(value);
    const [, copiedKey] = [...copy.set] as [unknown, typeof key];
    expect(copy.map.get(copiedKey)).toBe(copiedKey.list);
    expect(copy.pair[0]).toBe(copy.pair[1]);
    expect(copy.other).not.toBe(copiedKey.list);
  });

  it("stay one object in a search, whether init or a handler made them", () => {
    expect(explored({ init: joined, clients: [[idle, push]] }).verdict).toBe("violated");
    expect(explored({ clients: [[alias, idle, push]] }).verdict).toBe("violated");
    expect(explored({ clients: [[idle, push]] }).verdict).toBe("holds");
  });

  it("cause no violation that a run can't have", () => {
    const checked = invariant<State>("E", "a equals b.", ([s]) => s!.a.length === s!.b.length);
    expect(explored({ init: joined, clients: [[push]], checked }).verdict).toBe("holds");
  });

  it("are one object for an invariant", () => {
    const isApart = invariant<State>("A", "a is not b.", ([s]) => s!.a !== s!.b);
    const isJoined = invariant<State>("J", "a is b.", ([s]) => s!.a === s!.b);
    expect(explored({ clients: [[alias]], checked: isApart }).verdict).toBe("violated");
    expect(explored({ init: joined, clients: [[push]], checked: isJoined }).verdict).toBe("holds");
  });

  it("tell two equal states apart", () => {
    // Both clients write b in their first call, so the order of these calls decides what is shared.
    const pushLast: Call = (s) => void (s.a.length === 2 ? s.a.push(1) : undefined);
    const count = (s: State): number[] => [...s.a, 0];
    const aliasing: Call = (s) => {
      s.a = count(s);
      s.b = s.a;
    };
    const copying: Call = (s) => {
      s.a = count(s);
      s.b = [...s.a];
    };
    const checked = invariant<State>("S", "b is short.", ([s]) => s!.b.length < 3);
    for (const isAliasFirst of [true, false]) {
      const clients = isAliasFirst ? [[aliasing, pushLast], [copying]] : [[copying, pushLast], [aliasing]];
      expect(explored({ clients, checked }).verdict).toBe("violated");
    }
  });

  it("are noticed if `settled` makes them and changes nothing else", () => {
    const settled: Call = (s) => void (s.a.length === 0 ? alias(s) : undefined);
    expect(explored({ clients: [[idle, push]], settled }).verdict).toBe("violated");
  });

  it.each([
    { init: joined, calls: [idle, push], verdict: "violated" },
    { init: apart, calls: [alias, push], verdict: "violated" },
    { init: apart, calls: [idle, push], verdict: "holds" },
  ])("in the state of a property stay one: case %#", ({ init, calls, verdict }) => {
    const checked = property<State>({
      id: "P",
      kind: "safety",
      text: "b is empty.",
      init,
      on(s, { kind, args, event }, report) {
        if (kind !== "request") return;
        report.premise();
        calls[args[0] as number]!(s);
        if (s.b.length > 0) report.violated("b has an item", event);
      },
    });
    expect(explored({ clients: [[idle, push]], checked }).verdict).toBe(verdict);
  });
});

it("a property remembers what it has seen in the initial state", () => {
  const checked = property<{ length: number }>({
    id: "G",
    kind: "safety",
    text: "a never shrinks.",
    init: () => ({ length: 0 }),
    inspect(own, look, report) {
      const { length } = (look.state(0, "") as State).a;
      report.premise();
      if (length < own.length) report.violated("a has shrunk", look.event);
      own.length = length;
    },
  });
  const init = (): State => ({ a: [1], b: [] });
  expect(explored({ init, clients: [[(s) => void s.a.pop()]], checked }).verdict).toBe("violated");
});
