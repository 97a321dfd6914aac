import { afterEach, expect, it, vi } from "vitest";
import { accessLimits } from "../../../store/auth/access-types.ts";
import type { Backend } from "./backend/backend.ts";
import { Tokens } from "./tokens.ts";

const login = { user: "ann", passwordId: "id" };
const fresh = { ...login, remainingMs: accessLimits.tokenTtlMs };

/** A replica that has the token as `stale` until it reads linearizably, and as `current` from then on. */
const replicaWith = (stale: object | null, current: object | null) => {
  const replica = { token: stale, current, commands: [] as unknown[], reads: 0 };
  const ask = async () => ({ kind: "access", isEnabled: true, token: replica.token });
  const query = async () => {
    replica.reads++;
    replica.token = replica.current;
  };
  const execute = async (...args: unknown[]) => ({ kind: "access", revision: replica.commands.push(args) });
  const backend = {
    options: { handler: { questions: { ask } } },
    query,
    execute,
  } as unknown as Backend;
  return { replica, tokens: new Tokens(backend) };
};

afterEach(() => vi.restoreAllMocks());

it.each([
  [accessLimits.tokenTtlMs, []],
  [1_000, [[{ change: { kind: "renew token" } }, { caller: { login } }]]],
])("with %i ms left, a token in use is renewed at most once, as its user", async (remainingMs, due) => {
  const { tokens, replica } = replicaWith(null, { ...login, remainingMs });
  const check = () => tokens.check("secret", "serializable");
  expect(await Promise.all([check(), check()])).toEqual([login, login]);
  expect(replica).toMatchObject({ commands: due, reads: 1 });
  expect(JSON.stringify(replica.commands)).not.toContain("secret");
});

it("accepts a token that only a lagging replica still has for its local reads, and for nothing else", async () => {
  const { tokens, replica } = replicaWith(fresh, null);
  expect([await tokens.check("secret", "serializable"), replica.reads]).toEqual([login, 0]);
  expect(await tokens.check("secret", "linearizable")).toBe("invalid");
});

it("looks a token up again after a pause of the process, although no timer has run", async () => {
  const { tokens, replica } = replicaWith(fresh, fresh);
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  await tokens.check("secret", "linearizable");
  replica.current = null;
  expect(tokens.check("secret", "linearizable")).toEqual(login);
  clock.mockReturnValue(1_000);
  expect(await tokens.check("secret", "linearizable")).toBe("invalid");
});
