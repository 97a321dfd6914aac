// Runs in a network namespace of its own, as its name server. `names.slow.test.ts` starts it.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createSocket } from "node:dgram";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "quorate/client";
import { resolveName } from "../../../src/service/host/names/resolve-name.ts";

const [folder, command, drill] = process.argv.slice(2);

/** A name has an IPv4 address and maybe a delay, or is dead. Other names don't exist. */
const zone = new Map();
const server = createSocket("udp4").bind(53, "127.0.0.1").unref();
server.on("message", (query, { port, address }) => {
  const labels = [];
  let at = 12;
  for (; query[at] > 0; at += query[at] + 1) labels.push(query.toString("latin1", at + 1, at + 1 + query[at]));
  const entry = zone.get(labels.join(".").toLowerCase());
  if (entry === "dead") return;
  const hasRecord = entry !== undefined && query.readUInt16BE(at + 1) === 1;
  const header = [query[0], query[1], 0x81, entry === undefined ? 0x83 : 0x80, 0, 1, 0, Number(hasRecord), 0, 0, 0, 0];
  const record = hasRecord ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...entry.ip.split(".").map(Number)] : [];
  const answer = Buffer.from([...header, ...query.subarray(12, at + 5), ...record]);
  setTimeout(() => server.send(answer, port, address), entry?.delayMs ?? 0).unref();
});
await once(server, "listening");

const compareWithSystem = async () => {
  const names = ["one.a.test", "one.b.test", "two.b.test", "three", "x.y", "x.y.a.test", "listed.a.test"];
  for (const [at, name] of names.entries()) zone.set(name, { ip: `10.0.0.${at}` });
  const failed = () => "failed";
  for (const name of ["ONE", "two", "three", "x.y", "x.y.", "listed", "Alias", "none", "127.1", "--help", "$(id)"]) {
    const system = await lookup(name, { all: true }).then((all) => all.map(({ address }) => address), failed);
    assert.deepEqual(await resolveName(name, new AbortController().signal).catch(failed), system, name);
  }
};

const fileWith = (name, fields) => {
  const path = join(folder, name);
  writeFileSync(path, JSON.stringify({ format: 1, cluster: "names", security: { kind: "open" }, ...fields }));
  return path;
};

const run = (...args) => {
  const child = Object.assign(spawn(process.execPath, [command, ...args]), { output: "" });
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (child.output += text));
  return Object.assign(child, { ended: once(child, "close") });
};

const until = async (isDone, what) => {
  for (let tries = 0; !isDone(); tries++) {
    assert(tries < 1_200, what());
    await sleep(100);
  }
};

const survive = async () => {
  const ids = [0, 1, 2, 3, 4];
  const membersWith = (hostOf) => ids.map((id) => ({ id, peer: `${hostOf(id)}:7600`, client: `${hostOf(id)}:7700` }));
  const serve = (member, ip = `127.0.1.${member}`, delayMs = 0) => {
    zone.set(`db${member}.a.test`, { ip, delayMs });
    const members = membersWith((id) => (id === member ? ip : `db${id}`));
    return run("serve", "--config", fileWith(`${member}.json`, { member, directory: `${member}`, members }));
  };
  const logged = (replica, text) =>
    until(
      () => replica.output.includes(text),
      () => `${text} is not in:\n${replica.output}`,
    );
  const replicas = ids.map((id) => serve(id));
  for (const replica of replicas) await logged(replica, "the leader in term");

  const cluster = fileWith("cluster.json", { members: ids.map((id) => ({ id, client: `db${id}:7700` })) });
  for (const id of [1, 2, 3, 4]) zone.get(`db${id}.a.test`).delayMs = 3_500;
  for (const status of [run("status", "--strict", "--cluster", cluster), run("status", "--cluster", cluster)])
    assert.deepEqual(await status.ended, [0, null], `some names are slower than others: ${status.output}`);
  zone.get("db2.a.test").delayMs = 0;

  // Two machines are gone with their names. Replica 0 restarts, and replica 1 moves to an address that is slow to find.
  for (const id of [3, 4]) zone.set(`db${id}.a.test`, "dead").set(`db${id}`, "dead");
  for (const id of [0, 1, 3, 4]) replicas[id].kill("SIGKILL");
  await Promise.all([replicas[0].ended, replicas[1].ended]);
  replicas[1] = serve(1, "127.0.2.1", 4_000);
  replicas[0] = serve(0);
  const kv = await connect({ cluster, timeoutMs: 120_000 });
  await kv.put("key", "value");
  assert.equal((await lookup("db2")).address, "127.0.1.2", "the application's own lookups go on");
  await kv.close();

  await logged(replicas[0], "has not reached replica 3 yet: db3:7600 (cannot resolve db3: ");
  for (const id of [0, 1, 2]) zone.get(`db${id}.a.test`).delayMs = 3_500;
  const late = run("status", "--cluster", cluster);
  assert.deepEqual(await late.ended, [0, null], late.output);
  assert.match(late.output, /Replica 4: db4:7700 \(cannot resolve db4: /);

  // Without any DNS, replica 0 finds replica 2 again at its last good address.
  replicas[2].kill("SIGKILL");
  await replicas[2].ended;
  replicas[2] = serve(2);
  for (const id of ids) zone.set(`db${id}.a.test`, "dead").set(`db${id}`, "dead");
  await logged(replicas[2], "connected to replica 0");

  for (const id of [0, 1, 2]) replicas[id].kill("SIGTERM");
  for (const id of [0, 1, 2]) assert.deepEqual(await replicas[id].ended, [0, null]);
};

await { compareWithSystem, survive }[drill]();
