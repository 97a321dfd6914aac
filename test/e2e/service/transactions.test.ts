import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { type TestCluster, testCluster } from "../../../src/entries/testing.ts";
import type { Loose } from "../../support/loose.ts";
import { until } from "../../support/until.ts";

const notify = async (user: Loose): Promise<void> => {
  await sleep(1);
  user.credit = -1;
  void Promise.reject(new Error("no mail server"));
};

const commands: Record<string, (state: Loose, argument: Loose) => unknown> = {
  join({ byId, byMail }, mail) {
    const user = { id: crypto.randomUUID(), mail, credit: 0, since: Date.now() + Math.random() };
    byId.set(user.id, user);
    byMail.set(mail, user);
    return user;
  },
  pay: ({ byId }, id) => ++byId.get(id).credit,
  set: ({ byId }, [id, credit]) => Object.assign(byId.get(id), { credit }).credit,
  spoil: ({ byId }, id) => void Object.assign(byId.get(id), { credit: Number.NaN }),
  notify: ({ byId }, id) => void notify(byId.get(id)),
  later({ byId }, id) {
    setTimeout(Object.assign, 1, byId.get(id), { credit: 7 });
    void Promise.reject(Object.create(null));
  },
  fail({ byId }, id) {
    byId.get(id).credit += 1_000;
    throw new Error("halfway");
  },
};

const users = {
  name: "users",
  version: 1,
  init: (): Loose => ({ byId: new Map(), byMail: new Map() }),
  apply: (state: Loose, [name, argument]: [string, unknown]): Loose => commands[name]!(state, argument),
  query: ({ byMail }: Loose, mail: string): Loose => byMail.get(mail),
};

const restartAll = async (cluster: TestCluster<AsyncDisposable>, machine: typeof users): Promise<void> => {
  for (const id of cluster.ids) await cluster.stop(id);
  await Promise.all(cluster.ids.map((id) => cluster.restart(id, machine)));
};

it.each([5, 1_000])("what was acknowledged outlives new code, with a snapshot every %i commands", async (every) => {
  await using cluster = await testCluster(users, { snapshotEvery: every });
  const ann = await cluster.client.execute(["join", "ann"]);
  for (let count = 0; count < 12; count++) await cluster.client.execute(["pay", ann.id]);
  const apply = ({ byId }: Loose) => (byId.get(ann.id).credit += 100);
  await restartAll(cluster, { ...users, init: () => ({ byId: new Map([[1, 1]]) }), apply });
  expect(await cluster.client.query("ann")).toEqual({ ...ann, credit: 12 });
  expect(await cluster.client.execute(["pay", ann.id])).toBe(112);
  expect((await cluster.client.query("ann")).credit).toBe(112);
  expect(cluster.status(await cluster.leader())).toMatchObject({ stateVersion: 1, stateFault: null });
});

it("a command that fails has no effect and says why, and its neighbours succeed", async () => {
  await using cluster = await testCluster(users);
  const { client } = cluster;
  const { id } = await client.execute(["join", "ann"]);
  const names = Array.from({ length: 300 }, (_, at) => (at === 201 ? "spoil" : at % 2 === 0 ? "pay" : "fail"));
  const ends = await Promise.allSettled(names.map((name) => client.execute([name, id])));
  const paid = ends.flatMap((end) => (end.status === "fulfilled" ? [end.value] : []));
  expect(paid).toEqual(Array.from({ length: 150 }, (_, at) => at + 1));
  const failure = (message: string) => ({ reason: { happened: "no", message: expect.stringContaining(message) } });
  expect(ends[1]).toMatchObject(failure("the state machine failed: halfway. It did not take effect"));
  expect(ends[201]).toMatchObject(failure(".credit: NaN is not plain data"));
  const [spoiled, next] = await Promise.allSettled(["spoil", "pay"].map((name) => client.execute([name, id])));
  expect([spoiled, next]).toMatchObject([{ status: "rejected" }, { value: 151 }]);
});

it("-0 is an ordinary number, and neither a rejected promise nor a late write does harm", async () => {
  await using cluster = await testCluster(users, { snapshotEvery: 2 });
  const { client } = cluster;
  const { id } = await client.execute(["join", "ann"]);
  expect(await client.execute(["set", [id, -0]])).toBe(-0);
  await client.execute(["notify", id]);
  await client.execute(["later", id]);
  await sleep(20);
  expect((await client.query("ann")).credit).toBe(-0);
  await restartAll(cluster, users);
  expect((await client.query("ann")).credit).toBe(-0);
});

