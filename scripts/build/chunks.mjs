// Decides which modules share a file of dist/chunks/. Left alone, the bundler makes a file for each combination of
// entries, and a command would load about a hundred. Node needs more than a millisecond for each, however small.
//
// So the modules that the common *uses* load are joined by *layer*. Two modules of a layer share a file unless one of
// the layer's `cutBy` uses needs only one of them. A module's imports lie in its own or an earlier layer, and every use
// of the module needs them too, so the files have no cycles. All other modules are left to the bundler.
//
// test/repository/loaded-folders.slow.test.ts counts the files that each command loads.
import { readdirSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { root } from "./entries.mjs";

const topics = readdirSync(join(root, "src/course/lab/topics")).map((file) => file.replace(/\.ts$/, ""));

const help = ["cli/main", "cli/command-line", "cli/options/common-options", "cli/options/output-file"];
const command = (...names) => [...help, ...names.map((name) => `cli/commands/${name}`)];
const client = [
  "entries/client",
  "service/client/pbft/client-stack",
  ...command("store/kv/kv", "operate/status/status"),
];
const run = command("verify/run");
const worker = ["cli/workers/search-worker"];
const page = "studio/page/main";

/** The modules with which each use begins. */
const uses = {
  help,
  client,
  serve: [...command("operate/serve"), "service/server/frontends/etcd/listener/etcd-endpoint"],
  run,
  worker,
  search: [...run, ...worker],
  tour: [page, "studio/engine/worker", "studio/page/story-page"],
  lesson: [page, "studio/lesson/lesson-view", "studio/lesson/lesson-walk"],
  page: [page],
  moves: ["entries/lesson"],
  // It includes the client, so that it doesn't cut the client's files.
  library: ["entries/quorate", ...client],
  check: ["entries/check"],
  protocols: ["entries/protocols"],
  ...Object.fromEntries(topics.map((name) => [`topic ${name}`, [`course/lab/topics/${name}`]])),
};

const studio = ["page", "lesson", "tour"];

/** A module belongs to the first layer that matches its path below src. Without `cutBy`, every use cuts the layer. */
const layers = [
  { name: "model", path: /^model\//, cutBy: ["lesson"] },
  { name: "machines", path: /^service\/(consensus|replication|store)\//, cutBy: ["tour", "client", "library"] },
  { name: "host", path: /^service\/(host|wire|client)\//, cutBy: ["search", "client"] },
  // A replica loads the listeners of etcd's API and of the admin pages only if it is configured to serve them.
  { name: "server", path: /^service\/server\/(?!frontends\/etcd|admin\/admin-listener)/, cutBy: ["client"] },
  { name: "trace", path: /^tools\/trace\//, cutBy: [...studio, "run", "library"] },
  { name: "checkers", path: /^tools\/checkers\// },
  { name: "simulator", path: /^tools\/simulator\//, cutBy: [...studio, "run"] },
  { name: "explorer", path: /^tools\/explorer\//, cutBy: [...studio, "run", "worker"] },
  { name: "lesson-engine", path: /^tools\/lesson-engine\// },
  { name: "terminal", path: /^tools\/reports\/(text\/terminal-text|shards\/shard)/, cutBy: [] },
  { name: "reports", path: /^tools\/reports\//, cutBy: [...studio, "run", "moves"] },
  { name: "errors", path: /^tools\/(errors|child-processes)\//, cutBy: ["help"] },
  { name: "user-files", path: /^tools\/(package|user-files)\//, cutBy: [] },
  // Browsers load these too, so they can't share a file with the workers.
  { name: "searches", path: /^tools\/searches\//, cutBy: ["run"] },
  { name: "workers", path: /^tools\/workers\//, cutBy: ["run", "worker"] },
  // `quorate/testing` needs this for upgrades, and none of the textbook.
  { name: "course/replay", path: /^course\/service-scenarios\/replication\/log-steps/, cutBy: [] },
  // src/programs/modules/shared-modules.ts recognizes the course by this folder.
  { name: "course/topics", path: /^course\/(textbook|service-scenarios|lab\/(topics|catalog\/replicated-log))/ },
  {
    name: "cli",
    path: /^cli\/(?!main|command-line|workers|commands\/verify)|node_modules\/commander\//,
    cutBy: ["help", "client", "run"],
  },
];

const sourceOf = (id) => relative(join(root, "src"), id).split(sep).join("/");

/** The modules that a use loads at its start, according to the bundler's own chunks. */
function modulesOf(starts, chunks) {
  const chunkOf = (start) => {
    const isStart = (id) => id !== null && sourceOf(id).replace(/\.tsx?$/, "") === start;
    const found =
      chunks.find((one) => isStart(one.facadeModuleId)) ?? chunks.find((one) => one.moduleIds.some(isStart));
    if (found === undefined) throw new Error(`scripts/build/chunks.mjs names src/${start}, which is not in the build`);
    return found;
  };
  const byName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const reached = new Set(starts.map(chunkOf));
  for (const { imports } of reached) for (const name of imports) if (byName.has(name)) reached.add(byName.get(name));
  return new Set([...reached].flatMap(({ moduleIds }) => moduleIds));
}

/** A function from a module to the name of its file, or to null. `chunks` are those of a build without it. */
export function chunkNames(chunks) {
  const loaded = new Map(Object.entries(uses).map(([name, starts]) => [name, modulesOf(starts, chunks)]));
  const names = new Map();
  return (id) => {
    const layer = layers.find(({ path }) => path.test(sourceOf(id)));
    if (layer === undefined || ![...loaded.values()].some((modules) => modules.has(id))) return null;
    const key = [layer.name, ...(layer.cutBy ?? [...loaded.keys()]).filter((use) => loaded.get(use).has(id))].join();
    return names.getOrInsertComputed(key, () => `${layer.name}-${names.size}`);
  };
}
