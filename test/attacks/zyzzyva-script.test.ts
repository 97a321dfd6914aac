import { describe, expect, it } from "vitest";
import {
  allArrive,
  arrives,
  calls,
  crashes,
  cutsOff,
  drains,
  fires,
  lies,
  runMoves,
  summary,
} from "../../src/entries/lesson.ts";
import type { AnyScenario, Setup } from "../../src/tools/simulator/index.ts";
import { zyzzyva } from "./protocols/zyzzyva.ts";

const correct = ["r1", "r2", "r3"];
const pass = (kind: string, from: string | string[], to: string | string[], view: number) =>
  allArrive({ from, to, message: { kind, ...inView(kind, view) } });
const inView = (kind: string, view: number): object =>
  kind === "order" ? { vote: { view } } : { [kind === "report" ? kind : "vote"]: { body: { view } } };
const nextView = correct.map((replica) => fires(replica, "view"));

const order = (value: string) => ({ kind: "order", vote: { view: 1, value }, reports: [] });
const prepare = (signer: number, view: number, value: string) => ({ signer, body: { view, value } });
const report = (view: number, prepared: object | null, certificate: readonly object[]) => ({
  kind: "report",
  report: { signer: 0, body: { view, prepared, certificate } },
});
const certificateOfX = [0, 1, 2].map((signer) => prepare(signer, 1, "x"));

/** The run of Abraham et al. The traitor r0 leads view 1. */
const attack = [
  ...correct.map((replica) => calls(replica, "propose", "z")),
  // Only the traitor gets a certificate for x.
  lies("r0", "r1", order("x")),
  lies("r0", "r2", order("x")),
  lies("r0", "r3", order("y")),
  pass("prepare", ["r1", "r2"], "r0", 1),
  // It hides the certificate and seconds y, which r1 decides on the fast path.
  ...nextView,
  lies("r0", "r1", report(2, { view: 1, value: "y" }, [])),
  pass("report", ["r1", "r3"], "r1", 2),
  pass("order", "r1", correct, 2),
  pass("prepare", correct, "r1", 2),
  lies("r0", "r1", { kind: "prepare", vote: prepare(0, 2, "y") }),
  // Now it shows the old certificate, which outranks the two prepares for y.
  ...nextView,
  lies("r0", "r2", report(3, null, certificateOfX)),
  pass("report", ["r2", "r3"], "r2", 3),
  pass("order", "r2", correct, 3),
  drains({ from: correct, to: correct, message: inView("prepare", 3) }),
];

const zyzzyvaWith = (more: Partial<Setup>): AnyScenario => ({
  ...zyzzyva,
  setup: (...given) => ({ ...zyzzyva.setup(...given), ...more }),
});

