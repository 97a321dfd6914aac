import { accessRefusalTexts } from "../../../client/connection/refusal-text.ts";
import type { Caller } from "../../requests/caller.ts";
import type { Logins } from "../../requests/logins.ts";
import { type Reply, refusal } from "./reply.ts";

/** A refusal that asks for a password. */
export const unauthorized = (why: string, message: string): Reply => ({
  ...refusal(401, why, message),
  headers: { "www-authenticate": 'Basic realm="quorate", charset="UTF-8"' },
});

/**
 * Returns the caller that an `Authorization` header (RFC 7617) identifies, or the refusal of its password. Schemes
 * other than Basic may be meant for a proxy, and leave the caller unchanged.
 */
export const callerWithPassword = async (
  logins: Pick<Logins, "check">,
  caller: Caller,
  header: string,
  address: string | undefined,
): Promise<Caller | Reply> => {
  const encoded = /^basic +(\S+)$/i.exec(header)?.[1];
  if (encoded === undefined) return caller;
  const [user = "", ...password] = Buffer.from(encoded, "base64").toString().split(":");
  const outcome = await logins.check(user, password.join(":"), { frontEnd: "http", address });
  if (outcome.kind === "accepted") return { ...caller, login: outcome.login };
  if (outcome.kind === "unavailable")
    return refusal(503, "unavailable", `the password cannot be checked (${outcome.why}): try again later`);
  return outcome.isEnabled
    ? unauthorized("authentication failed", accessRefusalTexts["authentication failed"])
    : caller;
};
