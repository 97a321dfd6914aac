import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, it } from "vitest";
import { freePorts } from "../../src/service/server/local-cluster/free-ports.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { EtcdCluster } from "./cluster.ts";
import { postgresqlPrograms, python } from "./programs.ts";
import { Running, run } from "./run.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

/** Patroni's shortest time to live for the leader key. */
const ttlSeconds = 20;

/** PostgreSQL refuses to run as root. In a user namespace, the process has another id and can still read our files. */
const withoutRoot = (...command: string[]): [string, string[]] =>
  process.getuid?.() === 0 ? ["unshare", ["--map-user=65534", "--map-group=65534", ...command]] : ["env", command];

const configuration = (name: string, { endpoints, tls }: EtcdCluster, programs: string, ports: readonly number[]) => {
  const [rest, sql] = ports.map((port) => ({ listen: `127.0.0.1:${port}`, connect_address: `127.0.0.1:${port}` }));
  const hosts = endpoints.map((endpoint) => new URL(endpoint).host);
  return {
    scope: "judge",
    name,
    restapi: rest,
    etcd3: { hosts, protocol: "https", cacert: tls!.authority, cert: tls!.certificate, key: tls!.key },
    bootstrap: { dcs: { ttl: ttlSeconds, loop_wait: 2, retry_timeout: 9 }, initdb: ["no-sync"] },
    watchdog: { mode: "off" },
    postgresql: {
      ...sql,
      bin_dir: programs,
      data_dir: join(folder, name),
      pgpass: join(folder, `${name}.pgpass`),
      parameters: { unix_socket_directories: folder },
      pg_hba: ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"],
      authentication: { superuser: { username: "postgres" }, replication: { username: "replicator" } },
    },
  };
};

/** Starts Patroni, which starts PostgreSQL. */
const startNode = async (name: string, cluster: EtcdCluster) => {
  const [programs, ports] = [await postgresqlPrograms(), await freePorts(2)];
  const file = join(folder, `${name}.yml`);
  writeFileSync(file, JSON.stringify(configuration(name, cluster, programs, ports)));
  const patroni = new Running(...withoutRoot(await python(), "-m", "patroni", file));
  const sql = async (statement: string): Promise<string> => {
    const server = ["--host=127.0.0.1", `--port=${ports[1]}`, "--username=postgres"];
    return (
      await run(join(programs, "psql"), [...server, "--tuples-only", "--no-align", "-c", statement])
    ).output.trim();
  };
  /** Ends both as if their machine had failed: Patroni does not release the leader key. */
  const crash = async (): Promise<void> => {
    if (!patroni.child.kill("SIGKILL")) return;
    await run(...withoutRoot(join(programs, "pg_ctl"), "stop", "--mode=immediate", `--pgdata=${join(folder, name)}`));
    await patroni.ended;
  };
  const answers = (statement: string, result: string): Promise<void> =>
    patroni.until(`${name} answers "${statement}" with ${result}`, async () =>
      (await sql(statement)) === result ? true : sleep(500, false),
    );
  return { patroni, sql, answers, [Symbol.asyncDispose]: crash };
};

it("Patroni keeps its primary while the store's leader fails, and promotes the standby when the primary fails", async () => {
  await using cluster = await EtcdCluster.start("tls");
  await using first = await startNode("first", cluster);
  await first.patroni.prints("the leader with the lock");
  expect(await first.sql("create table orders as select 1 as id")).toBe("SELECT 1");
  await using second = await startNode("second", cluster);
  await second.answers("select count(*) from orders", "1");

  await cluster.processes.end(await cluster.leader());
  await sleep((ttlSeconds + 2) * 1_000);
  expect(first.patroni.output).not.toMatch(/demot/i);
  expect(await second.sql("select pg_is_in_recovery()")).toBe("t");
  expect(await first.sql("insert into orders values (2)")).toBe("INSERT 0 1");
  await second.answers("select count(*) from orders", "2");

  await first[Symbol.asyncDispose]();
  await second.answers("select pg_is_in_recovery()", "f");
  expect(await second.sql("insert into orders values (3)")).toBe("INSERT 0 1");
  expect(await second.sql("select count(*) from orders")).toBe("3");
});
