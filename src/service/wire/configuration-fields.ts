import { resolve } from "node:path";
import type { Address, Security } from "../host/index.ts";
import type { JsonFields } from "./json-fields.ts";

/** The highest id of a member. */
export const memberMax = 1_000;

/** Parses `host:port`, or `[::1]:port` for IPv6. */
export const addressOf = (text: string): Address | undefined => {
  const match = /^(?:\[([0-9a-fA-F:]+)\]|([^\s:[\]]+)):(\d{1,5})$/.exec(text);
  const port = Number(match?.[3]);
  const host = match?.[1] ?? match?.[2];
  // No name in DNS is longer.
  return host === undefined || host.length > 255 || port > 65_535 ? undefined : { host, port };
};

/** Formats an address as `host:port`. */
export const addressText = ({ host, port }: Address): string =>
  host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;

/** Reads an address from a field. */
export const addressAt = (fields: JsonFields, name: string): Address => {
  const address = addressOf(fields.text(name));
  if (address === undefined) throw fields.wrong(name, "an address, host:port");
  return address;
};

/** Reads how members or clients are authenticated. Paths are relative to `folder`. */
export const securityAt = (fields: JsonFields, folder: string): Security => {
  const kind = fields.choice("kind", ["tls", "open"]);
  const file = (name: string): string => resolve(folder, fields.text(name));
  const security: Security =
    kind === "open"
      ? { kind }
      : { kind, authorityFile: file("authority"), certificateFile: file("certificate"), keyFile: file("key") };
  fields.noOthers();
  return security;
};

/** Whether a file describes a PBFT cluster. The files of Raft clusters may omit the field. */
export const isPbft = (fields: JsonFields): boolean =>
  fields.has("consensus") && fields.choice("consensus", ["raft", "pbft"]) === "pbft";
