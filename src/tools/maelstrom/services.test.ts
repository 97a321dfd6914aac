import { expect, it } from "vitest";
import { exactText, type Fields, parseExact } from "./exact-json.ts";
import { Services } from "./services.ts";

it("lin-kv compares by content, with exact integers, and creates a key only on request", () => {
  const services = new Services(1);
  const ask = (text: string): string => exactText(services.answer("lin-kv", "n0", parseExact(text) as Fields).body);
  expect(ask('{"type":"cas","key":{"a":1,"b":2},"from":0,"to":1}')).toContain('"code":20');
  ask('{"type":"cas","key":{"a":1,"b":2},"from":0,"to":9007199254740993,"create_if_not_exists":true}');
  expect(ask('{"type":"cas","key":{"b":2,"a":1},"from":9007199254740992,"to":1}')).toContain('"code":22');
  expect(ask('{"type":"read","key":{"b":2,"a":1}}')).toBe('{"type":"read_ok","value":9007199254740993}');
  expect(ask('{"type":"delete"}')).toContain('"code":10');
});

it("seq-kv serves old states, never goes back, marks what is stale, and is current after a fresh write", () => {
  const services = new Services(1);
  let seen = 0;
  for (let value = 1; value <= 500; value++) {
    services.answer("seq-kv", "writer", { type: "write", key: "k", value });
    if (value % 50 === 0) services.answer("seq-kv", "reader", { type: "write", key: "other", value });
    const { body, newest } = services.answer("seq-kv", "reader", { type: "read", key: "k" });
    const read = (body["value"] as number | undefined) ?? 0;
    expect(read).toBeGreaterThanOrEqual(value % 50 === 0 ? value : Math.max(seen, value - 31));
    expect(newest).toBe(read === value ? undefined : `${value}`);
    seen = read;
  }
  expect(services.staleAnswers).toBeGreaterThan(100);
});

it("lww-kv answers from either of two replicas, and lin-tso counts from 0", () => {
  const services = new Services(1);
  services.answer("lww-kv", "n0", { type: "write", key: 1, value: 2 });
  const types = Array.from(
    { length: 20 },
    () => services.answer("lww-kv", "n0", { type: "read", key: 1 }).body["type"],
  );
  expect(new Set(types)).toEqual(new Set(["read_ok", "error"]));
  expect(["n0", "n1"].map((node) => services.answer("lin-tso", node, { type: "ts" }).body["ts"])).toEqual([0, 1]);
});
