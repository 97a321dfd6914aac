import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Dialogue } from "../network/dialogue.ts";
import { Random } from "../process/random.ts";
import { keepAliveOf } from "./postgres.ts";
import { PostgresDialogue } from "./postgres-dialogue.ts";
import { messageOf, postgresReader } from "./postgres-messages.ts";
import { RedisDialogue } from "./redis-dialogue.ts";
import { bytesOf, RedisReader } from "./redis-messages.ts";
import { sqlText } from "./sql-text.ts";
import { checkPlatform, findTool } from "./tools.ts";

const told = (dialogue: Dialogue, side: 0 | 1, bytes: Buffer): string[] =>
  dialogue
    .read(side, bytes)
    .map(({ text, details = "", statement }) =>
      side === 1 && statement ? `${statement.head} → ${text}` : text + details,
    );

const messages = (...texts: string[]): Buffer => Buffer.concat(texts.map((text) => messageOf(text[0]!, text.slice(1))));

it("pairs pipelined statements with their results, and skips the rest of a batch after an error", () => {
  const dialogue = new PostgresDialogue("#1");
  const run = (sql: string) => [`P\0${sql}\0\0\0`, "B\0\0\0\0\0\x01\0\0\0\x017\0\0", "DP\0", "E\0\0\0\0\0"];
  const asked = messages(...run("UPDATE a"), ...run("INSERT b"), ...run("DELETE c"), "S", "QCOMMIT\0");
  expect(told(dialogue, 0, asked)).toEqual(["#1 UPDATE a [7]", "#1 INSERT b [7]", "#1 DELETE c [7]", "#1 COMMIT"]);
  expect(dialogue.unfinished).toBe("before the result of #1 UPDATE");
  const error = "EVERROR\0C23505\0Mduplicate key\0\0";
  expect(
    told(dialogue, 1, messages("1", "2", "n", "CUPDATE 2\0", "1", "2", "n", error, "ZE", "CROLLBACK\0", "ZI")),
  ).toEqual([
    "#1 UPDATE → 2 rows",
    "#1 INSERT → ERROR 23505: duplicate key",
    "#1 DELETE → skipped",
    "#1 COMMIT → ROLLBACK",
  ]);
  expect(dialogue.unfinished).toBeUndefined();
});

it.each([
  ['SELECT "a", "b", "c" FROM "t"', 'SELECT "a", "b", "c" FROM "t"'],
  [
    `SELECT "public"."T"."a", "public"."T"."b" AS "x", "c" FROM "public"."T" WHERE "odd name" = '"k"' FOR UPDATE`,
    `SELECT … FROM T WHERE "odd name" = '"k"' FOR UPDATE`,
  ],
  [
    `UPDATE t SET ${"a = a + 1, ".repeat(9)}b = 2 WHERE version = 7`,
    "UPDATE t SET a = a + 1, a = a + 1, a … WHERE version = 7",
  ],
  ["DELETE FROM t -- the old ones\nWHERE old", "DELETE FROM t WHERE old"],
  ["/* it's /* nested */ */ SELECT 1 -- isn't it", "SELECT 1"],
  ["SELECT 'a\n-- b', \"c--d\", E'\\' /* e */', $x$ -- f$x$", "SELECT 'a -- b', \"c--d\", E'\\' /* e */', $x$ -- f$x$"],
  ["SELECT a$b$, $1 -- c\nFROM t", "SELECT a$b$, $1 FROM t"],
  ["DO $$ BEGIN -- why\nPERFORM 1; END $$", "DO $$ BEGIN PERFORM 1; END $$"],
  ["SELECT 'open -- end", "SELECT 'open -- end"],
])("tells %j as %s", (sql, text) => expect(sqlText(sql)).toBe(text));

it.each(["/* orders */ select 1", "(SELECT 1) UNION (SELECT 2)"])("names the verb of %s in its result", (sql) => {
  const dialogue = new PostgresDialogue("#1");
  told(dialogue, 0, messages(`Q${sql}\0`));
  expect(told(dialogue, 1, messages("CSELECT 0\0", "ZI"))).toEqual(["#1 SELECT → 0 rows"]);
});

it("reads the units of Postgres's keepalive settings", () =>
  expect(keepAliveOf({ TCP_keepalives_idle: "5min", tcp_keepalives_interval: 0, tcp_keepalives_count: 2 })).toEqual({
    idleUs: 300e6,
    intervalUs: 75e6,
    count: 2,
  }));

it("probes an idle client of Postgres after Linux's default times", () =>
  expect(keepAliveOf({})).toEqual({ idleUs: 7_200e6, intervalUs: 75e6, count: 9 }));

it("pairs Redis's replies past the handshake and published messages", () => {
  const dialogue = new RedisDialogue("#1");
  const asked = "AUTH secret\r\nSUBSCRIBE news\r\n*2\r\n$3\r\nget\r\n$3\r\na b\r\nHGETALL h\r\n";
  expect(told(dialogue, 0, Buffer.from(asked))).toEqual(["#1 SUBSCRIBE news", "#1 GET 'a b'", "#1 HGETALL h"]);
  const replies =
    "+OK\r\n>3\r\n+subscribe\r\n+news\r\n:1\r\n$-1\r\n>3\r\n+message\r\n+news\r\n+hi\r\n%1\r\n+k\r\n*1\r\n:7\r\n";
  expect(told(dialogue, 1, Buffer.from(replies))).toEqual([
    "#1 GET → nil",
    "#1 gets [message, news, hi]",
    "#1 HGETALL → [k, [7]]",
  ]);
});

