import { expect, it } from "vitest";
import { ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { seeded } from "../../../model/index.ts";
import { commandWorkMax, newMeter } from "../../../service/replication/apply/work.ts";
import { coordinationFeature } from "../../../service/replication/entry.ts";
import { storeMachine } from "../../../service/store/kv/key-value-machine.ts";
import type { KeyValueState } from "../../../service/store/kv/key-value-state.ts";
import type { ChangesRequest } from "../../../service/store/leases/coordination-types.ts";
import { drawFrom } from "../../../tools/simulator/scenario/workload.ts";
import { drawCommand, drawQuery, drawWatch, limitsFor, resolved, type Seen, see } from "./all-commands/requests.ts";
import { applyToModel, askModel, changesRefusal, eventsOf, passTimeOnModel } from "./coordination-model.ts";
import { emptyModel, type ModelStore } from "./key-value-model.ts";

const ttlMs = 10;
const limits = limitsFor(ttlMs, 1);
const machine = storeMachine(limits);

const throughSnapshot = (state: KeyValueState): KeyValueState => {
  const { view, slice, restore } = machine.slicing!;
  const taken = view(state);
  let restored = machine.init();
  let cursor: string | null = null;
  do {
    const { chunk, next } = slice(taken, cursor);
    restored = restore(restored, chunk, machine.version);
    cursor = next;
  } while (cursor !== null);
  return restored;
};

const expectSameChanges = (state: KeyValueState, model: ModelStore, request: ChangesRequest): void => {
  const result = machine.query(state, request);
  const until = result.kind === "changes" ? result.until : 0;
  const events = eventsOf(model, request, until);
  const more = until < model.revision && { more: true };
  expect(result).toEqual(changesRefusal(model, request) ?? { kind: "changes", events, until, ...more });
  if (result.kind !== "changes") return;
  // An answer ends early only when it is full, and then with the revision that filled it.
  const filling = eventsOf(model, request, model.revision)[limits.eventsMax - 1];
  expect([model.revision, filling?.revision]).toContain(until);
};

it("the store answers all commands and queries like its reference model, also after snapshots", () => {
  const exercised = new Set<string>();
  for (const seed of fixedAndFreshSeeds(runsOf(100, 5_000))) {
    const draw = drawFrom(seeded(seed));
    const seen: Seen = { revision: 1, leases: [] };
    let [state, model, timeMs] = [machine.init(), emptyModel, 0];
    machine.enable!(state, coordinationFeature);
    for (let index = 1; index <= 60; index++) {
      timeMs += draw.pick("time", [0, 0, 0, 1, 1, 5]);
      machine.passTime!(state, timeMs);
      const command = resolved(drawCommand(draw, `${index % 4}`.repeat(1 + (index % 7)), ttlMs), seen);
      const answer = machine.apply(state, command, { index, place: 0, timeMs, meter: newMeter(commandWorkMax) });
      const newLease = answer.kind === "lease" ? answer.lease : 0;
      const due = applyToModel(passTimeOnModel(model, timeMs, limits), command, newLease, limits);
      expect(answer, `seed ${seed}`).toEqual(due.output);
      model = due.state;
      see(seen, answer);
      exercised.add(answer.kind === "refused" ? answer.why : answer.kind);
      if (draw.chance("enables again", 0.05)) machine.enable!(state, coordinationFeature);
      if (draw.chance("snapshot", 0.1)) state = throughSnapshot(state);
      const query = resolved(drawQuery(draw), seen);
      expect(machine.query(state, query), `seed ${seed}`).toEqual(askModel(model, query, limits));
      expectSameChanges(state, model, resolved(drawWatch(draw), seen));
    }
  }
  expect([...exercised].sort()).toEqual([
    "compacted",
    "done",
    "duplicate key",
    "future revision",
    "lease",
    "lease ended",
    "malformed",
    "no space",
    "revoked",
    "too many leases",
  ]);
});

// Replicas of all releases must refuse the same commands, so the limit is exact.
it("a command whose work equals its budget gets the same answer as without a limit", () => {
  forSeeds(10, (draw) => {
    const seen: Seen = { revision: 1, leases: [] };
    const state = machine.init();
    machine.enable!(state, coordinationFeature);
    for (let index = 1; index <= 40; index++) {
      const command = resolved(drawCommand(draw, `${index}`, ttlMs), seen);
      const [copy, meter, turn] = [throughSnapshot(state), newMeter(), { index, place: 0, timeMs: 0 }];
      const unlimited = machine.apply(copy, command, { ...turn, meter });
      ensureEqual(machine.apply(state, command, { ...turn, meter: newMeter(meter.spent) }), unlimited, "the answer");
      see(seen, unlimited);
    }
  });
});
