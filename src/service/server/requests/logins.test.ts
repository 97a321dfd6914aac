import { expect, it } from "vitest";
import { hashPassword } from "../../wire/passwords.ts";
import type { AccessQuestions } from "./access-questions.ts";
import { Logins } from "./logins.ts";

const origin = { frontEnd: "native" } as const;

/** A replica whose local state and whose leader have these hashes. Without a second one, there is no leader. */
const loginsOn = (local: string | null, current?: string): Logins => {
  const ask = async (_question: unknown, _principal: string, consistency: string) => {
    const password = consistency === "serializable" ? local : current;
    return password === undefined ? null : { kind: "access", revision: 1, isEnabled: true, password };
  };
  return new Logins({ ask } as Pick<AccessQuestions, "ask">, () => false, { onFailedLogin: () => undefined });
};

it("accepts a password that a lagging replica does not know yet, and calls none wrong without a leader", async () => {
  const old = await hashPassword("old");
  const current = await hashPassword("new");
  expect(await loginsOn(old, current).check("ann", "new", origin)).toMatchObject({ kind: "accepted" });
  expect(await loginsOn(old).check("ann", "old", origin)).toMatchObject({ kind: "accepted" });
  expect(await loginsOn(old).check("ann", "new", origin)).toEqual({ kind: "unavailable", why: "no leader" });
});

it("tells passwords apart that differ only in trailing NUL characters", async () => {
  const outcomeOf = async (stored: string, given: string) => {
    const hash = await hashPassword(stored);
    return (await loginsOn(hash, hash).check("ann", given, origin)).kind;
  };
  expect(await outcomeOf("right", "right\0\0")).toBe("wrong password");
  expect(await outcomeOf("", "\0")).toBe("wrong password");
  expect(await outcomeOf("right\0", "right\0")).toBe("accepted");
});

it("hashes one password once for many requests, and refuses at once what does not fit into its queue", async () => {
  const hash = await hashPassword("right");
  const logins = loginsOn(hash, hash);
  const repeated = await Promise.all(Array.from({ length: 200 }, () => logins.check("ann", "right", origin)));
  expect(new Set(repeated.map(({ kind }) => kind))).toEqual(new Set(["accepted"]));
  const guesses = Array.from({ length: 70 }, (_, at) => logins.check("ann", `guess ${at}`, origin));
  // These settle before the first guess is hashed.
  const early = Promise.all([guesses.at(-1), logins.check("ann", "right", origin)]);
  expect(await Promise.race([early, guesses[0]])).toMatchObject([{ why: "overloaded" }, { kind: "accepted" }]);
});
