import { describe, expect, it } from "vitest";
import { executedByAll } from "../../../../test/support/executed.ts";
import { prepare, replicate, runCampaign, runOnce } from "../../../entries/quorate.ts";

interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** The example from the README. */
const bank = replicate({
  name: "bank",
  version: 1,
  init: () => new Map([["alice", 100]]),
  apply(accounts, { from, to, amount }: Transfer) {
    const balance = accounts.get(from) ?? 0;
    if (balance < amount) return "not enough";
    accounts.set(from, balance - amount);
    accounts.set(to, (accounts.get(to) ?? 0) + amount);
    return "done";
  },
  query: (accounts, name: string) => accounts.get(name) ?? 0,
});

const people = ["alice", "bob", "carol"];
const scenario = bank.scenario({
  id: "service/bank",
  title: "A bank",
  calls: (draw) => {
    const [from, to, amount] = [draw.pick("from", people), draw.pick("to", people), draw.between("amount", 1, 60)];
    return draw.chance("asks", 0.3)
      ? { kind: "query", query: from }
      : { kind: "execute", command: { from, to, amount } };
  },
});

describe("a custom state machine", () => {
  it("a replicated custom state machine satisfies all service properties under crashes, message loss and partitions", () => {
    const { verdicts, struck } = runCampaign(prepare(scenario), { runs: 60, cover: "outside" });
    expect(verdicts.map(({ property, verdict }) => [property, verdict])).toEqual(
      ["LIN", "AMO1", "OUT1", "OUT2", "SMR2", "SMR3", "SMR4"].map((property) => [property, "holds"]),
    );
    expect([...struck.keys()]).toEqual(expect.arrayContaining(["crash", "recovery", "loss", "partition cut"]));
  });

  it.each([
    [256, 150],
    // Each command is sent at once, without batching.
    [1, 40],
  ])(
    "the service properties hold for pipelining clients whose sessions expire quickly (batches of %i)",
    (togetherMax, runs) => {
      const pipelined = replicate(bank.machine, {
        limits: { expiryMs: 60, commandsMax: 2 },
        client: { togetherMax },
      }).scenario({
        id: "service/pipelined-bank",
        title: "A bank whose clients do not wait",
        calls: (draw, client, call) => {
          const command = { from: "alice", to: `${client}.${call}`, amount: draw.between("amount", 1, 9) };
          return { kind: "execute", command };
        },
        callsEach: 6,
        pauseMs: 20,
        pipelined: true,
        timeoutMs: 800,
      });
      const { verdicts, marks } = runCampaign(prepare(pipelined), { runs, cover: "outside" });
      expect(verdicts.map(({ property, verdict, clause }) => [property, verdict, clause])).toEqual(
        ["AMO1", "OUT1", "OUT2", "SMR2", "SMR3", "SMR4"].map((property) => [property, "holds", undefined]),
      );
      expect([...marks.keys()]).toContain("client of a service: a command moves to a new session");
    },
  );

  it("reports divergence if apply is not deterministic", () => {
    // A counter outside the state stands in for a cache, a clock or a random number.
    let hidden = 0;
    const { machine } = bank;
    const drifting = replicate({
      ...executedByAll(machine),
      apply: (accounts: Map<string, number>, transfer: Transfer, turn) =>
        machine.apply(accounts, { ...transfer, amount: ++hidden % 7 }, turn),
    });
    const drifts = drifting.scenario({
      id: "service/drifting-bank",
      title: "A bank that drifts",
      calls: (draw) => ({
        kind: "execute",
        command: { from: "alice", to: "bob", amount: draw.between("amount", 1, 9) },
      }),
    });
    const alarms = [1, 2, 3, 4, 5, 6].filter((seed) => {
      hidden = 0;
      const { violations } = runOnce(prepare(drifts), { kind: "seed", seed, edits: [] });
      return violations.some(({ property }) => property === "SMR3");
    });
    expect(alarms.length).toBeGreaterThan(0);
  });

  const refused = Object.assign(new Error("Date is not for protocols"), { code: "FORBIDDEN_GLOBAL" });
  it.each<[string, () => unknown, string, string]>([
    [
      "puts a Date into its state",
      () => new Date(0),
      "protocol",
      'the state of the machine "corrupt" is not plain data: state.get("a"): an instance of Date is not plain data',
    ],
    // The hash accepts NaN, so only the check after each command finds it.
    [
      "puts a NaN into its state",
      () => Number.NaN,
      "protocol",
      'the state of the machine "corrupt" is not plain data: state.get("a"): NaN is not plain data',
    ],
    [
      "uses a forbidden global",
      () => {
        throw refused;
      },
      "protocol",
      'the machine "corrupt" is not deterministic: Date is not for protocols',
    ],
    [
      "throws",
      () => {
        throw new Error("boom");
      },
      "OUT2",
      "learns that the state machine failed on execute(1)",
    ],
  ])("reports a violation at the first command whose apply %s", (_what, value, property, clause) => {
    const machine = executedByAll({
      name: "corrupt",
      version: 1,
      init: () => new Map<string, unknown>(),
      apply: (state, _command: number) => void state.set("a", value()),
      query: (state) => state.size,
    });
    const calls = () => ({ kind: "execute", command: 1 }) as const;
    const corrupt = replicate(machine).scenario({ id: "service/corrupt", title: "A corrupt state", calls });
    const { violations, events } = runOnce(
      prepare(corrupt),
      { kind: "seed", seed: 6, edits: [] },
      { cover: "outside", stopAtViolation: true },
    );
    expect(violations.map((one) => one.property)).toEqual([property]);
    expect(violations[0]!.clause).toContain(clause);
    expect(events).toBeLessThan(2_000);
  });
});
