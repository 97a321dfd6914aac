// Earlier releases: their programs, data and replicas.

export const releases = {
  "releases: stored data": {
    sources: ["src/service/host/directory/", "src/service/store/snapshots/"],
    works: "test/released/stored.slow.test.ts",
    refuses: "test/released/stored.slow.test.ts: the superblock reveals",
  },
  "releases: rolling upgrades": {
    sources: ["src/service/host/transport/features", "src/service/replication/entry"],
    works: "test/released/mixed-versions.slow.test.ts: a rolling upgrade from",
    refuses: ["test/released/downgrade.slow.test.ts", "test/released/etcd.test.ts"],
  },
  "releases: names and JSON": {
    sources: ["src/entries/"],
    works: ["test/released/names.test.ts", "test/released/json-output.slow.test.ts: results of 0.4.0 stay"],
    refuses: "test/released/saved-runs.test.ts: is refused if the code has changed",
  },
};
