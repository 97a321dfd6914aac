import type { Buffer } from "node:buffer";
import { abridged } from "../../model/text/lists.ts";
import { counted } from "../../model/text/numbers.ts";
import { storyMarks } from "../../tools/trace/view/story-facts.ts";
import type { Dialogue, Statement, Utterance, Words } from "../network/dialogue.ts";
import { shortened } from "../shortened.ts";
import { type PostgresMessage, postgresReader, stringsIn, valuesIn } from "./postgres-messages.ts";
import { sqlText } from "./sql-text.ts";
import { storedText } from "./stored-text.ts";

/** A parsed query. The server names its columns once, for all its executions. */
interface Query {
  readonly sql: string;
  columns?: readonly string[];
}

/** A message of the client that the server has yet to finish. */
type Request =
  | { readonly kind: "describe"; readonly query: Query | undefined }
  | { readonly kind: "sync" }
  | { readonly kind: "query" | "execute"; readonly query: Query; readonly statement: Statement | undefined };

const valuesMax = 6;
const rowsMax = 2;
const resultsMax = 4;

/** Drivers ask for the array types when they connect. */
const isHandshake = (sql: string): boolean => /^select .*\btyparray from (?:pg_catalog\.)?pg_type\b/i.test(sql);

/** A query may begin with a parenthesis, or be empty. */
const verbOf = (sql: string): string => /\w+/.exec(sql)?.[0].toUpperCase() ?? "(empty)";

const fieldIn = (body: Buffer, letter: string): string | undefined =>
  stringsIn(body)
    .find((text) => text[0] === letter)
    ?.slice(1);

const severityOf = (body: Buffer): string | undefined => fieldIn(body, "V");

const errorText = (body: Buffer): string => `${severityOf(body)} ${fieldIn(body, "C")}: ${fieldIn(body, "M")}`;

const columnsIn = (body: Buffer): readonly string[] => {
  let at = 2;
  return Array.from({ length: body.readUInt16BE() }, () => {
    const from = at;
    const to = body.indexOf(0, at);
    at = to + 19;
    return body.toString("utf8", from, to);
  });
};

/** Tells each statement with its parameters, and its result. */
export class PostgresDialogue implements Dialogue {
  readonly #name: string;
  readonly #readers = [postgresReader(), postgresReader()] as const;
  readonly #counts: [number, number] = [0, 0];
  readonly #prepared = new Map<string, Query>();
  readonly #portals = new Map<string, { readonly query: Query; readonly values: readonly string[] }>();
  #requests: Request[] = [];
  #lastSql = "";
  #rows: string[] = [];
  #rowCount = 0;
  #results: string[] = [];
  #isInTransaction = false;

  constructor(name: string) {
    this.#name = name;
  }

  get unfinished(): string | undefined {
    const [statement] = this.#requests.flatMap((request) => ("statement" in request && request.statement) || []);
    if (statement !== undefined) return `before the result of ${statement.head}`;
    return this.#isInTransaction ? `${this.#name} in a transaction` : undefined;
  }

  read(side: 0 | 1, bytes: Buffer): readonly Utterance[] {
    // Only the answer to a request for TLS is no whole message.
    const isLetter = side === 1 && bytes.length === 1;
    if (isLetter) this.#counts[side]++;
    return (isLetter ? [] : this.#readers[side].read(bytes)).flatMap((message) => {
      const start = this.#counts[side];
      const end = start + message.bytes.length;
      this.#counts[side] = end;
      return (side === 0 ? this.#asked(message) : this.#answered(message)).map((said) => ({ ...said, start, end }));
    });
  }

