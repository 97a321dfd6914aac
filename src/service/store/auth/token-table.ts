// Every login adds a token, so each function here takes logarithmic time.
import { rowOf, type Tokens, withRows } from "./access-state.ts";
import { accessLimits, type Login } from "./access-types.ts";
import { firstKey, type SortedMap, sizeOf, valueAt, withValue } from "./sorted-map.ts";

/** Adding a token removes at most this many expired tokens. Expired tokens that stay in the table are still invalid. */
const expiredPerTokenMax = 4;

const withOwn = ({ byUser }: Tokens, user: string, number: number, value: true | null): Tokens["byUser"] =>
  withValue(byUser, user, withValue(valueAt(byUser, user) ?? null, number, value));

const without = (tokens: Tokens, digest: string): Tokens => {
  const token = rowOf(tokens.byDigest, digest);
  if (token === undefined) return tokens;
  return {
    lastNumber: tokens.lastNumber,
    byDigest: withRows(tokens.byDigest, [[digest, null]]),
    byNumber: withValue<number, string>(tokens.byNumber, token.number, null),
    byUser: withOwn(tokens, token.user, token.number, null),
  };
};

/** The digest of the token that expires first among these numbers. There must be at least one number. */
const oldestOf = ({ byNumber }: Tokens, numbers: SortedMap<number, unknown>): string =>
  valueAt(byNumber, firstKey(numbers)!)!;

const withoutExpired = (all: Tokens, nowMs: number): Tokens => {
  let tokens = all;
  for (let count = 0; count < expiredPerTokenMax && tokens.byNumber !== null; count++) {
    const digest = oldestOf(tokens, tokens.byNumber);
    if (rowOf(tokens.byDigest, digest)!.expiryMs > nowMs) break;
    tokens = without(tokens, digest);
  }
  return tokens;
};

const withRoomFor = (tokens: Tokens, user: string): Tokens => {
  const own = valueAt(tokens.byUser, user) ?? null;
  if (sizeOf(own) >= accessLimits.tokensPerUserMax) return without(tokens, oldestOf(tokens, own));
  return sizeOf(tokens.byNumber) < accessLimits.tokensMax ? tokens : without(tokens, oldestOf(tokens, tokens.byNumber));
};

/** Adds or renews a token, and drops some that have expired or exceed a limit. */
export const withToken = (all: Tokens, digest: string, { user, passwordId }: Login, nowMs: number): Tokens => {
  const tokens = withRoomFor(withoutExpired(without(all, digest), nowMs), user);
  const number = tokens.lastNumber + 1;
  const token = { user, passwordId, number, expiryMs: nowMs + accessLimits.tokenTtlMs };
  return {
    lastNumber: number,
    byDigest: withRows(tokens.byDigest, [[digest, token]]),
    byNumber: withValue(tokens.byNumber, number, digest),
    byUser: withOwn(tokens, user, number, true),
  };
};
