import { judgeEtcdctl } from "./etcdctl/judge-etcdctl.ts";
import { debianEtcdctl } from "./programs.ts";

await judgeEtcdctl(await debianEtcdctl(), {
  // This file is part of `.ci/run`, which can't spare the minute that the command takes.
  async "check perf"(etcdctl) {
    await using load = etcdctl.start("check perf");
    const written = async () =>
      JSON.parse(await etcdctl.text("get /etcdctl-check-perf/ --prefix --limit=1 --write-out=json"));
    await load.until("it has written 200 keys", async () => (await written()).count >= 200);
  },
});
