import { setTimeout as sleep } from "node:timers/promises";
import { throughOutages } from "../../../client/coordination/outages.ts";
import { KeyValueError } from "../../../client/index.ts";
import { bytesJson } from "../../../client/kv/entry-json.ts";
import { counted } from "../../../model/text/numbers.ts";
import { CliError } from "../../../runners/cli-error.ts";
import { complain, printJson } from "../../terminal/terminal.ts";
import { exitNot, type KeyValueFlags, withClient } from "./kv/kv.ts";
import { quotedBytes } from "./quoted-bytes.ts";
import { untilStopped } from "./until-stopped.ts";

const done = ({ json }: KeyValueFlags, value: object, ...lines: readonly (string | readonly unknown[])[]): number => {
  if (json === true) printJson(value);
  else
    process.stdout.write(
      lines
        .flat()
        .map((line) => `${line}\n`)
        .join(""),
    );
  return 0;
};

const ended = (id: number): CliError =>
  new CliError(exitNot, `lease ${id} has ended, or never existed: take a new one with \`quorate lease grant\``);

const onLease = <T>(id: number, call: Promise<T>): Promise<T> =>
  call.catch((error: unknown) => {
    throw error instanceof KeyValueError && error.why === "lease ended" ? ended(id) : error;
  });

/** `quorate lease grant SECONDS`: prints only the id, for scripts. */
export const grant = (seconds: number, flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async ({ leases }) => {
    const ttlMs = Math.round(seconds * 1_000);
    const lease = await leases.grant(ttlMs);
    return done(flags, { lease, ttlMs }, `${lease}`);
  });

/** `quorate lease renew ID`. */
export const renew = (lease: number, flags: KeyValueFlags & { readonly keep?: boolean }): Promise<number> =>
  untilStopped(flags, async ({ leases }, signal) => {
    const once = () => onLease(lease, leases.renew(lease, { signal }));
    // A lease does not age while the cluster has no leader.
    const keep = () => throughOutages(once, ({ message }) => complain(`quorate: retrying the renewal: ${message}`));
    const ttlMs = await (flags.keep === true ? keep() : once());
    done(flags, { lease, ttlMs }, `renewed for ${ttlMs / 1_000} s`);
    while (flags.keep === true) {
      await sleep(ttlMs / 3, undefined, { signal });
      await keep();
    }
    return 0;
  });

/** `quorate lease revoke ID`. */
export const revoke = (lease: number, flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async ({ leases }) => {
    await onLease(lease, leases.revoke(lease));
    return done(flags, { revoked: true }, "revoked");
  });

/** `quorate lease show ID`. */
export const show = (lease: number, flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async ({ leases }) => {
    const info = await leases.inspect(lease);
    if (info === null) throw ended(lease);
    const { ttlMs, remainingMs, keys } = info;
    const head = `${(remainingMs / 1_000).toFixed(1)} of ${ttlMs / 1_000} s left, ${counted(keys.length, "key")}`;
    return done(flags, { lease, ...info, keys: keys.map((key) => bytesJson("key", key)) }, head, keys.map(quotedBytes));
  });

/** `quorate lease list`. */
export const list = (flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async (client) => {
    const leases = await client.leases.list();
    return done(flags, { leases }, leases);
  });
