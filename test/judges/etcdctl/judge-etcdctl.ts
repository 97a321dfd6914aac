import { afterAll, beforeAll, expect, it } from "vitest";
import { EtcdCluster } from "../cluster.ts";
import { authRows } from "./auth-rows.ts";
import { clusterRows } from "./cluster-rows.ts";
import { commandsOf, Etcdctl, type Rows } from "./etcdctl.ts";
import { keyRows } from "./key-rows.ts";

/** `migrate`, `snapshot restore` and `snapshot status` work on etcd's own files. */
const callsNoServer = /^(completion( \w+)?|help|options|version|migrate|snapshot (restore|status))$/;

const loadRows: Rows = {
  // It reads /metrics, and ignores --cacert for that.
  "check datascale": (etcdctl) =>
    etcdctl.at(0).prints("check datascale --insecure-skip-tls-verify", /PASS: Approximate/),
  // The verdicts on speed depend on the machine's other load, so only their presence is checked. No write may fail.
  async "check perf"(etcdctl) {
    const before = await etcdctl.put("before-perf", "x");
    const { output } = await etcdctl.run("check perf");
    expect(output).toMatch(/Throughput.*Slowest request.*Stddev/s);
    expect(output).not.toContain("ERROR");
    expect(await etcdctl.put("after-perf", "x")).toBeGreaterThan(before + 200);
  },
};

/** Defines a test for each command of this etcdctl, on one cluster of three replicas with TLS. */
export const judgeEtcdctl = async (program: string, ownRows: Rows = {}): Promise<void> => {
  const rows = { ...keyRows, ...clusterRows, ...loadRows, ...authRows, ...ownRows };
  const commands = await commandsOf(program);
  let cluster: EtcdCluster;
  beforeAll(async () => {
    cluster = await EtcdCluster.start("tls");
  });
  afterAll(() => cluster?.[Symbol.asyncDispose]());

  it("every command that calls a server has a row", () => {
    expect(commands).toEqual(expect.arrayContaining(["put", "lease grant", "user add"]));
    expect(commands.filter((command) => !(command in rows || callsNoServer.test(command)))).toEqual([]);
  });
  for (const [command, row] of Object.entries(rows))
    if (commands.includes(command)) it(command, () => row(new Etcdctl(program, cluster)));
};
