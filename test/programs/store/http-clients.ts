// Clients of the HTTP API, of etcd's JSON gateway and of the admin pages. Each request goes to a random replica.
import assert from "node:assert";
import { hostOf, ports } from "./layout.ts";
import type { Access } from "./registers.ts";
import { anyOf } from "./steps.ts";

/** After a power loss, only a timeout ends a request on the dead connection. */
const timeoutMs = 5_000;

/** etcd's gateway answers 500 if the outcome of a write is unknown. */
const isFault = (status: number, text: string): boolean =>
  [429, 503, 504].includes(status) || (status === 500 && text.includes("request timed out"));

/** Null stands for a key that doesn't exist. */
const request = async (
  ids: ReadonlySet<number>,
  port: number,
  path: string,
  init?: RequestInit,
): Promise<string | null> => {
  const url = `http://${hostOf(anyOf([...ids]))}:${port}${path}`;
  const response = await fetch(url, { ...init, signal: AbortSignal.timeout(timeoutMs) });
  const text = await response.text();
  if (response.ok) return text;
  if (response.status === 404 && path.endsWith("?raw")) return null;
  assert(isFault(response.status, text), `${url} answers ${response.status}: ${text}`);
  throw Object.assign(new Error(`${response.status}: ${text}`), { happened: /"happened": ?"(\w+)"/.exec(text)?.[1] });
};

export const httpAccess = (ids: ReadonlySet<number>): Access => ({
  async get(key) {
    const text = await request(ids, ports.client, `/kv/${key}?raw`);
    return text === null ? null : Buffer.from(text);
  },
  put: (key, body) => request(ids, ports.client, `/kv/${key}`, { method: "PUT", body }),
});

export const gatewayAccess = (ids: ReadonlySet<number>): Access => {
  const post = async (name: string, fields: { readonly [name: string]: string }) => {
    const body = JSON.stringify(fields, (_, value) => (typeof value === "string" ? btoa(value) : value));
    return JSON.parse((await request(ids, ports.etcd, `/v3/kv/${name}`, { method: "POST", body }))!);
  };
  return {
    async get(key) {
      const { kvs } = await post("range", { key });
      return kvs === undefined ? null : Buffer.from(kvs[0].value, "base64");
    },
    put: (key, value) => post("put", { key, value }),
  };
};

export const readAdminPage = async (ids: ReadonlySet<number>): Promise<void> =>
  void (await request(ids, ports.admin, anyOf(["/metrics", "/health/ready", "/health/live"])));
