import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { dirname } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { type Address, type CertificateFiles, issueCertificates } from "../../../src/service/host/index.ts";
import type { ReplicaServer } from "../../../src/service/server/index.ts";
import type { Caller } from "../../../src/service/server/requests/caller.ts";
import { RequestHandler } from "../../../src/service/server/requests/request-handler.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { until } from "../../support/until.ts";
import { LocalReplicas } from "./local-replicas.ts";

/** Returns a function that lists the requests of one kind that the handlers in this process have seen. */
const watchHandlers = () => {
  const handle = vi.spyOn(RequestHandler.prototype, "handle");
  onTestFinished(() => handle.mockRestore());
  return (kind: string) => handle.mock.calls.filter(([, request]) => request.kind === kind).map(([from]) => from);
};

/** The callers of these connections without their addresses, each once, in the order of their first request. */
const callersOf = (connections: readonly { readonly caller: Caller }[]): Caller[] => [
  ...new Map(connections.map(({ caller: { address, ...caller } }) => [JSON.stringify(caller), caller])).values(),
];

const clientNamed = (client: string, frontEnd: Caller["frontEnd"]): Caller => ({
  identity: { kind: "client", cluster: "test", client, serial: expect.stringMatching(/^[0-9A-F]+$/) },
  frontEnd,
});

const issueClients = async ({ cluster }: LocalReplicas): Promise<{ ann: CertificateFiles; bob: CertificateFiles }> => {
  const { authorityFile } = readClusterFile(cluster.clusterFile).security as CertificateFiles;
  const plan = { cluster: "test", directory: dirname(authorityFile), members: [], clients: ["ann", "bob"] };
  const { clients } = await issueCertificates(plan);
  return { ann: clients.get("ann")!, bob: clients.get("bob")! };
};

/** Sends one request on a new connection, and returns the status. */
const https = async (address: Address, files: CertificateFiles, method: string, path: string): Promise<number> => {
  const [ca, cert, key] = [files.authorityFile, files.certificateFile, files.keyFile].map((file) => readFileSync(file));
  const sent = request({ ...address, ca, cert, key, agent: false, method, path }).end();
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return response.resume().statusCode!;
};

const serverWithRole = ({ servers }: LocalReplicas, role: string): Promise<ReplicaServer> =>
  until(() => [...servers.values()].find((server) => server.status().role === role && server.status().leader !== null));

describe("the request handler", () => {
  it("the handler sees a native client's certificate in its commands and its operator requests", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1, open: false });
    const { ann } = await issueClients(replicas);
    const seen = watchHandlers();
    const cluster = { ...readClusterFile(replicas.cluster.clusterFile), security: { kind: "tls", ...ann } as const };
    await using client = await KeyValueClient.open({ cluster });
    await client.put("a", "1");
    await client.connection.status();
    for (const kind of ["execute", "status"]) expect(callersOf(seen(kind))).toEqual([clientNamed("ann", "native")]);
  });

  it("the handler sees each HTTP caller's certificate, and each caller reuses one in-process connection", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1, open: false });
    const { ann, bob } = await issueClients(replicas);
    const { clientAddress } = await serverWithRole(replicas, "leader");
    const seen = watchHandlers();
    for (const files of [ann, bob, ann, bob]) expect(await https(clientAddress, files, "PUT", "/kv/a")).toBe(200);
    const commands = seen("execute");
    expect(callersOf(commands)).toEqual([clientNamed("ann", "http"), clientNamed("bob", "http")]);
    expect([...new Set(commands)].map(({ kind }) => kind)).toEqual(["local", "local"]);
    expect(new Set(seen("open"))).toEqual(new Set(commands));
    expect(await https(clientAddress, bob, "GET", "/kv/a")).toBe(200);
    expect(await https(clientAddress, ann, "GET", "/kv/?prefix")).toBe(200);
    expect(callersOf(seen("query"))).toEqual([clientNamed("bob", "http"), clientNamed("ann", "http")]);
  });

  it("the handler sees the caller of an HTTP request to a follower, also during a leader change", async () => {
    await using replicas = await LocalReplicas.start({ open: false });
    const { ann } = await issueClients(replicas);
    const leader = await serverWithRole(replicas, "leader");
    const { clientAddress } = await serverWithRole(replicas, "follower");
    const seen = watchHandlers();
    expect(await https(clientAddress, ann, "PUT", "/kv/a")).toBe(200);
    expect(seen("execute")[0]!.caller).toEqual(clientNamed("ann", "http"));
    await leader.close();
    const before = seen("execute").length;
    expect(await https(clientAddress, ann, "DELETE", "/kv/a")).toBe(200);
    expect(seen("execute")[before]!.caller).toEqual(clientNamed("ann", "http"));
  });

  it("the handler sees anonymous callers without TLS", async () => {
    await using replicas = await LocalReplicas.start({ replicas: 1 });
    const seen = watchHandlers();
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    await client.put("a", "1");
    const { host, port } = replicas.servers.get(0)!.clientAddress;
    expect((await fetch(`http://${host}:${port}/kv/a`, { method: "PUT", body: "2" })).status).toBe(200);
    expect(callersOf(seen("execute"))).toEqual([
      { identity: { kind: "anonymous" }, frontEnd: "native" },
      { identity: { kind: "anonymous" }, frontEnd: "http" },
    ]);
  });
});
