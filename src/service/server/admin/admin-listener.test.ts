import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AdminListener } from "./admin-listener.ts";

const pages = {
  ready: () => true,
  whyNotReady: () => "",
  warnings: () => [],
  metrics: () => "metrics\n",
  resetMaxima: () => undefined,
  trace: () => "trace\n",
};

describe("the admin pages", () => {
  let listener: AdminListener;
  beforeAll(async () => {
    listener = await AdminListener.open({ host: "127.0.0.1", port: 0 }, pages, ["Replica-0.orders"]);
  });
  afterAll(() => listener.close());

  const statusOf = async (path: string, headers: Readonly<Record<string, string>>): Promise<number | undefined> => {
    const asked = request({ ...listener.address, path, headers, agent: false }).end();
    const [response] = (await once(asked, "response")) as [IncomingMessage];
    response.resume();
    return response.statusCode;
  };

  it.each(["10.244.0.17:7800", "replica-0.orders:9100", "any.name", "[fd00::1]:7800"])(
    "the admin pages answer health probes with the Host header %s",
    async (host) => {
      expect(await statusOf("/health/live", { host })).toBe(200);
      expect(await statusOf("/health/ready", { host, origin: "http://page.example" })).toBe(200);
      expect(await statusOf("/health/ready", { host })).toBe(200);
    },
  );

  it.each(["10.244.0.17:7800", "127.0.0.1", "[::1]:1", "localhost:9100", "replica-0.orders:80", "REPLICA-0.orders."])(
    "the admin pages serve metrics and the trace with the Host header %s",
    async (host) => {
      expect(await statusOf("/metrics", { host })).toBe(200);
      expect(await statusOf("/trace", { host })).toBe(200);
    },
  );

  it.each(["/metrics?x=1", "/health/ready?x=1", "/health/live?", "/trace?x"])(
    "serve %s despite its query",
    async (path) => expect(await statusOf(path, {})).toBe(200),
  );

  it.each<Readonly<Record<string, string>>>([
    { host: "rebound.example:7800" },
    { host: "127.0.0.1.example" },
    { host: "[localhost]" },
    { host: "127.0.0.1", origin: "http://page.example" },
    { host: "127.0.0.1", "sec-fetch-site": "cross-site" },
  ])("the admin pages refuse cross-site requests and unknown host names: %o", async (headers) => {
    expect(await statusOf("/metrics", headers)).toBe(403);
    expect(await statusOf("/trace", headers)).toBe(403);
  });
});
