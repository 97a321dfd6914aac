import { Buffer } from "node:buffer";
import { listed } from "../../model/text/lists.ts";
import { type Client, fullDisk, type Relay } from "./database.ts";
import {
  asksForTls,
  endsRequest,
  messageOf,
  type PostgresMessage,
  postgresReader,
  valuesIn,
} from "./postgres-messages.ts";
import type { Link, Supervisor } from "./supervisor.ts";

interface Session {
  readonly name: string;
  pid?: number;
  /** The requests that the server has not finished. */
  requests: number;
  /** It has sent something since the server was last asked whether it waits. */
  isNew: boolean;
}

/** The code decides, since a message may quote a program's text. A full quota has only the code of an internal error. */
const lacksRoom = /\0C(?:53100\0|XX000\0.*Disk quota exceeded)/s;

/** The server has a Unix socket, on which it ignores these. */
const setsTcpTimer = ({ type, body }: PostgresMessage): boolean =>
  /^(?:startup|Q|P)$/.test(type) && /tcp_(?:keepalives|user_timeout)/i.test(body.toString("latin1"));

/**
 * Passes on whole messages, and stands in for TLS. If a statement neither ends nor commits, it asks the server who
 * blocks it. It does so in every run, since a run with a story must not differ from one without.
 */
export class PostgresRelay implements Relay {
  readonly #supervisor: Supervisor;
  readonly #remark: (text: string) => void;
  readonly #sessions = new Set<Session>();
  /** By process id. A backend can outlive its connection, with its locks. */
  readonly #names = new Map<number, string>();

  constructor(supervisor: Supervisor, remark: (text: string) => void) {
    this.#supervisor = supervisor;
    this.#remark = remark;
  }

  connect(client: Client): Link {
    const session: Session = { name: client.name, requests: 0, isNew: false };
    const fromClient = postgresReader();
    const fromServer = postgresReader();
    this.#sessions.add(session);
    const link = this.#supervisor.connect({
      write: (bytes) => {
        const messages = fromServer.read(bytes);
        for (const { type, body } of messages) {
          if (type === "E" && lacksRoom.test(String(body))) throw new Error(fullDisk);
          if (type === "Z") session.requests = Math.max(0, session.requests - 1);
          if (type !== "K") continue;
          session.pid = body.readInt32BE();
          this.#names.set(session.pid, client.name);
        }
        if (messages.length > 0) client.write(Buffer.concat(messages.map((message) => message.bytes)));
      },
      end: () => {
        this.#sessions.delete(session);
        client.end();
      },
    });
    const write = (bytes: Buffer): void => {
      const passed = fromClient.read(bytes).flatMap((message) => {
        if (endsRequest(message)) Object.assign(session, { requests: session.requests + 1, isNew: true });
        if (setsTcpTimer(message)) this.#remark(`${client.name} sets a timer of TCP, but only the host's settings can`);
        if (!asksForTls(message) && message.type !== "greeting") return message.bytes;
        client.write(message.type === "greeting" ? message.bytes : Buffer.from("S"));
        return [];
      });
      if (passed.length > 0) link.write(Buffer.concat(passed));
    };
    const close = (): void => {
      this.#sessions.delete(session);
      link.close();
    };
    return { ...link, write, close };
  }

  settled(): void {
    if (this.#supervisor.isSyncing) return;
    const pids = [...this.#sessions].flatMap(({ pid, requests, isNew }) => (isNew && requests > 0 && pid) || []);
    for (const session of this.#sessions) session.isNew = false;
    if (pids.length > 0) this.#askWhoBlocks(pids);
  }

  /** The connection ends in the same instant, so no client finds its slot taken. It avoids the user's databases. */
  #askWhoBlocks(pids: readonly number[]): void {
    const reader = postgresReader();
    const write = (bytes: Buffer): void => {
      for (const { type, body } of reader.read(bytes)) if (type === "D") this.#tellWait(String(valuesIn(body, 0)));
    };
    const sql = pids.map((pid) => `SELECT ${pid}, pg_catalog.pg_blocking_pids(${pid});`).join("");
    const login = messageOf("", "\0\x03\0\0user\0postgres\0database\0template1\0application_name\0quorate\0\0");
    const messages = [login, messageOf("Q", `${sql}\0`), messageOf("X", "")];
    this.#supervisor.connect({ write, end: () => undefined }).write(Buffer.concat(messages));
  }

  #tellWait(row: string): void {
    const [waiter, ...holders] = row.match(/\d+/g)!.map((pid) => this.#names.get(Number(pid)) ?? "the server");
    if (holders.length > 0) this.#remark(`${waiter} waits for a lock held by ${listed([...new Set(holders)])}`);
  }
}
