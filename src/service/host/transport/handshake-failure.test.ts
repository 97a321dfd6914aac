import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, createServer, type TLSSocket } from "node:tls";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Credentials, readCredentials } from "../tls/credentials.ts";
import { issueCertificates } from "../tls/issue-certificates.ts";
import { handshakeFailureText, isUnreachable } from "./handshake-failure.ts";

const refused = (address: string): Error =>
  Object.assign(new Error(`connect ECONNREFUSED ${address}`), { code: "ECONNREFUSED", syscall: "connect" });

describe("the text for a handshake that failed", () => {
  let directory = "";
  const credentials = new Map<string, Credentials>();
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "quorate-handshake-"));
    for (const name of ["own", "foreign"]) {
      const { members } = await issueCertificates({
        directory: join(directory, name),
        cluster: "bank",
        members: [0, 1],
        clients: [],
      });
      credentials.set(name, await readCredentials({ kind: "tls", ...members.get(0)! }, "bank", 0));
    }
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  /**
   * The server's and the client's error texts for a client certificate and a trusted CA. Null if the client sees none.
   */
  const textsFor = async (caller: string, trusts: string): Promise<readonly [string, string | null]> => {
    const server = createServer({ ...credentials.get("own")!, requestCert: true, minVersion: "TLSv1.3" });
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const refused = once(server, "tlsClientError") as Promise<[Error, TLSSocket]>;
    const { cert, key } = credentials.get(caller)!;
    const { ca } = credentials.get(trusts)!;
    const { port } = server.address() as AddressInfo;
    const socket = connect({ host: "127.0.0.1", port, cert, key, ca, checkServerIdentity: () => undefined });
    let atCaller: string | null = null;
    socket.resume().on("error", (error) => {
      expect(isUnreachable(error)).toBe(false);
      atCaller = handshakeFailureText(error);
    });
    const [[error, door]] = await Promise.all([refused, new Promise((resolve) => socket.once("close", resolve))]);
    server.close();
    return [handshakeFailureText(error, door), atCaller];
  };

  it("the side that rejects a certificate names the foreign CA in its error", async () => {
    expect(await textsFor("foreign", "own")).toEqual(["its certificate was issued by another CA", null]);
    expect(await textsFor("own", "foreign")).toEqual([
      "the peer closed the connection during the handshake: it may reject this certificate, or the network has failed",
      "its certificate was issued by another CA",
    ]);
  });

  it("the error text distinguishes an unreachable member from a failed handshake", () => {
    expect(isUnreachable(new AggregateError([refused("127.0.0.1:7700"), refused("::1:7700")]))).toBe(true);
    expect(
      isUnreachable(Object.assign(new Error("wrong version number"), { code: "ERR_SSL_WRONG_VERSION_NUMBER" })),
    ).toBe(false);
  });
});

describe("the reason for a failed connection", () => {
  it("a failed connection gives a reason for each address of the host name", () => {
    const error = new AggregateError([refused("127.0.0.1:7700"), refused("::1:7700")]);
    expect(handshakeFailureText(error)).toBe("connect ECONNREFUSED 127.0.0.1:7700; connect ECONNREFUSED ::1:7700");
  });

  it("a failed connection gives the socket's certificate error as its reason, if there is one", () => {
    const error = new Error("socket hang up");
    const texts = ["CERT_HAS_EXPIRED", "UNABLE_TO_VERIFY_LEAF_SIGNATURE", "HOSTNAME_MISMATCH"].map((fault) =>
      handshakeFailureText(error, { authorizationError: fault }),
    );
    expect(texts).toEqual([
      "its certificate has expired",
      "its certificate was issued by another CA",
      "HOSTNAME_MISMATCH",
    ]);
    expect(handshakeFailureText(error, { authorizationError: null })).toBe(
      "the peer closed the connection during the handshake: it may reject this certificate, or the network has failed",
    );
  });
});
