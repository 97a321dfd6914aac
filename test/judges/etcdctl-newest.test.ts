import { judgeEtcdctl } from "./etcdctl/judge-etcdctl.ts";
import { newestEtcdctl } from "./programs.ts";

await judgeEtcdctl(await newestEtcdctl());
