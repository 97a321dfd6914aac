import { once } from "node:events";
import { connect, createServer } from "node:net";
import { expect, it } from "vitest";
import { errorText } from "./error-text.ts";

it("errorText gives a reason for each failed address of a host name, and falls back to the error code", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  await once(server.close(), "close");
  // macOS has no second loopback address of IPv4. On a machine without IPv6, the second attempt fails with another code.
  const addresses = [
    { address: "127.0.0.1", family: 4 },
    { address: "::1", family: 6 },
  ];
  const socket = connect({
    port,
    host: "two.test",
    autoSelectFamily: true,
    lookup: (_name, _options, found) => found(null, addresses),
  });
  const [error] = (await once(socket, "error")) as [Error];
  expect(error.message).toBe("");
  expect(errorText(error)).toMatch(new RegExp(`^connect ECONNREFUSED 127.0.0.1:${port}, connect E[A-Z]+ ::1:${port}`));
  expect(errorText(new Error("why"))).toBe("why");
  expect(errorText(Object.assign(new Error(""), { code: "EIO" }))).toBe("EIO");
  expect(errorText("text")).toBe("text");
});