it("a query can't change the state, not even for the next query of its batch", async () => {
  const machine = {
    name: "list",
    version: 1,
    init: () => [1, 2],
    apply: () => 0,
    query: (list: number[]) => list.reverse(),
  };
  await using cluster = await testCluster(machine, { replicas: 1 });
  const results = await Promise.all([1, 2, 3].map(() => cluster.client.query(null as never)));
  expect(results).toEqual([1, 2, 3].map(() => [2, 1]));
});

const counter = {
  name: "counter",
  version: 1,
  init: (): Loose => new Map([["count", 0]]),
  apply: (state: Loose) => state.set("count", state.get("count") + 1).get("count"),
  query: (state: Loose, _query: null) => state.get("count"),
};
const counterInObject = {
  name: "counter",
  version: 2,
  init: (): Loose => ({ count: 0, from: [] }),
  migrate: (state: Loose, from: number) => ({ count: state.get("count"), from: [from] }),
  apply: (state: Loose) => ++state.count,
  query: (state: Loose, _query: null) => state.count,
};

it("a state migrates once all replicas run the new version, while a client writes and follows", async () => {
  await using cluster = await testCluster(counter);
  const { client } = cluster;
  const seen: number[] = [];
  const following = (async () => {
    for await (const count of client.follow(null)) if (seen.push(count) > 0 && count === 12) return;
  })();
  const answers: number[] = [];
  for (const id of [null, ...cluster.ids]) {
    if (id !== null) await cluster.restart(id, counterInObject);
    for (let count = 0; count < 3; count++) answers.push(await client.execute(null as never));
    expect(await client.query(null)).toBe(answers.length);
    expect(cluster.status(await cluster.leader())!.stateVersion).toBe(id === 2 ? 2 : 1);
  }
  await following;
  expect(answers).toEqual(answers.map((_, at) => at + 1));
  expect(seen).toEqual([...new Set(seen)].sort((one, other) => one - other));
});

it.each<[string, (state: Loose) => unknown]>([
  ["a value of another form", (state) => state.keys().toArray()],
  ["a part of the state", (state) => state.get("inner").set("count", 99)],
  ["a value, after a change in place", (state) => new Map().set("count", state.delete("count"))],
])("a migration that returns %s fails, and leaves the state to the old version", async (_, migrate) => {
  const init = () => counter.init().set("inner", new Map());
  await using cluster = await testCluster({ ...counter, init }, { replicas: 1 });
  await cluster.client.execute(null as never);
  await cluster.restart(0, { ...counter, version: 2, migrate });
  expect(await until(() => cluster.status(0)!.stateFault)).toContain("fails in migrate: it returns a value that is no");
  await cluster.restart(0, counter);
  expect(await cluster.client.execute(null as never)).toBe(2);
});

it("a replica refuses a directory of another state machine, or of one that can't run transactions", async () => {
  await using cluster = await testCluster(counter, { replicas: 1 });
  await cluster.client.execute(null as never);
  await expect(cluster.restart(0, users)).rejects.toThrow('belongs to the state machine "counter"');
  const slicing = {
    view: (state: Loose) => state,
    slice: () => ({ chunk: 0, next: null }),
    restore: (state: Loose) => state,
  };
  await expect(cluster.restart(0, { ...counter, slicing })).rejects.toThrow("quorate snapshot save");
  await cluster.restart(0, counter);
  expect(await cluster.client.query(null)).toBe(1);
});

it("a log of large commands is cut long before the usual number of them", async () => {
  const apply = (state: { text: string }, text: string) => Object.assign(state, { text }).text.length;
  await using cluster = await testCluster({ ...counter, init: () => ({ text: "" }), apply }, { replicas: 1 });
  for (let count = 0; count < 20; count++) await cluster.client.execute(`${count}`.padEnd(1_000_000));
  await until(() => cluster.status(0)!.snapshot > 0);
});

it("a status doesn't read a large state", async () => {
  const init = () => new Map(Array.from({ length: 20_000 }, (_, id) => [id ? id : "count", id]));
  await using cluster = await testCluster({ ...counter, init }, { replicas: 1 });
  for (let count = 0; count < 20; count++) await cluster.client.execute(null as never);
  await until(() => cluster.status(0)!.stateHash !== null);
  const { hashedAt, applied } = cluster.status(0)!;
  expect(hashedAt).toBeLessThan(applied);
});