describe("a paper's counterexample as moves", () => {
  it("makes Zyzzyva decide two values", () => {
    expect(runMoves(zyzzyva, attack).violations.map(({ clause }) => clause)).toEqual([
      '"y" and "x" are decided in slot 0',
    ]);
  });

  it("draws the run as a counterexample, with one row for each lie", () => {
    const text = runMoves(zyzzyva, attack).diagram({ width: 120 });
    expect(text.match(/ {2}lie: /g)).toHaveLength(attack.filter(({ kind }) => kind === "lie").length);
    expect(text).toMatch(/^!.*indication/m);
    expect(text).toMatch(/│ +↳ \w/);
    expect(text).not.toMatch(/request lie|until \d/);
  });

  it("draws a run without a violation", () => {
    const text = runMoves(zyzzyva, [lies("r0", "r1", order("x"))]).diagram();
    expect(text).toMatch(/lie: order[^!]*↳/);
  });

  it("makes the repaired Zyzzyva decide y everywhere", () => {
    const { violations, trace } = runMoves(zyzzyva, attack, { parameters: { repaired: true } });
    expect(violations).toEqual([]);
    expect(trace.events.filter(({ kind }) => kind === "answer").map(({ data }) => data)).toEqual(
      correct.map(() => [["y"]]),
    );
  });

  it("refuses a signature that no traitor has received", () => {
    expect(() => runMoves(zyzzyva, [lies("r0", "r2", report(3, null, certificateOfX))])).toThrow(
      /^move 1: no traitor has the signature of r1 on/,
    );
  });

  it("names an impossible move, or skips it on request", () => {
    const moves = [calls("r1", "propose", "z"), arrives("r1", "r2")];
    expect(() => runMoves(zyzzyva, moves)).toThrow(/^move 2: no message from r1 to r2/);
    const { skipped, diagram } = runMoves(zyzzyva, [...moves, lies("r0", "r1", order("x"))], { skips: true });
    expect(skipped).toEqual([{ move: 2, reason: expect.stringMatching(/^no message from r1 to r2/) }]);
    expect(diagram()).toMatch(/propose.*move 2 skipped.*lie: order.*Skipped:\n {2}Move 2: no message from r1/s);
  });

  it.each(["r0", 4, 0.5])("does not skip a lie whose signer is %s", (signer) => {
    const lie = lies("r0", "r2", report(3, null, [{ signer, body: {} }]));
    expect(() => runMoves(zyzzyva, [lie], { skips: true })).toThrow(/^move 1: the signer .* from 0 \(r0\) to 3/);
  });

  it.each([
    [nextView, "move 2 is a list: spread it"],
    [undefined, "move 2 is undefined"],
    [order("x"), "call a function such as arrives"],
    [summary("", nextView as never), "part 1 of move 2 is a list"],
    [summary("", lies("r0", "r1", order("x")) as never), "part 1 of move 2 is a lie"],
  ])("names malformed move %#", (move, error) => {
    expect(() => runMoves(zyzzyva, [attack[0]!, move as never], { skips: true })).toThrow(error);
  });

  it("signs a part that has further fields, and keeps them", () => {
    const lie = (signer: number) => lies("r0", "r1", { kind: "prepare", vote: { ...prepare(signer, 1, "x"), tag: 7 } });
    const { data } = runMoves(zyzzyva, [lie(0)]).trace.events.find(({ kind }) => kind === "deliver")!;
    expect(data).toMatchObject({ vote: { proof: expect.any(Uint8Array), tag: 7 } });
    expect(() => runMoves(zyzzyva, [lie(0), lie(2)])).toThrow("no traitor has the signature of r2");
  });

  it("refuses a lie in the wrapper of a vocabulary", () => {
    const entry = { body: order("x") };
    expect(() => runMoves(zyzzyvaWith({ vocabulary: [entry] }), [lies("r0", "r1", entry)])).toThrow("the wrapper");
  });

  it("says why a lie can't reach its receiver", () => {
    const lie = lies("r0", "r1", order("x"));
    const { skipped } = runMoves(zyzzyvaWith({ faults: { restarts: true } }), [crashes("r1"), lie], { skips: true });
    expect(skipped).toEqual([{ move: 2, reason: expect.stringMatching(/^r1 is down/) }]);
    const model = { network: "fair-loss" } as const;
    expect(() => runMoves(zyzzyva, [cutsOff("r1"), lie], { model })).toThrow("a partition separates r0 from r1");
  });

  it("refuses more traitors than f", () => {
    const moves = [lies("r0", "r2", order("x")), lies("r1", "r2", order("x"))];
    expect(() => runMoves(zyzzyva, moves)).toThrow("2 processes lie, but the setup allows at most 1");
  });

  it("does not skip a misspelt process", () => {
    expect(() => runMoves(zyzzyva, [arrives("r1", "r9")], { skips: true })).toThrow('there is no process "r9"');
  });

  it("refuses a lie outside the Byzantine model, and on an unknown port", () => {
    const model = { nodes: "crash-stop" } as const;
    expect(() => runMoves(zyzzyva, [lies("r0", "r1", order("x"))], { model })).toThrow("cannot lie");
    expect(() => runMoves(zyzzyva, [lies("r0", "r1", order("x"), "link")])).toThrow("fourth argument: links");
  });
});
