import { expect, it } from "vitest";
import { accessLimits } from "../../../store/auth/access-types.ts";
import type { Backend } from "./backend/backend.ts";
import { Tokens } from "./tokens.ts";

const login = { user: "ann", passwordId: "id" };

/** The replica lags, so only the leader knows the token. */
const tokensWith = (remainingMs: number) => {
  const commands: unknown[] = [];
  const ask = async (_question: unknown, _principal: string, consistency: string) => ({
    kind: "access",
    isEnabled: true,
    token: consistency === "linearizable" ? { ...login, remainingMs } : null,
  });
  const execute = async (...args: unknown[]) => ({ kind: "access", revision: commands.push(args) });
  return {
    commands,
    tokens: new Tokens({ options: { handler: { questions: { ask } } }, execute } as unknown as Backend),
  };
};

it.each([
  [accessLimits.tokenTtlMs, []],
  [1_000, [[{ change: { kind: "keep token" } }, { caller: { login } }]]],
])("with %i ms left, a token in use is renewed at most once, as its user", async (remainingMs, due) => {
  const { tokens, commands } = tokensWith(remainingMs);
  expect(await Promise.all([tokens.check("secret"), tokens.check("secret")])).toEqual([login, login]);
  expect(commands).toMatchObject(due);
  expect(JSON.stringify(commands)).not.toContain("secret");
});
