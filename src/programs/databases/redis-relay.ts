// Passes on whole messages. It stands in for TLS, lets any password in, and keeps the real machine out of INFO.
import { Buffer } from "node:buffer";
import { type Client, fullDisk, type Relay } from "./database.ts";
import { bulkOf, bytesOf, nameOf, type RedisMessage, RedisReader, type Token, wordsOf } from "./redis-messages.ts";
import type { Link, Supervisor } from "./supervisor.ts";

/** The lines of INFO that are the same on any machine. */
const stableInfo =
  /^(?:#|$|db\d+:|(?:redis|valkey|server)_(?:version|mode|name):|(?:role|loading|async_loading|maxmemory|maxmemory_policy|cluster_enabled|aof_enabled|connected_clients|blocked_clients|connected_slaves|uptime_in_seconds):)/;

/**
 * The first two lines of a section of INFO that describes the machine. A reply is known by these, since it can also come
 * from a transaction or a script.
 */
const infoStart = new RegExp(
  `^(?:txt:)?(?=# (?:${[
    "Server\r\nredis_version:",
    "Clients\r\nconnected_clients:",
    "Memory\r\nused_memory:",
    "Persistence\r\nloading:",
    "Stats\r\ntotal_connections_received:",
    "Replication\r\nrole:(?:master|slave)\r\n",
    "CPU\r\nused_cpu_sys:",
  ].join("|")}))`,
);

const cannotSave = /\bMISCONF (?:Errors writing|\w+ is configured to save)/;

const withStableInfo = ({ type, value, bytes }: Token): Buffer => {
  const [start] = infoStart.exec(value.toString("latin1", 0, 48)) ?? [];
  if (start === undefined) return bytes;
  const lines = value.toString("utf8", start.length).split("\r\n");
  return bulkOf(start + lines.filter((line) => stableInfo.test(line)).join("\r\n"), type);
};

/** Names the default user in a login, since that user accepts any password. Users that a program has made stay. */
const withDefaultUser = (command: RedisMessage, users: ReadonlySet<string>): Buffer => {
  const words: (Buffer | string)[] = [...wordsOf(command)];
  const at = words.findIndex((word) => /^auth$/i.test(String(word))) + 1;
  if (at === 0 || at === words.length) return bytesOf(command);
  if (words.length === 2) words.splice(at, 0, "default");
  else if (!users.has(String(words[at]))) words[at] = "default";
  return Buffer.concat([Buffer.from(`*${words.length}\r\n`), ...words.map((word) => bulkOf(word))]);
};

const connect = (supervisor: Supervisor, client: Client, users: Set<string>): Link => {
  const fromClient = new RedisReader();
  const fromServer = new RedisReader();
  const link = supervisor.connect({
    write(bytes) {
      const replies = fromServer.read(bytes).flat();
      if (replies.some(({ type, value }) => type === "-" && cannotSave.test(String(value)))) throw new Error(fullDisk);
      if (replies.length > 0) client.write(Buffer.concat(replies.map(withStableInfo)));
    },
    end: () => client.end(),
  });
  const pass = (command: RedisMessage): readonly Buffer[] => {
    if (command[0]!.type === "greeting") {
      client.write(bytesOf(command));
      return [];
    }
    const name = nameOf(command);
    if (name === "ACL" && /^setuser$/i.test(String(wordsOf(command)[1]))) users.add(String(wordsOf(command)[2]));
    return name === "AUTH" || name === "HELLO" ? [withDefaultUser(command, users)] : command.map(({ bytes }) => bytes);
  };
  const write = (bytes: Buffer): void => {
    const passed = fromClient.read(bytes).flatMap(pass);
    if (passed.length > 0) link.write(Buffer.concat(passed));
  };
  return { ...link, write };
};

export const redisRelay = (supervisor: Supervisor): Relay => {
  const users = new Set<string>();
  return { connect: (client) => connect(supervisor, client, users) };
};
