import { expect } from "vitest";
import { EtcdCluster } from "../cluster.ts";
import { Etcdctl, type Rows } from "./etcdctl.ts";

const grant = async (etcdctl: Etcdctl): Promise<string> => (await etcdctl.text("lease grant 600")).split(" ")[1]!;

export const keyRows: Rows = {
  async put(etcdctl) {
    await etcdctl.prints("put put/key one", "OK");
    await etcdctl.prints("put put/key two --prev-kv", "OK put/key one");
    await etcdctl.prints("put put/key --ignore-value --prev-kv", "OK put/key two");
    await etcdctl.fails("put put/absent --ignore-value", "etcdserver: key not found");
  },
  async get(etcdctl) {
    const first = await etcdctl.put("get/b", "1");
    await etcdctl.put("get/a", "2");
    await etcdctl.prints("get get/ --prefix", "get/a 2 get/b 1");
    await etcdctl.prints(`get get/ --prefix --rev=${first}`, "get/b 1");
    await etcdctl.prints("get get/a get/z --sort-by=MODIFY --limit=1 --keys-only", "get/b");
    await etcdctl.fails("get get/a --rev=1000000000", "required revision is a future revision");
  },
  async del(etcdctl) {
    for (const key of ["del/a", "del/b"]) await etcdctl.put(key, "1");
    await etcdctl.prints("del del/ --prefix --prev-kv", "2 del/a 1 del/b 1");
    await etcdctl.prints("del del/a", "0");
  },
  async txn(etcdctl) {
    const create = 'create("txn") = "0"\n\nput txn first\n\nget txn\n\n';
    expect(await etcdctl.text("txn", create)).toBe("SUCCESS OK");
    expect(await etcdctl.text("txn", create)).toBe("FAILURE txn first");
  },
  async watch(etcdctl) {
    await using watch = etcdctl.start(`watch watch/ --prefix --prev-kv --rev=${await etcdctl.put("watch/a", "past")}`);
    await watch.prints("past");
    await etcdctl.text("del watch/a");
    await watch.prints("PUT\nwatch/a\npast\nDELETE\nwatch/a\npast\nwatch/a\n");
  },
  async compaction(etcdctl) {
    const [old, current] = [await etcdctl.put("compaction", "1"), await etcdctl.put("compaction", "2")];
    await etcdctl.prints(`compaction ${current} --physical`, `compacted revision ${current}`);
    await etcdctl.fails(`get compaction --rev=${old}`, "required revision has been compacted");
    await etcdctl.fails(`watch compaction --rev=${old}`, "required revision has been compacted");
  },
  "lease grant": (etcdctl) => etcdctl.prints("lease grant 600", /^lease [0-9a-f]{16} granted with TTL\(600s\)$/),
  async "lease list"(etcdctl) {
    const lease = await grant(etcdctl);
    await etcdctl.prints("lease list", new RegExp(`^found \\d+ leases .*${lease}`));
  },
  async "lease timetolive"(etcdctl) {
    const lease = await grant(etcdctl);
    await etcdctl.text(`put leased 1 --lease=${lease}`);
    await etcdctl.prints(
      `lease timetolive ${lease} --keys`,
      /TTL\(600s\), remaining\([56]\d\ds\), attached keys\(\[leased\]\)$/,
    );
  },
  async "lease keep-alive"(etcdctl) {
    await using renewing = etcdctl.start(`lease keep-alive ${await grant(etcdctl)}`);
    await renewing.prints("keepalived with TTL(600)");
  },
  async "lease revoke"(etcdctl) {
    const lease = await grant(etcdctl);
    await etcdctl.text(`put revoked 1 --lease=${lease}`);
    await etcdctl.prints(`lease revoke ${lease}`, `lease ${lease} revoked`);
    await etcdctl.prints("get revoked", "");
    await etcdctl.fails(`lease revoke ${lease}`, "requested lease not found");
  },
  async lock(etcdctl) {
    await using holder = etcdctl.at(0).start("lock lock --ttl=60");
    await holder.prints("lock/");
    await using waiter = etcdctl.at(1).start("lock lock echo locked");
    await waiter.until("it waits", async () => (await etcdctl.text("get lock/ --prefix --keys-only")).includes(" "));
    expect(waiter.stdout).toBe("");
    holder.child.kill("SIGINT");
    expect(await waiter.ended).toMatchObject({ code: 0, stdout: "locked\n" });
  },
  async elect(etcdctl) {
    await using first = etcdctl.at(0).start("elect election first");
    await first.prints("first");
    await using second = etcdctl.at(1).start("elect election second");
    await using observer = etcdctl.at(2).start("elect election --listen");
    await observer.prints("first");
    expect(second.stdout).toBe("");
    first.child.kill("SIGINT");
    await Promise.all([second.prints("second"), observer.prints("second")]);
  },
  async "make-mirror"(etcdctl) {
    await using destination = await EtcdCluster.start("plain", { replicas: 1 });
    const copy = new Etcdctl(etcdctl.program, destination);
    await etcdctl.put("mirror/a", "1");
    await using mirror = etcdctl.start(`make-mirror --prefix=mirror/ --dest-prefix=copy/ ${destination.endpoints[0]}`);
    const shows = (text: string) => mirror.until(text, async () => (await copy.text("get copy/ --prefix")) === text);
    await shows("copy/a 1");
    await etcdctl.put("mirror/b", "2");
    await etcdctl.text("del mirror/a");
    await shows("copy/b 2");
  },
};