/** An aggregate of simple strings. */
const resp = (type: string, ...words: string[]): string =>
  `${type}${type === "%" ? words.length / 2 : words.length}\r\n${words.map((word) => `+${word}\r\n`).join("")}`;

it.each([
  {
    name: "RESP3, where only a push is a message",
    commands: ["HELLO 3", "SUBSCRIBE a", "HGETALL h", "LRANGE l 0 1"],
    replies: [
      resp("%", "proto", "3"),
      resp(">", "subscribe", "a", "1"),
      resp("%", "message", "x"),
      resp(">", "message", "a", "hi"),
      resp("*", "subscribe", "y"),
    ],
    rows: ["HGETALL → [message, x]", "gets [message, a, hi]", "LRANGE → [subscribe, y]"],
  },
  {
    name: "RESP2, until the last subscription has ended",
    commands: ["SUBSCRIBE a b", "PSUBSCRIBE c*", "UNSUBSCRIBE", "PING", "PUNSUBSCRIBE c*", "UNSUBSCRIBE", "HGETALL h"],
    replies: [
      resp("*", "subscribe", "a", "1"),
      resp("*", "subscribe", "b", "2"),
      resp("*", "psubscribe", "c*", "3"),
      resp("*", "unsubscribe", "b", "2"),
      resp("*", "unsubscribe", "a", "1"),
      resp("*", "pmessage", "c*", "cd", "hi"),
      resp("*", "pong", "p"),
      resp("*", "punsubscribe", "c*", "0"),
      "*3\r\n+unsubscribe\r\n$-1\r\n:0\r\n",
      resp("*", "message", "x"),
    ],
    rows: ["gets [pmessage, c*, cd, hi]", "PING → [pong, p]", "HGETALL → [message, x]"],
  },
  {
    name: "a refused subscription",
    commands: ["SUBSCRIBE a b", "HGETALL h"],
    replies: ["-NOPERM\r\n", resp("*", "message", "x")],
    rows: ["SUBSCRIBE → NOPERM", "HGETALL → [message, x]"],
  },
  {
    name: "RESET",
    commands: ["SUBSCRIBE a", "RESET", "HGETALL h"],
    replies: [resp("*", "subscribe", "a", "1"), "+RESET\r\n", resp("*", "message", "x")],
    rows: ["RESET → RESET", "HGETALL → [message, x]"],
  },
])("pairs a subscriber's replies by the state of the protocol: $name", ({ commands, replies, rows }) => {
  const dialogue = new RedisDialogue("#1");
  told(dialogue, 0, Buffer.from(`${commands.join("\r\n")}\r\n`));
  expect(told(dialogue, 1, Buffer.from(replies.join("")))).toEqual(rows.map((row) => `#1 ${row}`));
  expect(dialogue.unfinished).toBeUndefined();
});

it("shows the arguments of a script, and only the first of its keys", () =>
  expect(told(new RedisDialogue("#1"), 0, Buffer.from("EVALSHA 0123456789 3 a b c job 7\r\n"))).toEqual([
    "#1 EVALSHA 0123456 3 a … job 7",
  ]));

const readers = {
  Postgres: {
    whole: [messageOf("", "\0\x03\0\0user\0a\0\0"), messageOf("Q", "SELECT 1\0"), messageOf("S", "")],
    reader:
      (reader = postgresReader()) =>
      (piece: Buffer) =>
        reader.read(piece).map(({ bytes }) => bytes),
  },
  Redis: {
    whole: ["*2\r\n$4\r\na\r\nb\r\n*1\r\n$0\r\n\r\n", "PING\r\n", "*-1\r\n"].map((text) => Buffer.from(text)),
    reader:
      (reader = new RedisReader()) =>
      (piece: Buffer) =>
        reader.read(piece).map(bytesOf),
  },
};

it.each(Object.entries(readers))(
  "the reader for %s finds the same messages wherever the bytes are split",
  (_, { whole, reader }) => {
    const all = Buffer.concat(whole);
    for (let at = 0; at <= all.length; at++)
      expect([all.subarray(0, at), all.subarray(at)].flatMap(reader())).toEqual(whole);
    expect([...all].map((byte) => Buffer.of(byte)).flatMap(reader())).toEqual(whole);
  },
);

it.each(Object.entries(readers))("the reader for %s passes on damaged bytes unchanged", (_, { whole, reader }) => {
  const random = new Random(1);
  for (let count = 0; count < 500; count++) {
    const all = Buffer.concat(whole);
    all[random.below(all.length)] = random.below(256);
    const passed = Buffer.concat(reader()(all));
    expect(passed).toEqual(all.subarray(0, passed.length));
  }
});

it.each(["darwin", "win32"])("refuses database hosts on %s, with the remedy", (platform) =>
  expect(() => checkPlatform(platform)).toThrow("on Linux, in WSL 2 or in a container"),
);

it("looks for a server in QUORATE_DATABASE_PATH, which must exist, and then on the PATH", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-servers-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  for (const name of ["chosen", "usual"]) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, "postgres"), "", { mode: 0o755 });
  }
  const foundWith = (chosen: string): string => {
    vi.stubEnv("PATH", join(folder, "usual"));
    vi.stubEnv("QUORATE_DATABASE_PATH", chosen);
    return findTool(["postgres"], "postgresql");
  };
  expect(foundWith(join(folder, "chosen"))).toBe(join(folder, "chosen", "postgres"));
  expect(foundWith("")).toBe(join(folder, "usual", "postgres"));
  expect(() => foundWith(join(folder, "absent"))).toThrow("which does not exist");
});
