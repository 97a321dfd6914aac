import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { connect as dial } from "node:net";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { connect } from "../../../src/service/client/index.ts";
import { type CertificateFiles, issueCertificates } from "../../../src/service/host/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

const limitedNode = ["-c", 'ulimit -n 128 && exec "$0" "$@"', process.execPath];

it("a replica with 128 descriptors refuses excess connections on every listener, and keeps writing its log", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, open: false, only: [] });
  const file = local.cluster.replicaFiles.get(0)!;
  const replica = spawn("sh", [...limitedNode, "bin/quorate.mjs", "serve", "--config", file]);
  const ended = once(replica, "exit");
  onTestFinished(() => void replica.kill("SIGKILL"));
  let said = "";
  for (const stream of [replica.stdout, replica.stderr]) stream.on("data", (text) => (said += text));
  await using kv = await connect({ cluster: local.cluster.clusterFile, timeoutMs: 120_000 });
  await kv.put("a", "1");
  const { members, admin } = readReplicaConfiguration(file);
  const sockets = [members[0]!.client, admin!, members[0]!.peer].flatMap((address) =>
    Array.from({ length: 60 }, () =>
      dial(address)
        .on("error", () => undefined)
        .resume(),
    ),
  );
  await eventually("the replica names the limit", () => said.includes("limit of 128 open files"));
  // Write more than one segment, so that the log has to open a new file.
  for (let at = 0; at < 48; at++) await kv.put("a", new Uint8Array(1_500_000));
  for (const socket of sockets) socket.destroy();
  replica.kill();
  expect(await ended).toEqual([0, null]);
});

it("the file store and the log read and write while another part of the process holds all descriptors", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, only: [] });
  const program = `
    import { openSync } from "node:fs";
    import { nodeFiles } from "#internals";
    const paths = Array.from({ length: 200 }, (_, at) => process.argv[1] + at);
    for (const path of paths) await nodeFiles.writeSmall(path, Uint8Array.of(7));
    const readers = paths.map((path) => nodeFiles.openReader(path));
    const takeAll = () => { let count = 0; try { for (;; count++) openSync("/dev/null"); } catch { return count; } };
    const sum = () => readers.reduce((sum, reader) => sum + reader.read(0, 1)[0], 0);
    const seen = [sum(), takeAll() >= 57];
    for (let round = 0; round < 20; round++) {
      const file = await nodeFiles.open(paths[round]);
      takeAll();
      await file.writeDurably(Uint8Array.of(8), 0);
      await nodeFiles.remove(paths[round] + ".none");
      nodeFiles.readNow(paths[round], 0, 1);
      await nodeFiles.readPart(paths[round], 0, 1);
      await nodeFiles.readSmall(paths[round]);
      await file.close();
      takeAll();
    }
    process.stdout.write(JSON.stringify([...seen, sum()]));`;
  const args = [...limitedNode, "--input-type=module", "-e", program, join(local.cluster.directory, "file")];
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  expect(spawnSync("sh", args, { encoding: "utf8", env })).toMatchObject({ stderr: "", stdout: "[1400,true,1420]" });
});

it("a write waits while another part of the process holds all descriptors", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, only: [] });
  const program = `
    import { closeSync, openSync } from "node:fs";
    import { nodeFiles } from "#internals";
    const held = [];
    try { for (;;) held.push(openSync("/dev/null")); } catch {}
    setTimeout(() => held.forEach((file) => closeSync(file)), 300);
    await nodeFiles.writeSmall(process.argv[1], new Uint8Array(1));`;
  const args = [...limitedNode, "--input-type=module", "-e", program, join(local.cluster.directory, "file")];
  // Node loads extra certificates in the background, and warns if no descriptor is free then.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  expect(spawnSync("sh", args, { encoding: "utf8", env })).toMatchObject({ status: 0, stderr: "" });
});

it("a replica with 128 descriptors serves HTTP for 70 certificates, 14 at a time", async () => {
  await using local = await LocalReplicas.start({ open: false, only: [1, 2] });
  const file = local.cluster.replicaFiles.get(0)!;
  const replica = spawn("sh", [...limitedNode, "bin/quorate.mjs", "serve", "--config", file]);
  onTestFinished(() => void replica.kill("SIGKILL"));
  let said = "";
  for (const stream of [replica.stdout, replica.stderr]) stream.on("data", (text) => (said += text));
  await using kv = await connect({ cluster: local.cluster.clusterFile, timeoutMs: 120_000 });
  await kv.put("a", "1");
  await eventually("the replica listens", async () => (await kv.connection.status()).get(0) != null);
  const { cluster, members, security } = readReplicaConfiguration(file);
  if (security.kind !== "tls") throw new Error("no certificates");
  const names = Array.from({ length: 70 }, (_, at) => `caller-${at}`);
  const directory = dirname(security.authorityFile);
  const { clients } = await issueCertificates({ cluster, directory, members: [], clients: names });
  const put = async ({ authorityFile, certificateFile, keyFile }: CertificateFiles) => {
    const [ca, cert, key] = [authorityFile, certificateFile, keyFile].map((path) => readFileSync(path));
    const sent = request({ ...members[0]!.client, ca, cert, key, agent: false, method: "PUT", path: "/kv/a" });
    const [response] = await once(sent.end("2"), "response");
    const { socket } = response;
    expect(response.resume().statusCode).toBe(200);
    // Otherwise the next 14 would overlap with these.
    if (!socket.closed) await once(socket, "close");
  };
  const callers = [...clients.values()];
  while (callers.length > 0) await Promise.all(callers.splice(0, 14).map(put));
  expect(said).not.toMatch(/EMFILE|open files/);
});