  #asked({ type, body }: PostgresMessage): readonly Words[] {
    const [first = "", second = ""] = /^[QPBED]$/.test(type) ? stringsIn(body, 2) : [];
    if (type === "Q") return this.#run("query", { sql: sqlText(first) }, []);
    if (type === "P") {
      this.#lastSql = sqlText(second);
      this.#prepared.set(first, { sql: this.#lastSql });
    }
    if (type === "B") this.#bind(first, this.#prepared.get(second) ?? { sql: `EXECUTE ${second}` }, body);
    if (type === "S") this.#requests.push({ kind: "sync" });
    if (type === "D") {
      const query = first[0] === "S" ? this.#prepared.get(first.slice(1)) : this.#portals.get(first.slice(1))?.query;
      this.#requests.push({ kind: "describe", query });
    }
    if (type !== "E") return [];
    const { query = { sql: `FETCH ${first}` }, values = [] } = this.#portals.get(first) ?? {};
    return this.#run("execute", query, values);
  }

  #bind(portal: string, query: Query, body: Buffer): void {
    const formatsAt = body.indexOf(0, body.indexOf(0) + 1) + 1;
    try {
      const values = valuesIn(body, formatsAt + 2 + 2 * body.readUInt16BE(formatsAt)).map(storedText);
      this.#portals.set(portal, { query, values });
    } catch {
      // The server will say what is wrong with the message.
      this.#portals.set(portal, { query, values: [] });
    }
  }

  #run(kind: "query" | "execute", query: Query, values: readonly string[]): readonly Words[] {
    const { sql } = query;
    const statement = isHandshake(sql) ? undefined : { head: `${this.#name} ${verbOf(sql)}` };
    this.#requests.push({ kind, query, statement });
    const details = values.length === 0 ? "" : ` [${abridged(values, valuesMax)}]`;
    return statement ? [{ text: `${this.#name} ${sql}`, details, statement }] : [];
  }

  #answered({ type, body }: PostgresMessage): readonly Words[] {
    const [request] = this.#requests;
    const query = request?.kind === "sync" ? undefined : request?.query;
    if (type === "A")
      return [{ text: `${this.#name} gets NOTIFY ${shortened(stringsIn(body.subarray(4), 2).join(" "))}`.trim() }];
    if (type === "T" && query !== undefined) query.columns = columnsIn(body);
    if (/^[Tn]$/.test(type) && request?.kind === "describe") this.#requests.shift();
    if (type === "D") this.#rowCount++;
    if (type === "D" && this.#rowCount <= rowsMax) {
      const values = valuesIn(body, 0).map((value, at) => `${query?.columns?.[at] ?? at + 1}=${storedText(value)}`);
      this.#rows.push(abridged(values, valuesMax));
    }
    if (type === "N" && severityOf(body) === "WARNING") this.#results.push(errorText(body));
    if (type === "E") return this.#fail(body);
    if (/^[CIs]$/.test(type)) this.#results.push(this.#resultText(stringsIn(body, 1)[0]!, query?.sql ?? ""));
    if (type === "Z") this.#isInTransaction = String(body) !== "I";
    return type === "Z" || (/^[CIs]$/.test(type) && request?.kind === "execute") ? this.#finish(type === "Z") : [];
  }

  /** The tag of a failed COMMIT is ROLLBACK. */
  #resultText(tag: string, sql: string): string {
    const rows = this.#rows;
    const count = this.#rowCount;
    this.#rows = [];
    this.#rowCount = 0;
    if (count === 1 && rows[0] !== "") return rows[0]!;
    if (count > 0 && rows[0] !== "")
      return `${counted(count, storyMarks.row)}: (${rows.join("), (")})${count > rowsMax ? ", …" : ""}`;
    const [changed] = /\d+$/.exec(tag) ?? [];
    if (changed !== undefined) return counted(Number(changed), storyMarks.row);
    return tag === "ROLLBACK" && !/^(?:rollback|abort)/i.test(sql) ? "ROLLBACK" : storyMarks.ok;
  }

  /** Ends the first request, or with `isReady` all up to the end of their batch. After an error, the rest is skipped. */
  #finish(isReady: boolean): readonly Words[] {
    const count = isReady ? this.#requests.findIndex(({ kind }) => kind === "sync" || kind === "query") + 1 : 1;
    return this.#requests.splice(0, count).flatMap((request) => {
      if (!("statement" in request)) return [];
      const results = this.#results
        .splice(0)
        .filter((text, at, all) => text !== storyMarks.ok || all.indexOf(text) === at);
      const text = results.length === 0 ? "skipped" : results.slice(-resultsMax).join("; ");
      return request.statement ? { text, statement: request.statement } : [];
    });
  }

  #fail(body: Buffer): readonly Words[] {
    const error = errorText(body);
    this.#rows = [];
    this.#rowCount = 0;
    const isParsing = this.#requests[0]?.kind === "describe";
    while (this.#requests[0]?.kind === "describe") this.#requests.shift();
    const [request] = this.#requests;
    if (request === undefined || request.kind === "sync")
      return [{ text: `${this.#name} ${isParsing ? `${this.#lastSql} → ` : ""}${error}` }];
    this.#results.push(error);
    return request.kind === "execute" || severityOf(body) !== "ERROR" ? this.#finish(false) : [];
  }
}
