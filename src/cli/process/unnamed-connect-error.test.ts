import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { describe, expect, it } from "vitest";
import { isUnnamedConnectError } from "./unnamed-connect-error.ts";

interface ConnectRequest {
  readonly oncomplete: (
    status: number,
    handle: unknown,
    request: unknown,
    readable: boolean,
    writable: boolean,
  ) => void;
}

interface Handles {
  readonly prototype: { connect: (request: ConnectRequest) => number };
}

/** Returns what Node throws when a connection attempt completes with this status, or null. */
const thrownFor = async (status: number): Promise<unknown> => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { readonly port: number };
  const first = connect(port, "127.0.0.1");
  await once(first, "connect");
  const { prototype } = (first as Socket & { readonly _handle: { readonly constructor: Handles } })._handle.constructor;
  const usual = prototype.connect;
  let thrown: unknown = null;
  prototype.connect = function (request) {
    try {
      request.oncomplete(status, this, request, true, true);
    } catch (error) {
      thrown = error;
    }
    return 0;
  };
  const attempt = connect(port, "127.0.0.1").on("error", () => undefined);
  // Node connects in the next tick.
  await new Promise(setImmediate);
  prototype.connect = usual;
  for (const socket of [first, attempt]) socket.destroy();
  server.close();
  return thrown;
};

describe("a connect error whose status Node cannot name", () => {
  it("recognizes the error thrown for a connect status that has no error name", async () => {
    expect(isUnnamedConnectError(await thrownFor(111))).toBe(true);
    expect(await thrownFor(-111)).toBeNull();
    expect(isUnnamedConnectError(new RangeError("Invalid array length"))).toBe(false);
  });
});
